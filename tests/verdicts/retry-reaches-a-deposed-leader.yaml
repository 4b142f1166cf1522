scenario: retry-reaches-a-deposed-leader
title: A deposed leader lacks a batch, and rejects the retry of the next one
# The producer bumps its epoch, so the real leader writes that batch again.
seed: 3803023
cluster:
  brokers: 3
  config: {auto.leader.rebalance.enable: false, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    send: {topic: orders, count: 21, every: 200ms, start: 1000ms, key: "customer-{n % 12}", size: 2KiB}
  billing:
    profile: librdkafka-1.8
    consumer: {group.id: billing, auto.offset.reset: latest}
    subscribe: orders
    process: {takes: 5ms, fails: [{record: shop/4, until: 3s}], on.error: retry, commit: {when: after, every: record}}
  mailer:
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, group.instance.id: desk, auto.commit.interval.ms: 1000}
    subscribe: orders
faults:
  - {at: 4346ms, do: {crash: "follower(orders/2)"}, for: 200ms}
  - {at: 1780ms, do: {cut: [broker-2, broker-3]}, for: 422ms}
  - {at: 2080ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-1, by: 1887ms}}, for: 1987ms}
  - {at: 2080ms, do: {elect: {partition: orders/2, leader: broker-3}}}
  - {at: 2152ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 2442ms}
  - {at: 2152ms, do: {elect: {partition: orders/2}}}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 14}, do: lose}
expect: {guarantee: none}
