# lost-unheard 5, at-least-once violated; lost-unheard 5
scenario: resent-record-lost-in-a-crash
title: Resent record lost in a crash
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {replicas: [[1,2]]}}
clients:
  shop: {producer: {acks: all, delivery.timeout.ms: 2000, request.timeout.ms: 1000}, send: {topic: orders, count: 10, every: 100ms}, on.failure: resend}
faults: [{at: 450ms, do: {shutdown: broker-2}, for: 10s}, {at: 8s, do: {crash: shop}, for: 5s}]
expect: {lost-unheard: 0}
