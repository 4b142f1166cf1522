# lost-effect 3, lost-effect 7, at-least-once violated; lost-effect {charge: 3, mail: 7}
scenario: two-services-share-a-group
title: Two services share a group
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {partitions: 2}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms, key: "k{n}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
  mailer: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: mail, commit: after}}
faults: []
expect: {lost-effect: {charge: 0, mail: 0}}
