scenario: lost-extra-records
title: Lost extra records
seed: 32949176
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {partitions: 3, replication.factor: 2, replicas: [[3, 1], [1, 2], [2, 3]]}
    mails: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 0}
    send: {topic: payments, count: 9, every: 100ms, key: "{n}"}
    on.restart: next
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky, auto.commit.interval.ms: 1000}
    subscribe: mails
    process: {takes: 1ms, effect: charge}
faults:
  - {at: 181ms, do: {cut: [broker-1, broker-2]}, for: 11371ms}
  - {at: 807ms, do: {power-loss: broker-1}, for: 10103ms}
  - {at: 720ms, do: {send: {client: shop, topic: orders, count: 3}}}
expect: {}
