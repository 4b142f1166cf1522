scenario: fenced-whatever-the-policy
title: Fenced whatever the policy
seed: 37584405
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {num.io.threads: 1, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1, transaction.state.log.min.isr: 1}
  topics:
    orders: {replication.factor: 3}
clients:
  shop:
    instances: 3
    producer: {max.in.flight.requests.per.connection: 1, transactional.id: shop-tx, transaction.timeout.ms: 2000}
    send:
      - {topic: orders, count: 89, every: 100ms, key: "{n}", value: "order {n}", transaction: {records: 2}}
      - {topic: orders, count: 55, every: 50ms, start: 5000ms, transaction: {records: 2, abort: 16}}
    on.failure: stop
faults:
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: response}}, do: {delay: 35s}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop-1}, nth: 13}, do: {delay: 10577ms}}
expect: {}
