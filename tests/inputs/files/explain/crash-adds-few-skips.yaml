scenario: crash-adds-few-skips
title: Crash adds few skips
seed: 44403333
cluster:
  brokers: 1
  config: {log.roll.ms: 1000, log.roll.jitter.ms: 900, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 2, replicas: [[1], [1]]}
clients:
  shop:
    instances: 3
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send:
      - {topic: orders, count: 160, every: 20ms, start: 1000ms, key: "{n}", size: 100B}
      - {topic: orders, count: 13, every: 1ms, key: all, value: "order {n}"}
  web:
    producer: {acks: all}
    send: {topic: orders, count: 31, every: 10ms, key: "{n}", size: 100B}
  app:
    send: {topic: orders, count: 39, every: 1000ms, start: 1000ms, key: "customer-{n % 12}"}
    on.restart: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest, group.protocol: consumer}
    subscribe: orders
    process: {sink: {sqlite: payments}, commit: {when: after, every: 5}}
faults:
  - {when: {record.processed: {}}, do: {crash: "owner(orders/1, billing)"}, for: 11018ms}
  - {when: {message.delivered: {api: ListOffsets, kind: response}}, do: {lose: {notice: silence}}}
expect: {}
