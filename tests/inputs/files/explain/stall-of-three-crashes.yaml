scenario: stall-of-three-crashes
title: Two of three crashes cause another stall
seed: 24143156
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  cpu: none
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {acks: all, compression.type: zstd}
    send: {topic: payments, count: 9, every: 500ms, start: 5000ms, key: "customer-{n % 12}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, metadata.max.age.ms: 2000}
    subscribe: payments
faults:
  - {at: 5508ms, do: {crash: broker-1}, for: 842ms}
  - {at: 8357ms, do: {crash: broker-2}, for: 863ms}
  - {at: 12333ms, do: {crash: broker-3}, for: 2329ms}
expect: {}
