# not-as-expected
scenario: repeat-long-after-offsets-were-lost
title: A false OFFSET_OUT_OF_RANGE a minute after an unclean election in __consumer_offsets
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 1, offsets.topic.replication.factor: 3, unclean.leader.election.enable: true, unclean.leader.election.interval.ms: 1000}
  topics: {orders: {replicas: [[3]]}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 200ms, start: 150s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: before}}
faults:
  - {at: 10s, do: {crash: [broker-2, broker-3]}, for: 30s}
  - {at: 35s, do: {crash: broker-1}, for: 35s}
  - {when: {record.effect: {record: shop/10}}, do: {answer: {error: OFFSET_OUT_OF_RANGE, api: Fetch, from: billing}}, for: 300ms}
expect: {}
