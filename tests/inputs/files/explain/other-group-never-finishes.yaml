scenario: other-group-never-finishes
title: Other group never finishes
seed: 34194493
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {acks: 0, retries: 0}
    send: {topic: orders, count: 124, every: 100ms, key: "customer-{n % 12}", size: 100B}
  billing:
    consumer: {group.id: billing, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 20ms, threads: {count: 4, by: key}}
  mailer:
    instances: 2
    consumer: {group.id: mailer}
    subscribe: orders
    process: {takes: 100ms, effect: charge}
faults:
  - {at: 4944ms, do: {scale: {client: mailer, instances: 3}}}
  - {at: 8699ms, do: {scale: {client: billing, instances: 0}}}
  - {at: 10699ms, do: {reset-offsets: {group: billing, topic: orders, to: 1s}}}
  - {at: 11699ms, do: {scale: {client: billing, instances: 1}}}
  - {when: {partition.acquired: {}}, do: {one.of: [{crash: broker-1}, {pause: billing}]}, until: {batch.retried: {}}}
expect: {}
