# lost-effect 1, at-least-once violated; lost-effect {charge: 1, orders: 1}
scenario: group-has-the-name-of-the-topic
title: Group has the name of the topic
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after, fails: [{record: shop/3}], on.error: skip}}
  mailer: {consumer: {group.id: orders, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: mail, commit: after}}
faults: []
expect: {lost-effect: {orders: 0}}
