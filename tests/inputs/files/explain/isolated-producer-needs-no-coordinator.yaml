scenario: isolated-producer-needs-no-coordinator
title: Isolated producer needs no coordinator
seed: 23287228
cluster:
  brokers: 5
  version: "4.2"
  config: {min.insync.replicas: 2, controlled.shutdown.enable: false, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 5], [4, 5, 1], [5, 1, 2]]}
    payments: {partitions: 3, replication.factor: 3, config: {flush.messages: 1}}
clients:
  shop:
    producer: {transactional.id: shop-tx}
    send: {topic: payments, count: 20, every: 500ms, key: all, partition: 2, transaction: {records: 3, abort: 7}}
    on.restart: next
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, partition.assignment.strategy: cooperative-sticky, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: payments
    process: {takes: 5ms, sink: {sqlite: payments}}
faults:
  - {when: {message.delivered: {api: InitProducerId, kind: response, to: shop}}, do: lose}
  - {when: {txn.ended: {}, nth: 6}, do: {isolate: shop}, for: 44884ms}
  - {at: 1129ms, do: {reassign: {partition: payments/2, replicas: [2, 3, 4], throttle: 20KB/s}}}
expect: {}
