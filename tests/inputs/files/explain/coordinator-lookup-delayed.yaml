scenario: coordinator-lookup-delayed
title: Coordinator lookup delayed
seed: 29156237
cluster:
  brokers: 3
  controllers: 3
  config: {auto.create.topics.enable: false, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  disk: memory
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    profile: librdkafka-2.0
    send: {topic: orders, count: 160, every: 20ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", commit: {when: after, every: 5}}
faults:
  - {at: 1250ms, do: {power-loss: {node: broker-1, keep: none}}, for: 1724ms}
  - {when: {message.sent: {api: FindCoordinator, kind: response, to: billing}}, do: {delay: 10516ms}}
  - {at: 899ms, do: {cut: [broker-2, controller()]}, for: 1311ms}
  - {at: 3104ms, do: {power-loss: standby(1)}, for: 11914ms}
expect: {}
