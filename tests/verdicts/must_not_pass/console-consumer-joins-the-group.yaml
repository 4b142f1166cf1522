# at-least-once violated; lost-effect 3
scenario: console-consumer-joins-the-group
title: Console consumer joins the group
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {partitions: 2}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms, key: "k{n}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
  console: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders]}
faults: []
expect: {guarantee: at-least-once}
