scenario: stops-for-another-reason
title: Without the crash, the producer stops with another error
seed: 26221685
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, offsets.topic.num.partitions: 2}
  network: {latency: "40ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1]], config: {min.insync.replicas: 1}}
    mails: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 1], [4, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: mails, count: 35, every: 10ms, partition: 1}
  web:
    producer: {acks: all, enable.idempotence: false, max.in.flight.requests.per.connection: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: orders, count: 264, every: 1ms, size: 100B}
      - {topic: orders, count: 28, every: 1ms}
    on.failure: stop
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    subscribe: mails
faults:
  - {at: 112ms, do: {crash: broker-1}, for: 461ms}
  - {at: 2153ms, do: {crash: broker-2}, for: 2984ms}
  - {at: 6581ms, do: {crash: broker-3}, for: 1860ms}
  - {at: 5789ms, do: {scale: {client: billing, instances: 0}}}
  - {at: 7789ms, do: {reset-offsets: {group: billing, topic: mails, to: latest}}}
  - {at: 8789ms, do: {scale: {client: billing, instances: 3}}}
expect: {}
