scenario: only-broker-without-power
title: Only broker without power
seed: 22390505
cluster:
  brokers: 1
  features: {transaction.version: 1}
  config: {unclean.leader.election.enable: true, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 2, replicas: [[1], [1]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    profile: librdkafka-2.0
    instances: 3
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx}
    send:
      - {topic: orders, count: 160, every: 20ms, key: all, partition: 1, transaction: {records: 1}}
      - {topic: orders, count: 53, every: 50ms, key: all, transaction: {records: 2}}
    on.restart: next
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    assign: [orders/0, orders/1]
faults:
  - {when: {txn.ending: {}, nth: 6}, do: {power-loss: "coordinator(transaction shop-tx-1)"}, for: 75000ms}
  - {when: {message.sent: {api: OffsetCommit, kind: request}}, do: {answer: COORDINATOR_LOAD_IN_PROGRESS}}
expect: {}
