scenario: faults-only-trigger-the-crash
title: Faults only trigger the crash
seed: 27437095
cluster:
  brokers: 2
  features: {transaction.version: 1}
  config: {group.initial.rebalance.delay.ms: 0, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[2, 1], [1, 2]]}
    payments: {partitions: 3, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1]], config: {max.message.bytes: 1000B}}
clients:
  shop:
    producer: {retry.backoff.ms: 10, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx}
    send: {topic: orders, count: 66, every: 50ms, start: 1000ms, key: "customer-{n % 12}", value: "order {n}", transaction: {records: 50, abort: 1}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", commit: {when: after, every: record}}
faults:
  - {at: 2267ms, do: {cut: [broker-1, broker-2]}, for: 515ms}
  - {at: 2567ms, do: {elect: {partition: orders/1, leader: broker-2}}}
  - {at: 2732ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-2}}, for: 3318ms}
  - {at: 2732ms, do: {elect: {partition: orders/1}}}
  - {when: {record.polled: {}}, do: {crash: billing}, for: 45315ms}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {lose: {notice: silence}}}
expect: {}
