scenario: hashes-differ-despite-a-fixed-partition
title: Hashes differ despite a fixed partition
seed: 28840789
cluster:
  brokers: 5
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 4, 5], [4, 5, 1], [5, 1, 2]]}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {acks: all, compression.type: snappy}
    send:
      - {topic: orders, count: 144, every: 100ms, key: all, partition: 0, size: 2KiB}
      - {topic: orders, count: 27, every: 1ms, key: "{n}", size: 2KiB}
  web:
    producer: {acks: all}
    send: {topic: orders, count: 37, every: 1ms, start: 200ms, size: 2KiB}
  app:
    send: {topic: orders, count: 332, every: 10ms, key: "{n}"}
    on.restart: again
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10}
    subscribe: orders
    process: {takes: 1ms}
faults:
  - {at: 2560ms, do: {shutdown: broker-5}, for: ever}
  - {at: 7560ms, do: {wipe: broker-5}}
  - {at: 7570ms, do: {start: broker-5}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 8}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
