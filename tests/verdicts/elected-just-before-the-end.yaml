scenario: elected-just-before-the-end
title: The brokers have not yet reconnected to the controller when it elects a leader
seed: 3
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 2, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 4}
  billing:
    consumer: {auto.offset.reset: earliest, group.id: billing}
    subscribe: orders
    process: {effect: charge, commit: after}
faults:
  - {at: 10s, do: {shutdown: controller-1}, for: 1.5s}
  - {at: 11.501s, do: {elect: {partition: orders/0, leader: broker-3}}}
expect: {guarantee: at-least-once}
