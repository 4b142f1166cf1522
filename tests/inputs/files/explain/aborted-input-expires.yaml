scenario: aborted-input-expires
title: Aborted input expires
seed: 31566478
cluster:
  brokers: 3
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1}
  topics:
    orders: {replicas: [[1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    mails: {replication.factor: 2, replicas: [[2, 3]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    instances: 2
    producer: {acks: all, batch.size: 200B}
    send: {topic: mails, count: 43, every: 100ms, key: all, partition: 0, value: "order {n}"}
    on.failure: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, max.poll.interval.ms: 5000}
    subscribe: mails
    process: {takes: "uniform(1ms, 50ms)", effect: charge, fails: [{record: shop-1/7, until: 4s}], on.error: skip, commit: {when: after, every: 5}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 4000}
    subscribe: mails
    process: {emit: results, commit: auto, takes: 38ms, abort: 4}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {delay: 2s}}
  - {at: 1939ms, do: {set-config: {topic: mails, config: {min.insync.replicas: 2}}}}
  - {at: 844ms, do: {reassign: {partition: mails/0, replicas: [3, 2], throttle: 1MB/s}}}
  - {at: 849ms, do: {reassign: {partition: mails/0, replicas: [2, 1], throttle: 20KB/s}}}
expect: {}
