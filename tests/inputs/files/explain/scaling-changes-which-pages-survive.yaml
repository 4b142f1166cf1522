scenario: scaling-changes-which-pages-survive
title: Scaling changes which pages survive
seed: 21109236
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 3], [3, 1], [1, 2]]}
    payments: {partitions: 2, replication.factor: 3}
    mails: {partitions: 4, replicas: [[3], [1], [2], [3]]}
clients:
  shop:
    instances: 3
    send: {topic: mails, count: 126, every: 100ms, key: "customer-{n % 12}", size: 100B}
    on.failure: ignore
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: mails
    process: {effect: charge, commit: after}
faults:
  - {at: 5351ms, do: {scale: {client: billing, instances: 0}}}
  - {at: 7351ms, do: {reset-offsets: {group: billing, topic: mails, to: 3}}}
  - {at: 8351ms, do: {scale: {client: billing, instances: 1}}}
  - {at: 4313ms, do: {disk.lose-write: {node: broker-1, nth: 6}}, for: 8387ms}
  - {at: 12700ms, do: {power-loss: broker-1}, for: 8798ms}
expect: {}
