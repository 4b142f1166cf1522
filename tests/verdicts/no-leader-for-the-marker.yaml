scenario: no-leader-for-the-marker
title: A partition without an electable replica gets no marker
seed: 10233127
cluster:
  brokers: 1
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1, transaction.state.log.segment.bytes: 2KiB}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
clients:
  shop:
    producer: {linger.ms: 0, transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 25, every: 500ms, start: 5000ms, partition: 2, size: 100B, wait: true, transaction: {records: 50}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest, check.crcs: false, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    assign: [orders/0]
    process: {effect: charge, sink: {sqlite: payments, inbox: check-first}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0, orders/1, orders/2]
faults:
  - {when: {txn.opened: {role: leader}}, do: {crash: shop}, for: 75000ms}
  - {at: 13983ms, do: {shutdown: broker-1}}
  - {at: 30898ms, do: {start: broker-1}}
  - {at: 17256ms, do: {set-config: {topic: orders, config: {min.insync.replicas: 1}}}}
expect: {guarantee: none}
