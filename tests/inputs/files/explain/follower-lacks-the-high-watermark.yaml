scenario: follower-lacks-the-high-watermark
title: Follower lacks the high watermark
seed: 25690382
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1, replica.selector.class: RackAwareReplicaSelector}
  disk: none
  topics:
    orders: {partitions: 4, replication.factor: 2}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 50B}
    send: {topic: orders, count: 28, every: 500ms, start: 1000ms, partition: 3}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, client.rack: b}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)"}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, client.rack: c}
    subscribe: orders
    process: {commit: {when: after, every: record}}
  stats:
    instances: 4
    consumer: {group.id: stats, auto.offset.reset: earliest, client.rack: b}
    subscribe: orders
    process: {takes: 100ms, sink: {sqlite: payments, inbox: insert-first}, commit: {when: after, async: true}}
faults:
  - {at: 4743ms, do: {crash: broker-1}, for: 2689ms}
  - {at: 7977ms, do: {crash: broker-2}, for: 2909ms}
  - {at: 14367ms, do: {crash: broker-3}, for: 1565ms}
  - {when: {group.rebalanced: {}}, do: {clock.drift: {node: broker-3, ppm: -752}}, for: 11402ms}
expect: {}
