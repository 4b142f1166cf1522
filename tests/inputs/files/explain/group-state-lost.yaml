scenario: group-state-lost
title: Group state lost
seed: 25217189
cluster:
  brokers: 1
  features: {transaction.version: 1}
  config: {log.roll.ms: 1000, log.roll.jitter.ms: 900, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1}
  topics:
    orders: {replicas: [[1]]}
    payments: {replicas: [[1]]}
    mails: {replicas: [[1]]}
clients:
  shop:
    producer: {linger.ms: 50, transactional.id: shop-tx, transaction.timeout.ms: 2000}
    send: {topic: mails, count: 160, every: 20ms, start: 5000ms, partition: 0, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, max.poll.interval.ms: 5000, isolation.level: read_committed}
    subscribe: mails
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: stored}
faults:
  - {when: {marker.appended: {role: leader}}, do: {power-loss: "coordinator(transaction shop-tx)"}, for: 75000ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 8}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {when: {message.sent: {api: Produce, kind: request}}, do: {delay: 2s}}
expect: {}
