scenario: commit-goes-to-a-former-coordinator
title: Commit goes to a former coordinator
seed: 27858985
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2,/data/3", transaction.state.log.num.partitions: 2, transaction.state.log.segment.bytes: 2KiB}
  disk: none
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, compression.type: zstd, transactional.id: shop-tx, transaction.timeout.ms: 2000}
    send: {topic: orders, count: 112, every: 50ms, start: 200ms, transaction: {records: 1}}
    on.failure: alarm
  billing:
    consumer: {auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, isolation.level: read_committed}
    assign: [orders/0]
faults:
  - {at: 3830ms, do: {power-loss: {node: "leader(orders/0)"}}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {when: {message.sent: {api: EndTxn, kind: response}}, do: {answer: NOT_COORDINATOR}}
expect: {}
