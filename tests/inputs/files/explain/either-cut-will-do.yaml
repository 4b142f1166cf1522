scenario: either-cut-will-do
title: Either cut will do
seed: 22343324
cluster:
  brokers: 4
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: memory
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {replication.factor: 3, replicas: [[4, 1, 2]]}
clients:
  shop:
    producer: {max.block.ms: 2000}
    send: {topic: orders, count: 66, every: 10ms, partition: 0, size: 2KiB}
faults:
  - {at: 287ms, do: {cut: [broker-4, broker-1]}, for: 5751ms}
  - {at: 287ms, do: {cut: [broker-4, broker-2]}, for: 4301ms}
  - {at: 935ms, do: {isolate: broker-4}, for: 1181ms}
  - {when: {batch.acknowledged: {}, nth: 2}, do: {send: {client: shop, topic: orders, count: 17}}}
  - {at: 542ms, do: {crash: broker-2}, for: 3517ms}
  - {at: 592ms, do: {wipe: broker-2}}
  - {at: 188ms, do: {reassign: {partition: orders/0, replicas: [4, 3, 2], throttle: 1MB/s}}}
  - {at: 2517ms, do: {power-loss: "leader(orders/0)"}, for: 14482ms}
expect: {}
