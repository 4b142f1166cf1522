scenario: timeout-noticed-late
title: Timeout noticed late
seed: 34468032
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  cpu: none
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]], config: {min.insync.replicas: 1}}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 144, every: 100ms, start: 200ms, partition: 1, wait: true}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 500ms, commit: {when: after, upto: highest}}
faults:
  - {when: {message.sent: {api: Produce, kind: response, to: shop}}, do: {lose: {notice: silence}}}
  - {at: 5977ms, do: {crash: broker-1}, for: 807ms}
  - {at: 10615ms, do: {crash: broker-2}, for: 339ms}
  - {at: 11904ms, do: {crash: broker-3}, for: 1004ms}
  - {at: 6486ms, do: {set-quota: {client: shop, request.percentage: 85}}}
expect: {}
