scenario: commit-after-the-offset-fetch
title: Commit after the offset fetch
seed: 40256375
cluster:
  brokers: 3
  controllers: 3
  config: {log.roll.ms: 1000, log.roll.jitter.ms: 900, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: orders, count: 134, every: 100ms, partition: 2}
  web:
    profile: librdkafka-1.8
    producer: {acks: 0}
    send: {topic: orders, count: 30, start: 1000ms, key: "{n}", value: "order {n}"}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, group.protocol: consumer}
    subscribe: orders
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
  mailer:
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.records: 1, group.protocol: consumer, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 1ms}
faults:
  - {at: 1351ms, do: {slow: {between: [shop, broker-2], latency: 300ms}}, until: {leader.elected: {}}}
  - {at: 6454ms, do: {clock.skew: {node: broker-3, by: -93s}}, for: 3572ms}
  - {when: {record.processed: {}, nth: 22}, do: {pause: "owner(orders/2, billing)"}, for: 55122ms}
  - {at: 2360ms, do: {isolate: controller()}, for: 3689ms}
expect: {}
