scenario: resent-until-it-works
title: An outbox outlasts a paused controller
seed: 26688104
cluster:
  brokers: 1
  config: {offsets.topic.num.partitions: 2}
  disk: nvme
  topics:
    orders: {partitions: 4, replicas: [[1], [1], [1], [1]]}
    payments: {partitions: 4}
    mails: {}
clients:
  shop:
    send:
      - {topic: payments, count: 44, every: 100ms, partition: 3, value: "order {n}"}
      - {topic: payments, count: 47, rate: 500/s, start: 5000ms, key: all, size: 100B}
    database: {payments: {write: outbox, relay.every: 1s}}
    on.restart: next
  web:
    profile: java-3.0
    producer: {buffer.memory: 32KiB}
    send: {topic: payments, count: 31, value: "order {n}"}
  app:
    producer: {compression.type: snappy}
    send: {topic: orders, count: 37, every: 50ms, key: all, size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB}
    assign: [payments/0, payments/1, payments/2, payments/3]
    process: {takes: 500ms, effect: charge, commit: {when: after, every: 5}}
faults:
  - {at: 2760ms, do: {pause: app}, for: 9847ms}
  - {when: {node.started: {}}, do: {pause: controller-1}}
  - {after: {message.sent: {api: Produce, kind: response, to: shop}, by: 1000ms}, do: {crash: billing}, for: 10ms}
expect: {}
