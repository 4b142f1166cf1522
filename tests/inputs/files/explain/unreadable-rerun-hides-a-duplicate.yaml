scenario: unreadable-rerun-hides-a-duplicate
title: Unreadable rerun hides a duplicate
seed: 21468564
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    profile: java-3.0
    producer: {compression.type: gzip}
    send: {topic: orders, count: 80, every: 100ms, start: 200ms, key: "customer-{n % 12}", value: "order {n}"}
  web:
    producer: {acks: all}
    send: {topic: orders, count: 106}
    on.restart: resend
  billing:
    profile: librdkafka-1.8
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 20ms, effect: charge}
faults:
  - {at: 10951ms, do: {power-loss: {node: "leader(orders/0)"}}, for: ever}
  - {at: 2251ms, do: {crash-at: {node: broker-3, operation: 14, applied: whole}}, for: 7080ms}
  - {at: 3736ms, do: {power-loss: broker-1}, for: ever}
  - {at: 21455ms, do: {wipe: broker-1}}
  - {at: 21465ms, do: {start: broker-1}}
expect: {}
