scenario: member-crashes-twice
title: Member crashes twice
seed: 37131104
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 3, replica.selector.class: RackAwareReplicaSelector}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 3, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    mails: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: payments, count: 90, every: 50ms, start: 200ms, key: "{n}", size: 2KiB}
  web:
    profile: librdkafka-1.8
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 51, every: 1ms, start: 5000ms, key: "customer-{n % 12}"}
    database: {orders: {write: queue-first}}
  app:
    producer: {acks: all, compression.type: gzip}
    send: {topic: payments, count: 36, every: 100ms, key: "{n}"}
    database: {payments: {write: outbox}}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, client.rack: b}
    subscribe: [payments, mails]
    process: {takes: 20ms, effect: charge, fails: [{record: app/4, until: 9s}], on.error: retry, commit: after}
faults:
  - {when: {record.processed: {}, nth: 8}, do: {crash: "owner(payments/0, billing)"}, for: 10ms}
  - {when: {record.processed: {}, nth: 74}, do: {crash: "owner(payments/0, billing)"}, for: 10020ms}
expect: {}
