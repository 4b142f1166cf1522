# not-as-expected
scenario: repeat-long-after-a-power-loss
title: A false OFFSET_OUT_OF_RANGE a minute after a power loss of all brokers, before the consumer started
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: [{topic: orders, count: 2, start: 1s}, {topic: orders, count: 20, every: 200ms, start: 90s}]}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], start: 60s, process: {effect: charge, commit: before}}
faults:
  - {at: 2s, do: {power-loss: {node: brokers, keep: none}}, for: 5s}
  - {when: {record.effect: {record: shop/10}}, do: {answer: {error: OFFSET_OUT_OF_RANGE, api: Fetch, from: billing}}, for: 300ms}
expect: {}
