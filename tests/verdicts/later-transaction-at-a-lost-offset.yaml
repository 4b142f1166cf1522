scenario: later-transaction-at-a-lost-offset
title: After a loss, a later transaction takes an offset that was already read
# That read was not dirty.
seed: 9111855
cluster:
  brokers: 1
  config: {offsets.topic.segment.bytes: 1KiB, log.cleaner.backoff.ms: 500, log.cleaner.min.cleanable.ratio: 0.1, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1}
  topics:
    orders: {partitions: 4}
    payments: {partitions: 3, replicas: [[1], [1], [1]]}
    mails: {partitions: 4}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {compression.type: gzip, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx}
    send: {topic: mails, count: 43, every: 50ms, key: "customer-{n % 12}", transaction: {records: 2}}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: [mails, orders]
    process: {takes: 5ms, effect: charge, commit: {when: after, every: record}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: mails
  stats:
    consumer: {auto.offset.reset: earliest, fetch.max.wait.ms: 50, isolation.level: read_committed}
    assign: [mails/0]
    process: {takes: 5ms, effect: charge, fails: [{record: shop/6, until: 7s}], on.error: park-key}
faults:
  - {when: {txn.changed: {state: Ongoing}, nth: 3}, do: {power-loss: "leader(mails/1)"}, for: 14025ms}
  - {when: {message.sent: {api: EndTxn, kind: request}, nth: 4}, do: {delay: 2s}}
expect: {guarantee: none}
