scenario: first-power-loss-changes-a-draw
title: First power loss changes a draw
seed: 39196361
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replicas: [[1], [2], [3]]}
    payments: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {max.in.flight.requests.per.connection: 1}
    send:
      - {topic: orders, count: 44, every: 1000ms, start: 200ms, partition: 0}
      - {topic: payments, count: 294, every: 10ms, start: 1000ms, key: "customer-{n % 12}"}
  billing:
    profile: java-3.0
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", commit: after}
faults:
  - {when: {message.sent: {api: BrokerHeartbeat, kind: request}, nth: 5}, do: {power-loss: {node: "leader(orders/0)"}}, for: 1978ms}
  - {at: 25692ms, do: {power-loss: {node: "leader(orders/0)"}}, for: 9333ms}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 24}, do: lose}
expect: {}
