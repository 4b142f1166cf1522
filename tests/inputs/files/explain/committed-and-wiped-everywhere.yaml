scenario: committed-and-wiped-everywhere
title: Committed and wiped everywhere
seed: 34379592
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2]]}
clients:
  shop:
    producer: {acks: 1, delivery.timeout.ms: 40s}
    send: {topic: orders, count: 97, rate: 500/s, key: "{n}", partition: 0, value: "order {n}", wait: true}
    on.failure: stop
  web:
    producer: {acks: all}
    send: {topic: orders, count: 58, every: 1ms, start: 1000ms, partition: 2}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000}
    subscribe: orders
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: with-output}
  mailer:
    profile: librdkafka-1.8
    consumer: {group.id: mailer, auto.offset.reset: earliest, metadata.max.age.ms: 2000}
    subscribe: orders
    process: {takes: 500ms, effect: charge}
faults:
  - {at: 152ms, do: {crash: broker-2}, for: 110ms}
  - {at: 202ms, do: {wipe: broker-2}}
  - {at: 135ms, do: {crash: broker-1}, for: 1036ms}
  - {at: 185ms, do: {wipe: broker-1}}
  - {at: 100ms, do: {cut: [broker-1, broker-2]}, for: 11981ms}
  - {at: 1900ms, do: {crash: broker-1}, for: 9729ms}
expect: {}
