scenario: controller-activated-twice
title: Controller activated twice
seed: 44957206
cluster:
  brokers: 3
  controllers: {combined: 2}
  config: {min.insync.replicas: 2}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[3, 1], [1, 2]]}
clients:
  shop:
    producer: {retries: 0}
    send: {topic: orders, count: 27, every: 500ms, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
faults:
  - {at: 100ms, do: {crash: controller()}, for: 1696ms}
  - {at: 2356ms, do: {isolate: [controller(), standby(1)]}, for: 10513ms}
expect: {}
