scenario: partitions-added-and-not-noticed
title: Partitions are added; the consumer refreshes rarely
duration: 60s
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0, metadata.max.age.ms: 1000}, send: {topic: orders, count: 20, every: 1s, key: "k{n}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 3600000}, subscribe: [orders], process: {effect: charge, commit: after}}
faults:
  - {at: 5s, do: {add-partitions: {topic: orders, to: 3}}}
expect: {guarantee: none}
