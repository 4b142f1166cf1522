scenario: producer-stalls-in-two-topics
title: Producer stalls in two topics
seed: 25170689
cluster:
  brokers: 1
  controllers: 3
  config: {offsets.topic.num.partitions: 3, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {}
    payments: {partitions: 4, replicas: [[1], [1], [1], [1]], config: {flush.messages: 1}}
    mails: {replicas: [[1]]}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {compression.type: gzip}
    send:
      - {topic: orders, count: 45, every: 200ms, size: 100B}
      - {topic: mails, count: 23, every: 1ms, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false}
    subscribe: orders
    process: {takes: 1ms}
faults:
  - {at: 10ms, do: {crash: "leader(orders/0)"}, for: 42559ms}
  - {at: 6324ms, do: {crash: controller()}, for: 15965ms}
  - {at: 11324ms, do: {isolate: controller()}, for: 10965ms}
expect: {}
