scenario: heartbeats-go-to-a-former-coordinator
title: Heartbeats go to a former coordinator
seed: 22025540
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.roll.jitter.ms: 900, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2"}
  disk: nvme
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]], config: {compression.type: uncompressed}}
clients:
  shop:
    producer: {linger.ms: 0}
    send:
      - {topic: orders, count: 54, every: 100ms, key: "customer-{n % 12}", size: 100B}
      - {topic: orders, count: 31, every: 1000ms, key: "customer-{n % 12}", size: 100B}
    on.failure: alarm
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, sink: {sqlite: payments}}
  mailer:
    instances: 4
    consumer: {group.id: mailer, check.crcs: false, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
  stats:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1]
    process: {takes: 1ms}
faults:
  - {at: 3874ms, do: {scale: {client: billing, instances: 4}}}
  - {at: 4243ms, do: {slow: {between: [controller-1, broker-3], latency: 2s}}}
expect: {}
