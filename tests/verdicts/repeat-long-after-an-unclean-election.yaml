# not-as-expected
scenario: repeat-long-after-an-unclean-election
title: A false OFFSET_OUT_OF_RANGE a minute after an unclean election that lost nothing
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replicas: [[1, 2]], config: {unclean.leader.election.enable: true}}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 200ms, start: 90s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: before}}
faults:
  - {at: 1s, do: {crash: broker-2}, for: 29s}
  - {at: 25s, do: {crash: broker-1}, for: 25s}
  - {when: {record.effect: {record: shop/10}}, do: {answer: {error: OFFSET_OUT_OF_RANGE, api: Fetch, from: billing}}, for: 300ms}
expect: {}
