scenario: second-set-has-the-case
title: Second set has the case
seed: 45529031
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, message.max.bytes: 1000B, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 2}
clients:
  shop:
    producer: {acks: 1, max.in.flight.requests.per.connection: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 32, every: 200ms, partition: 0}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    assign: [orders/0]
    process: {effect: charge, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {at: 100ms, do: {power-loss: {node: broker-3}}}
  - {at: 5121ms, do: {crash: broker-2}, for: 4147ms}
  - {at: 10ms, do: {pause: shop}}
expect: {}
