scenario: last-leader-is-wiped-before-it-leads
title: A crashed broker is elected, and returns with a wiped disk
# It never started as the leader, and without the periodic election nothing elects it again.
seed: 3755087
cluster:
  brokers: 2
  config: {auto.leader.rebalance.enable: false, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 2, replicas: [[2, 1]]}
clients:
  shop:
    producer: {enable.idempotence: false}
    send: {topic: orders, count: 22, every: 100ms, key: "{n}", size: 2KiB}
  web:
    profile: java-3.0
    send: {topic: orders, count: 47, every: 100ms, start: 5000ms, key: "customer-{n % 12}", partition: 0, size: 2KiB}
  app:
    profile: java-3.0
    producer: {acks: 1, compression.type: snappy}
    send: {topic: orders, count: 20, every: 1ms, start: 5000ms}
  billing:
    profile: java-3.0
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1}
    subscribe: orders
  mailer:
    profile: librdkafka-2.0
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {at: 903ms, do: {cut: [controller-1, broker-1]}, for: 8761ms}
  - {at: 1023ms, do: {crash: broker-2}, for: 9978ms}
  - {at: 1073ms, do: {wipe: broker-2}}
  - {at: 637ms, do: {delete-topic: orders}}
expect: {}
