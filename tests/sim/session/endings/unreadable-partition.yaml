scenario: unreadable-partition
title: No replica of the partition can be read
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replicas: [[1, 2]]}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults:
  - {at: 5s, do: {crash: [broker-1, broker-2]}, for: ever}
  - {at: 6s, do: {wipe: broker-1}}
expect: {lost-acked: 0}
