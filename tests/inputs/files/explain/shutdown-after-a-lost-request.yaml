scenario: shutdown-after-a-lost-request
title: Shutdown after a lost request
seed: 34304266
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    send: {topic: orders, count: 137, every: 50ms, key: "customer-{n % 12}"}
  billing:
    consumer: {auto.offset.reset: latest}
    assign: [orders/0, orders/1, orders/2]
  mailer:
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: orders
    process: {effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: with-output}
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 41}, do: {lose: {notice: silence}}}
  - {at: 3132ms, do: {shutdown: "leader(orders/2)"}, for: 35188ms}
expect: {}
