scenario: pair-is-in-order-without-faults
title: Pair is in order without faults
seed: 21520853
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {partitions: 2, replication.factor: 3}
    mails: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {batch.size: 200B}
    send: {topic: orders, count: 160, every: 50ms, key: "customer-{n % 12}", size: 2KiB}
  web:
    producer: {partitioner.ignore.keys: true}
    send: {topic: orders, count: 2, every: 1000ms, key: "customer-{n % 12}", partition: 1, size: 100B}
    database: {orders: {write: outbox}}
    on.restart: next
  app:
    profile: librdkafka-2.0
    producer: {acks: 1, metadata.max.age.ms: 2000}
    send: {topic: orders, count: 55, start: 5000ms, key: "customer-{n % 12}", partition: 1, value: "order {n}"}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10}
    subscribe: [mails, orders]
    process: {takes: "uniform(1ms, 50ms)", effect: charge, sink: {sqlite: payments}, commit: stored}
faults:
  - {when: {record.appended: {}, nth: 3}, do: {pause: broker-2}, for: 688ms}
  - {at: 2878ms, do: {cut: [broker-1, broker-2]}, for: 6056ms}
  - {at: 2878ms, do: {cut: [broker-1, broker-3]}, for: 4275ms}
  - {at: 3738ms, do: {power-loss: broker-1}, for: 10525ms}
  - {at: 2059ms, do: {isolate: any(broker)}, for: 7150ms}
expect: {}
