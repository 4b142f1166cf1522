scenario: fenced-processor-polls-a-deleted-record
title: A fenced processor polls a buffered record that its group has already skipped
seed: 9415375
cluster:
  brokers: 1
  version: "4.2"
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1}
  topics:
    orders: {replicas: [[1]]}
    payments: {}
    mails: {partitions: 2, replicas: [[1], [1]]}
    results: {partitions: 2, replication.factor: 1}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send: {topic: payments, count: 160, every: 20ms, key: all, partition: 0, size: 100B}
  web:
    producer: {acks: 1}
    send: {topic: payments, count: 17, every: 1000ms, start: 200ms, key: "{n}", size: 100B, wait: true}
  app:
    producer: {retries: 2}
    send: {topic: orders, count: 118, every: 10ms, start: 5000ms, key: all}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, isolation.level: read_committed}
    subscribe: payments
    process: {sink: {sqlite: payments}, fails: [{record: app/7, until: 4s}], on.error: park-key}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, isolation.level: read_committed}
    subscribe: payments
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx}
    subscribe: payments
    process: {emit: results, commit: in-transaction, takes: 43ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 2800ms, do: {delete-records: {partition: payments/0, before: 14}}}
  - {when: {message.sent: {api: EndTxn, kind: response}}, do: {answer: NOT_COORDINATOR}}
  - {when: {txn.offset.stored: {}}, do: {pause: pipeline-1}, for: 57558ms}
expect: {guarantee: none}
