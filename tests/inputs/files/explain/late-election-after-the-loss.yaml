scenario: late-election-after-the-loss
title: Late election after the loss
seed: 40301380
cluster:
  brokers: 1
  config: {auto.create.topics.enable: false, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 4, replicas: [[1], [1], [1], [1]]}
clients:
  shop:
    producer: {acks: 0, retries: 2}
    send: {topic: orders, count: 6, every: 500ms, value: "order {n}", wait: true}
    on.failure: stop
    on.restart: again
  web:
    producer: {acks: 0, max.block.ms: 2000}
    send: {topic: orders, count: 34, every: 1000ms, key: "{n}", partition: 1, size: 2KiB}
  app:
    instances: 3
    producer: {partitioner.ignore.keys: true}
    send:
      - {topic: orders, count: 22, every: 100ms, partition: 2}
      - {topic: orders, count: 31, every: 10ms, start: 200ms, size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", threads: {count: 2, by: partition}, effect: charge, commit: {when: before, every: record}}
faults:
  - {at: 1876ms, do: {isolate: controller-1}, for: 52235ms}
  - {at: 1720ms, do: {power-loss: broker-1}, for: ever}
  - {at: 2020ms, do: {start: broker-1}}
  - {at: 4076ms, do: {shutdown: controller-1}, for: 12890ms}
expect: {}
