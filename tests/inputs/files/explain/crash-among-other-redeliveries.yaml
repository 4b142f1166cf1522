scenario: crash-among-other-redeliveries
title: Crash among other redeliveries
seed: 43837101
cluster:
  brokers: 3
  controllers: 2
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2,/data/3", transaction.state.log.num.partitions: 2}
  disk: nvme
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[2, 3], [3, 1], [1, 2]], config: {segment.bytes: 1KiB}}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 50B, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 24, every: 10ms, start: 1000ms, size: 100B}
    on.failure: stop
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000, isolation.level: read_committed}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: "uniform(1ms, 50ms)", effect: charge, commit: {when: after, upto: highest}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}, abort: 2}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: Metadata, kind: response, to: shop}}, do: {delay: 4208ms}}
  - {when: {message.sent: {api: JoinGroup, kind: request, from: pipeline}}, do: {delay: 2639ms}}
  - {when: {txn.ending: {}}, do: {crash: pipeline}, for: 1383ms}
  - {at: 1074ms, do: {power-loss: controller()}, for: 5895ms}
expect: {}
