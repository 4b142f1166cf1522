scenario: deleted-after-the-poll
title: Deleted after the poll
seed: 22037422
cluster:
  brokers: 1
  features: {transaction.version: 1}
  controllers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1, transaction.partition.verification.enable: false}
  topics:
    orders: {partitions: 4, replicas: [[1], [1], [1], [1]]}
    payments: {replicas: [[1]]}
clients:
  shop:
    send: {topic: orders, count: 84, every: 50ms, key: "customer-{n % 12}", wait: true}
  billing:
    profile: librdkafka-1.8
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 500ms, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
faults:
  - {at: 1356ms, do: {pause: "leader(orders/1)"}, for: 1048ms}
  - {at: 4845ms, do: {delete-records: {partition: orders/1, before: 3}}}
  - {at: 1212ms, do: {cut: [controller(), standby(1)]}, for: 16023ms}
  - {at: 1212ms, do: {cut: [controller(), standby(2)]}, for: 16023ms}
  - {at: 1222ms, do: {create-topic: {topic: in-flight}}}
expect: {}
