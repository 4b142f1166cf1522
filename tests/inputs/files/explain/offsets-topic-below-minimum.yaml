scenario: offsets-topic-below-minimum
title: Offsets topic below minimum
seed: 26350320
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2], [2, 1]]}
clients:
  shop:
    producer: {acks: 0, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 85, rate: 500/s, key: "customer-{n % 12}"}
    on.failure: ignore
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    assign: [orders/0, orders/1]
    process: {takes: 5ms, effect: charge, sink: {sqlite: payments}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.max.wait.ms: 50, group.protocol: consumer}
    assign: [orders/0, orders/1, orders/2, orders/3]
    process: {takes: "uniform(1ms, 50ms)", effect: charge, sink: {sqlite: payments-2, inbox: insert-first}, commit: never}
faults:
  - {at: 31ms, do: {power-loss: {node: broker-1}}, for: 1215ms}
  - {at: 10ms, do: {set-quota: {client: shop, request.percentage: 85}}}
expect: {}
