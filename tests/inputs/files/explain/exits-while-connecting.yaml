scenario: exits-while-connecting
title: Exits while connecting
seed: 29369795
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {buffer.memory: 32KiB}
    send: {topic: orders, count: 160, every: 20ms, key: "customer-{n % 12}"}
    on.failure: ignore
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    subscribe: orders
faults:
  - {at: 845ms, do: {power-loss: {node: "leader(orders/1)", torn: {partition: orders/1, at: 86%}}}, for: 1380ms}
  - {at: 1505ms, do: {scale: {client: billing, instances: 0}}}
  - {at: 3505ms, do: {reset-offsets: {group: billing, topic: orders, to: earliest}}}
  - {at: 4505ms, do: {scale: {client: billing, instances: 4}}}
  - {at: 386ms, do: {crash: broker-1}, for: 7573ms}
  - {at: 436ms, do: {wipe: broker-1}}
expect: {}
