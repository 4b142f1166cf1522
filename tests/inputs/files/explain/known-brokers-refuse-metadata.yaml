scenario: known-brokers-refuse-metadata
title: Known brokers refuse metadata
seed: 33882467
cluster:
  brokers: 3
  config: {log.roll.ms: 1000, log.roll.jitter.ms: 900, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    mails: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {max.in.flight.requests.per.connection: 1}
    send:
      - {topic: mails, count: 24, every: 1ms, start: 200ms, key: all, size: 2KiB}
      - {topic: orders, count: 113, every: 1ms, key: "{n}"}
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: mails
    process: {takes: 500ms, sink: {sqlite: payments, inbox: check-first}, commit: with-output}
faults:
  - {at: 215ms, do: {cut: [shop, "leader(mails/0)"]}, until: {leader.elected: {}}}
  - {at: 202ms, do: {shutdown: broker-1}, for: 1072ms}
  - {at: 4321ms, do: {shutdown: broker-2}, for: 648ms}
  - {at: 8883ms, do: {shutdown: broker-3}, for: 1472ms}
  - {at: 212ms, do: {power-loss: {node: "follower(mails/0, 2)", torn: {partition: mails/0, at: 46%}}}, for: 545ms}
expect: {}
