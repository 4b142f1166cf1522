scenario: fenced-replica-holds-the-watermark
title: Without KIP-841, a broker that stays down stalls a group's coordinator
# The records are not seen, but this version of Kafka does not guarantee that they are.
seed: 7200354
cluster:
  version: "2.2"
  brokers: 3
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  disk: none
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {batch.size: 200B}
    send: {topic: orders, count: 160, every: 50ms, partition: 1}
  billing:
    consumer: {group.id: billing, fetch.min.bytes: 1KiB, group.protocol: consumer}
    subscribe: orders
    process: {takes: 20ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: before}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: {when: after, upto: highest}}
faults:
  - {every: "exponential(2s)", to: 10263ms, do: {power-loss: {node: "leader(orders/1)"}}, for: 1524ms}
  - {after: {message.delivered: {api: InitProducerId, kind: request, from: shop}, by: 200ms}, do: {disk.full: {node: broker-2}}, for: ever}
  - {when: {record.sent: {node: shop}, nth: 5}, do: {crash: shop}, for: 686ms}
expect: {guarantee: none}
