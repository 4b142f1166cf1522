# lost-delivery not-judged, lost-effect 6, at-least-once violated; lost-delivery ">= 0"; lost-effect 6
scenario: deleted-while-the-consumer-is-down
title: Deleted while the consumer is down
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms, from: 8s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults: [{at: 8350ms, do: {crash: billing}, for: ever}, {at: 12s, do: {delete-records: {partition: orders/0, before: 10}}}]
expect: {lost-effect: 0, lost-delivery: 0, unseen: 0}
