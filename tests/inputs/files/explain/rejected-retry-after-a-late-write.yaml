scenario: rejected-retry-after-a-late-write
title: Rejected retry after a late write
seed: 35460119
cluster:
  brokers: 1
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {linger.ms: 0}
    send: {topic: orders, count: 160, every: 20ms, start: 1000ms, partition: 2}
    database: {orders: {write: queue-first}}
    on.restart: again
  web:
    producer: {acks: 0}
    send: {topic: orders, count: 27, every: 1ms, key: "customer-{n % 12}", size: 100B}
    on.restart: next
  app:
    instances: 2
    send:
      - {topic: orders, count: 9, every: 50ms, key: "customer-{n % 12}"}
      - {topic: orders, count: 19, every: 10ms}
    on.failure: ignore
  billing:
    consumer: {auto.offset.reset: latest, check.crcs: false}
    assign: [orders/0, orders/1]
    process: {takes: 1ms}
faults:
  - {at: 3841ms, do: {pause: "leader(orders/2)"}, for: 45698ms}
  - {at: 0ms, do: {hold: {api: BrokerHeartbeat, kind: response}}, for: 4190ms}
expect: {}
