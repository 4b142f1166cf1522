scenario: parking-is-no-progress
title: Parking is no progress
seed: 26725747
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 2}
  disk: nvme
  topics:
    orders: {partitions: 4, replication.factor: 3, config: {segment.bytes: 1KiB}}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 29, every: 500ms, key: all, partition: 0, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {fails: [{record: shop/7, until: 18s}], on.error: retry, commit: {when: after, async: true}}
faults:
  - {when: {message.sent: {api: Produce, kind: request}, nth: 21}, do: {answer: REQUEST_TIMED_OUT}}
  - {at: 6567ms, do: {pause: shop}, for: 1752ms}
expect: {}
