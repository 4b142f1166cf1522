# eos-loop 1, at-least-once violated; eos-loop {out: 1}; lost-effect 1
scenario: scope-is-the-output-topic
title: Scope is the output topic
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}, out: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms}}
  stream: {consumer: {group.id: stream, auto.offset.reset: earliest}, subscribe: [orders], process: {emit: out, commit: in-transaction, fails: [{record: shop/3}], on.error: skip}, producer: {transactional.id: tx}}
faults: []
expect: {eos-loop: {out: 0}}
