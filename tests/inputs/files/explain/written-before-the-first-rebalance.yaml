scenario: written-before-the-first-rebalance
title: Written before the first rebalance
seed: 35961837
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 0, linger.ms: 50}
    send: {topic: orders, count: 76, every: 200ms, start: 5000ms}
  billing:
    profile: librdkafka-2.0
    instances: 3
    consumer: {group.id: billing}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: never}
faults:
  - {when: {message.delivered: {api: FindCoordinator, kind: response, to: billing-1}}, do: {send: {client: shop, topic: orders, count: 16}}}
  - {when: {record.appended: {}, nth: 4}, do: {pause: broker-1}, for: 1747ms}
  - {at: 8228ms, do: {partition: [[broker-2], [controller-1, broker-1, broker-3]]}, for: 8812ms}
expect: {}
