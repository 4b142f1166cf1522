scenario: producer-id-outlasts-the-election
title: Producer id outlasts the election
seed: 23773775
cluster:
  brokers: 3
  controllers: 3
  config: {min.insync.replicas: 2, controlled.shutdown.enable: false, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  disk: none
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    send: {topic: orders, count: 8, rate: 500/s, key: "customer-{n % 12}", partition: 1}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1]
    process: {takes: 20ms, sink: {sqlite: payments}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
faults:
  - {at: 1ms, do: {disk.error: {node: broker-2, nth: 1, operation: sync}}, for: 8528ms}
  - {when: {producer.identified: {}}, do: {crash: controller()}, for: 5006ms}
  - {at: 11ms, do: {pause: controller()}, for: 9153ms}
expect: {}
