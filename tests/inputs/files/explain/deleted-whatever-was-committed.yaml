scenario: deleted-whatever-was-committed
title: Deleted whatever was committed
seed: 24803912
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: orders, count: 56, every: 100ms, key: "customer-{n % 12}"}
      - {topic: orders, count: 57, every: 1ms, start: 1000ms, key: all, size: 100B}
    on.restart: again
  billing:
    profile: java-3.0
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000, group.protocol: consumer}
    subscribe: orders
    process: {effect: charge, commit: never}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {effect: charge, sink: {sqlite: payments}}
faults:
  - {at: 4458ms, do: {shutdown: mailer-1}, for: ever}
  - {at: 9468ms, do: {start: mailer-1}}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 16}, do: {disk.slow: {node: broker-4}}, for: 53384ms}
  - {when: {record.processed: {}, nth: 2}, do: {pause: "owner(orders/0, billing)"}, for: 55176ms}
expect: {}
