scenario: rebalance-on-a-former-coordinator
title: Rebalance on a former coordinator
seed: 37237546
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3, replica.selector.class: RackAwareReplicaSelector}
  disk: nvme
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    profile: librdkafka-2.0
    send:
      - {topic: orders, count: 7, every: 100ms, start: 1000ms, key: "customer-{n % 12}", partition: 0}
      - {topic: orders, count: 42, start: 200ms, key: all, size: 2KiB}
    on.failure: stop
    on.restart: next
  web:
    send: {topic: orders, count: 53, every: 1000ms, size: 100B}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10, partition.assignment.strategy: cooperative-sticky, client.rack: a}
    subscribe: orders
    process: {takes: 1ms, sink: {sqlite: payments, inbox: insert-first}, commit: with-output}
faults:
  - {at: 1450ms, do: {shutdown: "follower(orders/0)"}, until: {batch.retried: {}}}
  - {at: 1201ms, do: {cut: [broker-2, broker-1]}, for: 9872ms}
  - {at: 1291ms, do: {partition: [[broker-3], [controller-1, broker-1, broker-2]]}, for: 9521ms}
expect: {}
