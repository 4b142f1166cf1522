scenario: abandoned-request-with-one-in-flight
title: Abandoned request with one in flight
seed: 30886800
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, message.max.bytes: 1000B, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  disk: none
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {retries: 0, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 97, every: 100ms, start: 5000ms, key: "{n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0]
    process: {threads: {count: 2, by: partition}, effect: charge, fails: [{record: shop/9, until: 15s}], on.error: retry, commit: {when: after, every: record}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 3000}
    subscribe: orders
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 7563ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 10ms}}, for: 110ms}
  - {at: 7563ms, do: {elect: {partition: orders/0, leader: broker-1}}}
  - {at: 7938ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 2577ms}
  - {at: 7938ms, do: {elect: {partition: orders/0}}}
  - {when: {message.sent: {api: Produce, kind: request}}, do: {delay: 35s}}
  - {when: {txn.offset.stored: {}}, do: {shutdown: pipeline}, for: 75000ms}
  - {at: 5479ms, do: {reassign: {partition: orders/0, replicas: [2, 1]}}}
expect: {}
