scenario: written-after-an-unclean-election
title: The former leader acknowledges a record of a transaction after an unclean election
seed: 288
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1, unclean.leader.election.enable: true}
  version: 4.2
  topics:
    payments: {partitions: 2, replication.factor: 3}
clients:
  till:
    restart.after: 1s
    producer: {transactional.id: till-tx}
    send:
      topic: payments
      count: 18
      every: 3.75s
      start: 1s
      key: "card-{n % 4}"
      transaction: {records: 4, abort: [2, 5]}
faults:
  - {at: 31.618s, do: {cut: [[broker-1, broker-3, broker-2], controller-1]}, for: 1.359s}
  - {at: 32.266s, do: {cut: [[broker-1, broker-3, broker-2], controller-1]}, for: 1.939s}
  - {at: 34.018s, do: {cut: [[broker-1, broker-3, broker-2], controller-1]}, for: 1.913s}
  - {at: 35.157s, do: {cut: [[broker-1, broker-3, broker-2], controller-1]}, for: 2.317s}
  - {at: 36.011s, do: {cut: [[broker-1, broker-3, broker-2], controller-1]}, for: 2.15s}
  - {at: 38.02s, do: {cut: [[broker-1, broker-3, broker-2], controller-1]}, for: 1.805s}
  - {at: 38.432s, do: {cut: [broker-3, controller-1]}, for: 1.908s}
  - {at: 40.008s, do: {cut: [[broker-1, broker-2], controller-1]}, for: 1.116s}
  - {at: 40.713s, do: {cut: [[broker-1, broker-2], controller-1]}, for: 1.996s}
  - {at: 42.502s, do: {cut: [[broker-1, broker-2], controller-1]}, for: 1.768s}
  - {at: 44.019s, do: {cut: [[broker-1, broker-2], controller-1]}, for: 1.934s}
  - {at: 45.506s, do: {cut: [[broker-1, broker-2], controller-1]}, for: 1.993s}
  - {at: 47.217s, do: {cut: [[broker-1, broker-2], controller-1]}, for: 1.926s}
  - {at: 48.931s, do: {cut: [[broker-1, broker-2], controller-1]}, for: 1.835s}
fault.models:
  - one-broker
  - network
expect:
  guarantee: none
  hung-txn: 0
