scenario: elected-at-the-periodic-check
title: Elected at the periodic check
seed: 20329367
cluster:
  brokers: 1
  features: {transaction.version: 1}
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  topics:
    orders: {partitions: 3}
    payments: {replicas: [[1]], config: {min.insync.replicas: 2}}
    mails: {}
clients:
  shop:
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 2000}
    send: {topic: payments, count: 44, every: 10ms, start: 5000ms, transaction: {records: 5, abort: 5}}
    on.failure: alarm
  web:
    producer: {transactional.id: web-tx, request.timeout.ms: 1500}
    send: {topic: payments, count: 11, every: 100ms, start: 200ms, key: all, size: 100B, transaction: {records: 3, abort: 3}}
  app:
    profile: librdkafka-1.8
    producer: {acks: 1}
    send: {topic: payments, count: 51, every: 100ms, start: 5000ms, size: 100B}
faults:
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {delay: 2s}}
  - {at: 100ms, do: {power-loss: broker-1}, for: ever}
  - {at: 12087ms, do: {wipe: broker-1}}
  - {at: 12097ms, do: {start: broker-1}}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {delay: 31s}}
expect: {}
