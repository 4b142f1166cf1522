scenario: equal-bytes-recompressed-by-two-leaders
title: Two leaders recompress equal batches of different producers at one offset
seed: 104257
cluster:
  brokers: 3
  version: "4.2"
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]], config: {compression.type: gzip}}
clients:
  shop:
    instances: 2
    producer: {acks: all, enable.idempotence: false}
    send: {topic: orders, count: 82, every: 100ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, max.poll.interval.ms: 5000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: {when: after, upto: highest}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, check.crcs: false, isolation.level: read_committed}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", threads: {count: 2, by: partition}, effect: charge}
  stats:
    consumer: {group.id: stats, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms}
faults:
  - {at: 6110ms, do: {elect: {partition: orders/1, leader: broker-2}}}
  - {at: 8761ms, do: {elect: {partition: orders/1}}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop-1}, nth: 2}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {at: 10ms, do: {partition: [[broker-1], [controller-1, broker-2, broker-3]]}, for: 200ms}
expect: {guarantee: none, inconsistent-offset: 0, reaches: [batch.recompressed, log.truncated]}
