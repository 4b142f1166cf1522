scenario: marker-for-paused-leader
title: A marker waits for a paused leader
seed: 29447175
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta, transaction.state.log.num.partitions: 2}
  network: {latency: "40ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {acks: all, metadata.max.age.ms: 2000, transactional.id: shop-tx}
    send: {topic: orders, count: 115, every: 100ms, transaction: {records: 2, abort: 25}}
    on.failure: alarm
  billing:
    consumer: {auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: 20ms}
faults:
  - {at: 6080ms, do: {isolate: controller-1}, for: ever}
  - {at: 17097ms, do: {heal: all}}
  - {when: {txn.changed: {state: PrepareCommit}}, do: {pause: broker-2}, for: 15062ms}
expect: {}
