scenario: rejection-before-a-crash
title: Rejection before a crash
seed: 40878612
cluster:
  brokers: 3
  version: "4.2"
  config: {replica.fetch.max.bytes: 200, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 3, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, max.block.ms: 2000, transactional.id: shop-tx, transaction.timeout.ms: 2000, request.timeout.ms: 1500}
    send: {topic: orders, count: 47, rate: 500/s, key: "customer-{n % 12}", partition: 0, value: "order {n}", transaction: {records: 1}}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
    process: {effect: charge, commit: before}
faults:
  - {when: {txn.changed: {state: Ongoing}}, do: {crash: shop}, for: 6802ms}
  - {at: 27ms, do: {cut: ["leader(orders/0)", "follower(orders/0, 1)"]}, for: 7213ms}
  - {at: 1827ms, do: {shutdown: "leader(orders/0)"}, for: 5904ms}
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: request}}, do: lose}
expect: {}
