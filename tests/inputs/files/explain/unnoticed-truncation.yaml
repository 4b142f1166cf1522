scenario: unnoticed-truncation
title: A consumer keeps its position after an unclean election, and commits past new records
cluster:
  brokers: 3
  without: [KIP-320]
  config: {offsets.topic.num.partitions: 1, group.initial.rebalance.delay.ms: 0}
  topics:
    orders: {replicas: [[1, 2]], config: {unclean.leader.election.enable: true}}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false}
    send:
      - {topic: orders, count: 3, start: 16s}
      - {topic: orders, count: 6, start: 45s}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [orders/0]
    process: {effect: charge, commit: after}
faults:
  - {at: 1s, do: {shutdown: broker-2}, for: 20s}
  - {at: 19s, do: {pause: billing}, for: 31s}
  - {at: 20s, do: {crash: broker-1}, for: 15s}
expect: {lost-effect: 0}
