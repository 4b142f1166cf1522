# not-as-expected
scenario: repeat-in-a-topic-that-is-deleted-later
title: A false OFFSET_OUT_OF_RANGE repeats effects; the topic is deleted a minute later
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 200ms, start: 5s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: before}}
faults:
  - {when: {record.effect: {record: shop/10}}, do: {answer: {error: OFFSET_OUT_OF_RANGE, api: Fetch, from: billing}}, for: 300ms}
  - {at: 60s, do: {delete-topic: orders}}
expect: {}
