scenario: reset-rejected
title: Reset rejected
seed: 28233552
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 50B}
    send: {topic: orders, count: 60, every: 200ms, key: "{n}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {takes: 500ms}
  mailer:
    consumer: {group.id: mailer, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {effect: charge, commit: {when: after, upto: highest}}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: 1ms, effect: charge, commit: after}
faults:
  - {at: 5031ms, do: {power-loss: {node: any(broker)}}, for: 6561ms}
  - {at: 5464ms, do: {scale: {client: mailer, instances: 0}}}
  - {at: 7464ms, do: {reset-offsets: {group: mailer, topic: orders, to: 3}}}
  - {at: 8464ms, do: {scale: {client: mailer, instances: 1}}}
  - {when: {record.sent: {node: shop}, nth: 10}, do: {crash: shop}, for: 1776ms}
expect: {}
