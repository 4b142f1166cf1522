# dup-effect 309, at-least-once not-judged; dup-effect 309; guarantee {orders: none}
scenario: removed-member-resumes-at-the-end
title: Removed member resumes at the end
seed: 38054399
cluster:
  brokers: 1
  config: {log.message.timestamp.type: LogAppendTime, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 3}
    payments: {partitions: 2, replicas: [[1], [1]]}
    mails: {replicas: [[1]], config: {unclean.leader.election.enable: true}}
clients:
  shop:
    instances: 3
    send:
      - {topic: mails, count: 64, every: 100ms, start: 1000ms, key: "customer-{n % 12}", wait: true}
      - {topic: mails, count: 39, every: 10ms, start: 1000ms, key: "{n}", partition: 0}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: mails
    process: {takes: "uniform(1ms, 50ms)", sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: {when: after, every: 5}}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, auto.commit.interval.ms: 1000}
    subscribe: [mails, orders]
  stats:
    profile: librdkafka-2.0
    instances: 4
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: [mails, orders]
    process: {effect: charge}
faults:
  - {when: {record.processed: {}, nth: 2}, do: {pause: "owner(mails/0, stats)"}, for: 51546ms}
expect: {dup-effect: 2}
