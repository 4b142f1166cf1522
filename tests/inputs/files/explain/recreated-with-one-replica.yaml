scenario: recreated-with-one-replica
title: Recreated with one replica
seed: 26516912
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {min.insync.replicas: 1}}
    payments: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 3], [3, 1], [1, 2]]}
    mails: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    send: {topic: payments, count: 57, every: 50ms, key: "customer-{n % 12}", value: "order {n}"}
  web:
    send:
      - {topic: orders, count: 37, every: 1ms, key: "customer-{n % 12}", partition: 2, size: 100B}
      - {topic: mails, count: 22, every: 100ms, value: "order {n}"}
  app:
    producer: {acks: 1, max.in.flight.requests.per.connection: 1}
    send: {topic: payments, count: 12, every: 1000ms, start: 5000ms, value: "order {n}"}
    on.failure: stop
  billing:
    instances: 2
    consumer: {group.id: billing, partition.assignment.strategy: cooperative-sticky}
    subscribe: payments
    process: {takes: 5ms, threads: {count: 2, by: partition}, effect: charge}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.min.bytes: 1KiB}
    subscribe: [mails, orders]
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, auto.commit.interval.ms: 1000}
    subscribe: payments
    process: {takes: 500ms}
faults:
  - {at: 3133ms, do: {power-loss: {node: broker-1, keep: none}}, for: 10ms}
  - {at: 1241ms, do: {delete-topic: payments}}
  - {at: 2704ms, do: {create-topic: {topic: payments}}}
  - {at: 815ms, do: {isolate: "follower(payments/3)"}, for: ever}
  - {at: 1418ms, do: {heal: all}}
expect: {}
