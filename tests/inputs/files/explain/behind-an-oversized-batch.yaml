scenario: behind-an-oversized-batch
title: Behind an oversized batch
seed: 32671028
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, message.max.bytes: 1000B, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    mails: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {retries: 2, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: mails, count: 145, every: 50ms, key: "customer-{n % 12}", size: 100B}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: mails
  mailer:
    profile: librdkafka-2.0
    consumer: {auto.offset.reset: earliest, fetch.min.bytes: 1KiB}
    assign: [payments/0, payments/1, payments/2]
    process: {takes: 1ms}
  stats:
    consumer: {auto.offset.reset: latest}
    assign: [mails/0]
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
faults:
  - {at: 4964ms, do: {power-loss: {node: "leader(mails/0)"}}, until: {hw.advanced: {}}}
  - {at: 3541ms, do: {cut: [broker-1, broker-2]}, for: 9935ms}
  - {at: 3784ms, do: {isolate: broker-1}, for: 10ms}
expect: {}
