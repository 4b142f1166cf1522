scenario: offsets-deleted-after-the-skip
title: Offsets deleted after the skip
seed: 39832670
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.roll.jitter.ms: 900, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1, transaction.state.log.min.isr: 1}
  disk: hdd
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[3, 1], [1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 22, every: 500ms, partition: 0}
  billing:
    profile: java-3.0
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.max.wait.ms: 50, group.protocol: consumer, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: 20ms, threads: {count: 4, by: key}, effect: charge}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: latest, max.partition.fetch.bytes: 1KiB, group.protocol: consumer, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, threads: 4, sink: {sqlite: payments, inbox: insert-first}, commit: after}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, max.poll.interval.ms: 5000}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: after}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 4350ms, do: {delete-topic: orders}}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {delay: 2s}}
  - {when: {message.sent: {api: TxnOffsetCommit, kind: response}}, do: lose}
  - {at: 7503ms, do: {reassign: {partition: orders/0, replicas: [1, 2], throttle: 1MB/s}}}
expect: {}
