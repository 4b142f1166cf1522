scenario: isolation-moves-the-first-rebalance
title: Isolation moves the first rebalance
seed: 37503979
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replicas: [[1], [2], [3]]}
clients:
  shop:
    producer: {compression.type: zstd}
    send:
      - {topic: orders, count: 60, every: 1ms, start: 5000ms, value: "order {n}"}
      - {topic: orders, count: 59, every: 100ms, start: 5000ms, key: "{n}"}
    on.restart: again
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 500ms, commit: {when: after, upto: highest}}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 100ms, threads: {count: 2, by: partition}, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: after}
faults:
  - {every: "exponential(2s)", to: 10325ms, do: {pause: broker-1}, for: 45300ms}
  - {when: {message.sent: {api: BrokerHeartbeat, kind: request}, nth: 2}, do: {isolate: "leader(orders/0)"}, for: 8908ms}
  - {at: 8619ms, do: {pause: billing-2}, for: ever}
expect: {}
