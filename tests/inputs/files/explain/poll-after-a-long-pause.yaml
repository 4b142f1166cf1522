scenario: poll-after-a-long-pause
title: Poll after a long pause
seed: 38474425
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, auto.create.topics.enable: false, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    send: {topic: orders, count: 45, every: 1ms, key: "customer-{n % 12}"}
  web:
    send: {topic: orders, count: 52, every: 1ms, start: 1000ms, key: all}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1}
    subscribe: orders
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments}, commit: after}
faults:
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}}, do: lose}
  - {when: {message.sent: {api: ListOffsets, kind: request}}, do: {pause: billing}}
  - {at: 35ms, do: {crash: broker-3}, for: 11886ms}
  - {at: 85ms, do: {wipe: broker-3}}
  - {at: 13ms, do: {power-loss: controller()}, for: 12734ms}
expect: {}
