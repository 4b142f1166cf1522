scenario: elected-while-isolated
title: Elected while isolated
seed: 32288755
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {num.io.threads: 1, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, replica.selector.class: RackAwareReplicaSelector}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    mails: {replication.factor: 3}
clients:
  shop:
    producer: {batch.size: 200B}
    send: {topic: orders, count: 160, every: 20ms, key: "customer-{n % 12}"}
    database: {orders: {write: outbox}}
    on.restart: again
faults:
  - {at: 1282ms, do: {shutdown: broker-1}, for: 2754ms}
  - {at: 7463ms, do: {shutdown: broker-2}, for: 2929ms}
  - {at: 11366ms, do: {shutdown: broker-3}, for: 1913ms}
  - {at: 637ms, do: {partition: [[broker-2], [controller-1, broker-1, broker-3]]}, for: 25917ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
