scenario: attempt-outlasts-the-run
title: Attempt outlasts the run
seed: 37616168
cluster:
  brokers: 5
  config: {log.segment.bytes: 2KiB, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 5], [4, 5, 1], [5, 1, 2]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 5]], config: {unclean.leader.election.enable: true}}
    mails: {partitions: 4, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 344, start: 5000ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders, payments]
    process: {takes: "uniform(1ms, 50ms)", threads: {count: 4, by: key}, effect: charge, commit: never}
faults:
  - {at: 5000ms, do: {power-loss: {node: broker-5, torn: {partition: orders/1, at: 47%}}}, for: 10ms}
expect: {}
