scenario: crash-before-the-first-commit
title: Crash before the first commit
seed: 38052450
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    send: {topic: orders, count: 17, every: 1000ms, start: 200ms, wait: true}
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 20ms, threads: 4, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
faults:
  - {when: {offsets.committed: {}}, do: {pause: broker-3}, for: 10ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {when: {record.processed: {}, nth: 2}, do: {crash: "owner(orders/1, billing)"}, for: 2209ms}
  - {at: 9005ms, do: {reassign: {partition: orders/1, replicas: [3, 2, 1], throttle: 1MB/s}}}
expect: {}
