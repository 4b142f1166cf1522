scenario: skipped-anyway
title: A shutdown makes a consumer skip more records
seed: 23185937
cluster:
  brokers: 2
  config: {replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: memory
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 2, replication.factor: 2}
    payments: {partitions: 3, replication.factor: 2}
    mails: {partitions: 4, replication.factor: 2, config: {min.insync.replicas: 2}}
clients:
  shop:
    producer: {retries: 0}
    send: {topic: orders, count: 160, every: 50ms, size: 100B}
    on.failure: stop
    on.restart: resend
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", threads: 4, effect: charge, commit: never}
  mailer:
    consumer: {group.id: mailer, group.protocol: consumer}
    subscribe: orders
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments}, commit: {when: after, every: record}}
faults:
  - {at: 941ms, do: {shutdown: broker-1}, for: 1366ms}
  - {at: 2977ms, do: {shutdown: broker-2}, for: 712ms}
  - {at: 1516ms, do: {shutdown: stats}}
  - {at: 7373ms, do: {start: stats}}
expect: {}
