scenario: read-replica-unknown
title: Read replica unknown
seed: 29380773
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1, replica.selector.class: RackAwareReplicaSelector}
  cpu: none
  topics:
    orders: {replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 23, every: 500ms, key: "{n}"}
  web:
    profile: java-3.0
    producer: {acks: 1, compression.type: zstd}
    send: {topic: orders, count: 1, start: 200ms, key: "customer-{n % 12}"}
  app:
    instances: 3
    send: {topic: orders, count: 9, every: 1ms}
    on.restart: again
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, client.rack: a}
    assign: [orders/0]
    process: {takes: 20ms, commit: {when: after, async: true}}
  mailer:
    profile: librdkafka-1.8
    instances: 3
    consumer: {group.id: mailer, group.instance.id: desk, client.rack: b}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", commit: after}
  stats:
    consumer: {group.id: stats, auto.commit.interval.ms: 1000, client.rack: b}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
faults:
  - {at: 2397ms, do: {cut: ["leader(orders/0)", "follower(orders/0, 1)"]}, for: 5649ms}
  - {at: 2397ms, do: {cut: ["leader(orders/0)", "follower(orders/0, 2)"]}, for: 4161ms}
  - {at: 3250ms, do: {crash: "leader(orders/0)"}, for: 4076ms}
  - {at: 1570ms, do: {set-config: {topic: orders, config: {min.insync.replicas: 1}}}}
expect: {}
