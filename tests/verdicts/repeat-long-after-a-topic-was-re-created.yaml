# not-as-expected
scenario: repeat-long-after-a-topic-was-re-created
title: A false OFFSET_OUT_OF_RANGE long after the topic was re-created
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, auto.create.topics.enable: false}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 100ms, start: 15s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], start: 5s, process: {effect: charge, commit: before}}
faults:
  - {at: 1s, do: {delete-topic: orders}}
  - {at: 2s, do: {create-topic: {topic: orders}}}
  - {when: {record.effect: {record: shop/10}}, do: {answer: {error: OFFSET_OUT_OF_RANGE, api: Fetch, from: billing}}, for: 300ms}
expect: {}
