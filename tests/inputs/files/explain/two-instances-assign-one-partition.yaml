scenario: two-instances-assign-one-partition
title: Two instances assign one partition
seed: 29310343
cluster:
  brokers: 2
  config: {replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 2, replicas: [[1, 2]]}
clients:
  shop:
    producer: {acks: all, retries: 2}
    send: {topic: orders, count: 50, every: 50ms, key: all, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments}, commit: {when: after, async: true}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    assign: [orders/0]
    process: {takes: 500ms, commit: after}
  stats:
    instances: 4
    consumer: {group.id: stats, auto.offset.reset: earliest, metadata.max.age.ms: 2000, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {effect: charge, commit: {when: after, upto: highest}}
faults:
  - {when: {message.sent: {api: FindCoordinator, kind: request, from: stats-1}}, do: {scale: {client: mailer, instances: 2}}}
  - {when: {record.processed: {}, nth: 5}, do: {crash: "owner(orders/0, stats)"}, for: 811ms}
expect: {}
