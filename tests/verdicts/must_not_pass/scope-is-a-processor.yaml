# lost-acked 10, lost-effect 10, at-least-once violated; lost-acked {shop: 0, stream: 10}; lost-effect 10
scenario: scope-is-a-processor
title: Scope is a processor
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {replicas: [[2,3]]}, out: {replicas: [[1,2,3]]}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms, from: 6s}}
  stream: {consumer: {group.id: stream, auto.offset.reset: earliest}, subscribe: [orders], process: {emit: out, commit: {async: true}}, producer: {acks: 1}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [out], process: {effect: charge, commit: after}}
faults: [{at: 5s, do: {partition: [[broker-1],[broker-2,broker-3]]}, for: 30s}, {at: 8s, do: {crash: broker-1}, for: 30s}]
expect: {lost-acked: {stream: 0, shop: 0}, lost-effect: 0}
