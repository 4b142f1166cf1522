# not-as-expected
scenario: repeat-long-after-a-reset
title: A false OFFSET_OUT_OF_RANGE repeats only records that were sent after reset-offsets
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 200ms, start: 30s}}
  billing: {start: 10s, consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: before}}
faults:
  - {at: 1s, do: {reset-offsets: {group: billing, topic: orders, to: earliest}}}
  - {when: {record.effect: {record: shop/10}}, do: {answer: {error: OFFSET_OUT_OF_RANGE, api: Fetch, from: billing}}, for: 300ms}
expect: {}
