scenario: late-assignment-of-a-deleted-topic
title: An assignment of a deleted topic arrives after the topic is re-created
seed: 10009901
cluster:
  brokers: 3
  config: {broker.heartbeat.interval.ms: 500ms, broker.session.timeout.ms: 2s, offsets.topic.num.partitions: 3}
  topics: {orders: {}}
clients:
  shop:
    send: {topic: orders, count: 14, every: 10ms, start: 1s}
  billing:
    instances: 2
    consumer: {group.id: billing, group.protocol: consumer}
    subscribe: orders
faults:
  - {at: 1.131s, do: {delete-topic: orders}}
  - {at: 1ms, do: {crash: broker-1}}
expect: {guarantee: none}
