scenario: offline-partitions
title: Only a controller counts offline partitions
seed: 22382461
cluster:
  brokers: 2
  config: {replica.fetch.max.bytes: 200, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2}
  disk: hdd
  topics:
    orders: {replication.factor: 2, replicas: [[2, 1]]}
clients:
  shop:
    producer: {max.in.flight.requests.per.connection: 1, transactional.id: shop-tx, transaction.timeout.ms: 2000, request.timeout.ms: 1500}
    send: {topic: orders, count: 127, every: 100ms, key: all, partition: 0, size: 2KiB, transaction: {records: 3}}
    on.failure: stop
    on.restart: next
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, isolation.level: read_committed}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)"}
faults:
  - {when: {marker.appended: {role: leader}}, do: {crash: shop}, for: 75000ms}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}, nth: 6}, do: {answer: NOT_LEADER_OR_FOLLOWER}}
  - {at: 3965ms, do: {shutdown: broker-1}, for: 1184ms}
  - {at: 7408ms, do: {shutdown: broker-2}, for: 2203ms}
expect: {}
