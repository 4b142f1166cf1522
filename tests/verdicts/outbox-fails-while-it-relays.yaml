# vacuous
scenario: outbox-fails-while-it-relays
title: Batches expire while the outbox relay is sending others
seed: 5741
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {replication.factor: 3}
    mails: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 3], [3, 1], [1, 2]]}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send: {topic: orders, count: 41, every: 200ms, key: "customer-{n % 12}", size: 2KiB}
    database: {orders: {write: outbox, relay.every: 1s}}
faults:
  - {when: {node.started: {}}, do: {power-loss: {node: controller-1}}, for: 2058ms}
  - {at: 5405ms, do: {disk.corrupt: {node: broker-3, partition: orders/1, offset: 1}}}
  - {at: 5521ms, do: {pause: broker-3}, for: 10357ms}
expect: {}
