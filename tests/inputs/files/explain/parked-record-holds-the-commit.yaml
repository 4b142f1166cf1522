scenario: parked-record-holds-the-commit
title: Parked record holds the commit
seed: 22627344
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  cpu: none
  topics:
    orders: {partitions: 2, replication.factor: 3}
    payments: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
    mails: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {acks: all, metadata.max.age.ms: 2000}
    send: {topic: orders, count: 12, every: 500ms, partition: 0}
    on.restart: next
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", fails: [{record: shop/1, until: 6s}], on.error: park-key, commit: {when: after, every: record}}
  mailer:
    consumer: {auto.offset.reset: earliest, fetch.min.bytes: 1KiB}
    assign: [orders/0, orders/1]
faults:
  - {at: 3552ms, do: {scale: {client: billing, instances: 4}}}
  - {when: {message.sent: {api: Heartbeat, kind: request, from: billing-1}}, do: {disk.stall: {node: broker-1}}, for: 32777ms}
  - {when: {record.processed: {}, nth: 9}, do: {pause: "owner(orders/0, billing)"}, for: 47751ms}
expect: {}
