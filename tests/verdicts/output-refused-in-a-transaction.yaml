# vacuous
scenario: output-refused-in-a-transaction
title: A processor's send fails at once inside a transaction
# The transaction is aborted and the input is processed again, so nothing is lost.
seed: 8000118
cluster:
  brokers: 3
  version: "4.2"
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1}
    send:
      - {topic: orders, count: 28, every: 500ms, key: all, size: 2KiB}
      - {topic: orders, count: 32, every: 10ms, key: "customer-{n % 12}", value: "order {n}"}
    on.restart: again
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [orders/0, orders/1]
    process: {takes: "uniform(1ms, 50ms)", effect: charge, commit: {when: after, every: 5}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, max.poll.interval.ms: 5000}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: after, takes: 43ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: TxnOffsetCommit, kind: response}}, do: {answer: NOT_COORDINATOR}}
  - {when: {txn.begun: {}}, do: {pause: pipeline}, for: 75000ms}
expect: {}
