scenario: quick-reassignment-before-a-stall
title: Quick reassignment before a stall
seed: 36137848
cluster:
  brokers: 4
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  network: {latency: "40ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[4, 1, 2]]}
clients:
  shop:
    instances: 2
    send: {topic: orders, count: 127, every: 50ms, key: "{n}", partition: 0, size: 100B}
faults:
  - {at: 1900ms, do: {crash: broker-1}, for: 2027ms}
  - {at: 7171ms, do: {crash: broker-2}, for: 2316ms}
  - {at: 11633ms, do: {crash: broker-3}, for: 2271ms}
  - {at: 6289ms, do: {reassign: {partition: orders/0, replicas: [1, 2, 3], throttle: 1MB/s}}}
expect: {}
