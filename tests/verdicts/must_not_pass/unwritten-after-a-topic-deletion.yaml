# lost-acked 40, ghost-effect 40, at-least-once violated; ghost-effect 40; lost-acked 40; lost-effect 110
scenario: unwritten-after-a-topic-deletion
title: Unwritten after a topic deletion
seed: 38226879
cluster:
  brokers: 3
  config: {controlled.shutdown.enable: false, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    instances: 2
    producer: {acks: all, compression.type: snappy}
    send: {topic: orders, count: 35, every: 1ms, start: 200ms, partition: 0, size: 2KiB}
  web:
    profile: librdkafka-2.0
    producer: {acks: 0, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 40, rate: 500/s, start: 200ms, key: "customer-{n % 12}", size: 2KiB}
    database: {orders: {write: queue-first}}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: latest, max.poll.interval.ms: 5000, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 100ms, fails: [{record: shop-1/3, until: 19s}], on.error: skip}
faults:
  - {at: 207ms, do: {pause: web}, for: 1175ms}
  - {at: 205ms, do: {partition: [[broker-1], [controller-1, broker-2, broker-3]]}, for: 1374ms}
  - {at: 500ms, do: {delete-topic: orders}}
expect: {lost-acked: 0, ghost-effect: 0}
