scenario: stale-leader-before-an-unclean-election
title: Stale leader before an unclean election
seed: 33117175
cluster:
  brokers: 5
  controllers: {combined: 2}
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 2, replicas: [[4], [5]]}
    payments: {replication.factor: 3, replicas: [[2, 3, 4]], config: {unclean.leader.election.enable: true}}
clients:
  shop:
    profile: java-3.0
    producer: {acks: 1}
    send: {topic: payments, count: 55, every: 100ms, size: 2KiB, wait: true}
faults:
  - {at: 1763ms, do: {cut: [broker-2, broker-3]}, for: 460ms}
  - {at: 2063ms, do: {delay: {api: Fetch, kind: response, from: controller(), to: broker-4, by: 1729ms}}, for: 1829ms}
  - {at: 2063ms, do: {elect: {partition: payments/0, leader: broker-3}}}
  - {at: 2173ms, do: {hold: {api: Fetch, kind: response, from: controller(), to: broker-3}}, for: 4644ms}
  - {at: 2173ms, do: {elect: {partition: payments/0}}}
  - {at: 2871ms, do: {power-loss: {node: broker-4, torn: {partition: payments/0, at: 38%}}}, until: {leader.elected: {}}}
  - {at: 2720ms, do: {isolate: controller()}, for: 6743ms}
  - {at: 7720ms, do: {isolate: controller()}, for: 1743ms}
expect: {}
