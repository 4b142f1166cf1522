scenario: fenced-after-state-loss
title: Fenced after state loss
seed: 27775449
cluster:
  brokers: 1
  config: {log.roll.ms: 1000, log.roll.jitter.ms: 900, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, transaction.state.log.num.partitions: 2}
  topics:
    orders: {partitions: 3}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 50B, transactional.id: shop-tx, transaction.timeout.ms: 6000}
    send:
      - {topic: orders, count: 29, every: 500ms, key: all, value: "order {n}", transaction: {records: 50}}
      - {topic: orders, count: 17, every: 1ms, start: 200ms, key: "customer-{n % 12}", transaction: {records: 1}}
    on.restart: resend
faults:
  - {when: {txn.opened: {role: leader}, nth: 4}, do: {power-loss: "leader(orders/2)"}, for: 75000ms}
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {delay: 35s}}
  - {when: {message.sent: {api: Produce, kind: request}}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
