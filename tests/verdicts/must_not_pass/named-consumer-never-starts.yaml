# lost-effect not-judged, at-least-once not-judged; lost-effect {charge: ">= 0"}; waiting 10
scenario: named-consumer-never-starts
title: Named consumer never starts
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}, instances: 0}
  mailer: {consumer: {group.id: mailer, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: mail, commit: after}}
faults: []
expect: {lost-effect: {charge: 0}, unseen: 0}
