scenario: transaction-waits-for-produce
title: Transaction waits for produce
seed: 32017596
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, replica.selector.class: RackAwareReplicaSelector, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {retries: 2, transactional.id: shop-tx}
    send: {topic: payments, count: 160, every: 20ms, key: "customer-{n % 12}", size: 2KiB}
    on.failure: stop
    on.restart: resend
  billing:
    profile: librdkafka-1.8
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000, group.protocol: consumer, client.rack: a, isolation.level: read_committed}
    subscribe: payments
faults:
  - {at: 1339ms, do: {isolate: shop}, for: 15849ms}
  - {when: {message.sent: {api: Produce, kind: request}}, do: {lose: {notice: silence}}}
expect: {}
