# vacuous
scenario: wiped-majority-recreates-topics
title: A wiped majority of voters creates the same topics again
seed: 9535191
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  disk: nvme
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {acks: 0}
    send: {topic: orders, count: 125, every: 50ms, partition: 3}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    subscribe: orders
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments, inbox: check-first}, commit: {when: after, upto: highest}}
faults:
  - {at: 2549ms, do: {shutdown: broker-3}}
  - {at: 19076ms, do: {wipe: broker-3}}
  - {at: 19086ms, do: {start: broker-3}}
  - {at: 2963ms, do: {power-loss: broker-1}}
  - {at: 5777ms, do: {wipe: broker-1}}
  - {at: 5787ms, do: {start: broker-1}}
  - {when: {message.sent: {api: Metadata, kind: response, to: shop}}, do: lose}
  - {at: 3549ms, do: {pause: controller()}, for: 14548ms}
  - {at: 8549ms, do: {isolate: controller()}, for: 9548ms}
expect: {guarantee: none}
