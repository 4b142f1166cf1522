# unseen not-judged, at-least-once not-judged; unseen ">= 0"; waiting 10
scenario: consumer-stops-without-a-position
title: Consumer stops without a position
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: none}, subscribe: [orders], process: {effect: charge, commit: after}}
faults: []
expect: {unseen: 0, lost-effect: 0, lost-delivery: 0}
