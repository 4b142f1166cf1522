scenario: slow-early-commit
title: An early commit takes effect after the processing
seed: 21157186
cluster:
  brokers: 5
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 4, 5], [4, 5, 1], [5, 1, 2]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 5]]}
clients:
  shop:
    send: {topic: payments, count: 160, every: 20ms, key: all, partition: 0}
    on.failure: alarm
  web:
    producer: {acks: all, retries: 0}
    send: {topic: orders, count: 28, every: 1ms, start: 200ms, key: "customer-{n % 12}", size: 100B}
    database: {orders: {write: database-first}}
  billing:
    profile: librdkafka-1.8
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, group.instance.id: desk, auto.commit.interval.ms: 1000}
    subscribe: [payments, orders]
    process: {takes: 100ms, effect: charge}
faults:
  - {when: {partition.acquired: {}}, do: {crash: any(broker)}, for: 2602ms}
  - {when: {message.delivered: {api: ListOffsets, kind: request}}, do: lose}
  - {at: 1000ms, do: {scale: {client: billing, instances: 4}}}
  - {at: 575ms, do: {reassign: {partition: payments/0, replicas: [2, 1, 4], throttle: 1MB/s}}}
expect: {}
