scenario: power-never-returns
title: Power never returns
seed: 31168618
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 2, replicas: [[3], [1]]}
    payments: {partitions: 3, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 12, every: 1ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: [orders, payments]
    process: {takes: "uniform(1ms, 50ms)", threads: {count: 4, by: key}, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: {when: after, async: true}}
faults:
  - {at: 6ms, do: {partition: [[broker-1], [controller-1, broker-2, broker-3]]}, for: 19898ms}
  - {after: {producer.identified: {}, by: 5000ms}, do: {power-loss: {node: broker-3}}, for: ever}
expect: {}
