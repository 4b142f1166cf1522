# lost-unheard 5, at-least-once violated; lost-unheard {orders: 5}
scenario: scope-is-the-topic-of-a-rejected-send
title: Scope is the topic of a rejected send
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}, out: {}}
clients:
  other: {producer: {acks: all}, send: {topic: out, count: 10, every: 100ms}}
  shop: {producer: {acks: all}, send: {topic: orders, count: 5, every: 100ms, from: 1s, size: 2MiB}, on.failure: ignore}
faults: []
expect: {lost-unheard: {orders: 0}}
