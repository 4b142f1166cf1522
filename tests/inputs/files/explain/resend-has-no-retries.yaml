scenario: resend-has-no-retries
title: Resend has no retries
seed: 36828612
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, auto.create.topics.enable: false, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    profile: java-3.0
    producer: {retries: 0}
    send: {topic: orders, count: 43, every: 1ms, start: 5000ms, partition: 0, value: "order {n}"}
    on.failure: resend
faults:
  - {after: {hw.advanced: {}, by: 1ms}, do: {one.of: [{crash: "leader(orders/0)"}, {pause: shop}]}, for: 200ms}
  - {at: 5018ms, do: {set-quota: {client: shop, request.percentage: 80}}}
  - {at: 5017ms, do: {set-config: {topic: orders, config: {min.insync.replicas: 2}}}}
expect: {}
