# not-as-expected
scenario: scope-of-a-loss-is-its-topic
title: acks=1 loses records; the expectation names the topic
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0, acks: 1}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults:
  - {at: 1500ms, do: {cut: ["leader(orders/0)", brokers]}, for: 1s}
  - {at: 2400ms, do: {crash: "leader(orders/0)"}, for: 20s}
expect: {lost-acked: {orders: 0}}
