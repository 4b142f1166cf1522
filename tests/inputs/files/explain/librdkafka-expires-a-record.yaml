scenario: librdkafka-expires-a-record
title: Librdkafka expires a record
seed: 29419840
cluster:
  brokers: 1
  config: {log.index.interval.bytes: 100, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  topics:
    orders: {replicas: [[1]]}
    payments: {partitions: 3, replicas: [[1], [1], [1]]}
    mails: {partitions: 4, replicas: [[1], [1], [1], [1]], config: {max.message.bytes: 1000B}}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {acks: 1, metadata.max.age.ms: 2000, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 160, every: 20ms, key: "customer-{n % 12}", partition: 2}
  billing:
    consumer: {auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    assign: [payments/0, payments/1, payments/2]
    process: {takes: 5ms}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: payments
    process: {takes: 100ms, effect: charge}
faults:
  - {when: {message.sent: {api: ListOffsets, kind: request}}, do: lose}
  - {when: {record.processed: {}, nth: 12}, do: {isolate: shop}, for: 11543ms}
  - {at: 4113ms, do: {delete-records: {partition: payments/2, before: 34}}}
expect: {}
