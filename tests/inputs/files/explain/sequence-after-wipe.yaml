scenario: sequence-after-wipe
title: A wipe erases the producer state
seed: 29031494
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1}
  disk: none
  topics:
    orders: {partitions: 2, replicas: [[3], [1]]}
clients:
  shop:
    producer: {buffer.memory: 32KiB, transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 119, every: 100ms, partition: 0, transaction: {records: 50}}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", threads: 4, effect: charge, sink: {sqlite: payments, inbox: insert-first}, fails: [{record: shop/1, until: 15s}], on.error: skip, commit: stored}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: {when: after, upto: highest}}
  stats:
    profile: librdkafka-2.0
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 20ms, threads: {count: 4, by: key}}
faults:
  - {at: 7891ms, do: {shutdown: broker-2}, for: 9844ms}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 34}, do: lose}
  - {at: 1236ms, do: {crash: broker-3}, for: 12420ms}
  - {at: 1286ms, do: {wipe: broker-3}}
  - {at: 3660ms, do: {reassign: {partition: orders/0, replicas: [1], throttle: 20KB/s}}}
expect: {}
