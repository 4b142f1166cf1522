scenario: crash-keeps-the-run-going
title: Crash keeps the run going
seed: 34223404
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  network: {latency: "2ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
clients:
  shop:
    instances: 2
    producer: {acks: 0, batch.size: 200B}
    send: {topic: orders, count: 58, every: 10ms, partition: 0, value: "order {n}"}
    on.restart: next
faults:
  - {at: 220ms, do: {pause: "leader(orders/0)"}, until: {isr.shrunk: {}}}
  - {when: {record.sent: {node: shop-1}}, do: {crash: shop-1}, for: 1474ms}
expect: {}
