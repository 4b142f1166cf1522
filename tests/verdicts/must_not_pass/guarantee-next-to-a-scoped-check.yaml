# at-least-once violated; lost-effect {charge: 1, mail: 0}
scenario: guarantee-next-to-a-scoped-check
title: Guarantee next to a scoped check
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after, fails: [{record: shop/3}], on.error: skip}}
  mailer: {consumer: {group.id: mailer, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: mail, commit: after}}
faults: []
expect: {guarantee: at-least-once, lost-effect: {mail: 0}}
