# lost-unheard 4, at-least-once violated; lost-unheard 4
scenario: scope-is-a-service
title: Scope is a service
services: {mail: {takes: 50ms, effect: ma}}
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {calls: [mail], count: 4, start: 1s}, on.failure: ignore}
faults: [{at: 1020ms, do: {crash: mail}, for: 1s}]
expect: {lost-unheard: {mail: 0}}
