# not-as-expected
scenario: topic-deleted-before-it-is-read
title: The topic is deleted before anybody has read it
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], start: 20s, process: {effect: charge, commit: after}}
faults:
  - {at: 10s, do: {delete-topic: orders}}
expect: {guarantee: at-least-once}
