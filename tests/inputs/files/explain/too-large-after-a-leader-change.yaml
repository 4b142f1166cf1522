scenario: too-large-after-a-leader-change
title: Too large after a leader change
seed: 37642156
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]], config: {segment.bytes: 1KiB}}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 120, every: 100ms, key: "customer-{n % 12}"}
  web:
    producer: {max.in.flight.requests.per.connection: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 43}
  app:
    producer: {acks: all, buffer.memory: 32KiB, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 27, every: 1ms, size: 100B}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments, inbox: check-first}, commit: {when: after, every: 5}}
  mailer:
    consumer: {auto.offset.reset: earliest, fetch.min.bytes: 1KiB}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - {when: {message.sent: {api: Produce, kind: request}, nth: 55}, do: {answer: REQUEST_TIMED_OUT}}
  - {when: {producer.identified: {}}, do: {elect: {partition: orders/0, leader: broker-2}}}
  - {when: {record.processed: {}, nth: 70}, do: {crash: "owner(orders/0, billing)"}, for: 45034ms}
  - {at: 9449ms, do: {reassign: {partition: orders/0, replicas: [3, 2, 1]}}}
  - {at: 9459ms, do: {reassign: {partition: orders/0, replicas: [2, 3, 1], throttle: 1MB/s}}}
  - {at: 2min, do: {clock.forward: {by: 8d, over: 31min}}}
duration: 40min
expect: {}
