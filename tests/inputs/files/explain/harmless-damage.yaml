# The misdirected write hits an index. Only the power loss costs records.
scenario: harmless-damage
title: Damage that does no harm
seed: 73011
cluster:
  brokers: 3
  config: {auto.create.topics.enable: false, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {replicas: [[1]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 22, every: 500ms, start: 200ms, partition: 0}
    database: {orders: {write: outbox, relay.every: 1s}}
  web:
    producer: {acks: 1, delivery.timeout.ms: 40s}
    send:
      - {topic: orders, count: 19, every: 10ms, key: "customer-{n % 12}", size: 2KiB}
      - {topic: orders, count: 14, every: 10ms}
    database: {orders: {write: outbox}}
faults:
  - {at: 1791ms, do: {disk.misdirect: {node: broker-1, nth: 3}}, for: 18611ms}
  - {at: 6796ms, do: {power-loss: {node: broker-1, torn: {partition: orders/0, at: 42%}}}, for: 9582ms}
  - {at: 4647ms, do: {slow: {between: [broker-3, controller-1], latency: 2s}}, for: 10368ms}
expect: {lost-acked: 0}
