scenario: successor-cannot-store-an-assignment
title: Successor cannot store an assignment
seed: 36343543
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}]
  config: {min.insync.replicas: 2, log.message.timestamp.type: LogAppendTime, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2, replica.selector.class: RackAwareReplicaSelector, transaction.state.log.num.partitions: 1}
  topics:
    orders: {replication.factor: 2, replicas: [[1, 2]]}
clients:
  shop:
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 7000}
    send: {topic: orders, count: 25, every: 500ms, start: 200ms, key: "customer-{n % 12}", wait: true, transaction: {records: 1, abort: 22}}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, client.rack: a, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, commit: {when: after, every: 5}}
faults:
  - {when: {message.sent: {api: EndTxn, kind: request}, nth: 5}, do: lose}
  - {when: {txn.opened: {role: leader}, nth: 2}, do: {isolate: broker-1}, for: 22519ms}
  - {at: 6025ms, do: {scale: {client: billing, instances: 3}}}
expect: {}
