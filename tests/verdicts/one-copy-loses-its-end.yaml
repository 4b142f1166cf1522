scenario: one-copy-loses-its-end
title: A reader goes back with a log that lost its end, and commits less than before
cluster: {brokers: 1, topics: {orders: {replication.factor: 1}}}
clients:
  shop: {producer: {acks: 1, enable.idempotence: false}, send: {topic: orders, count: 300, every: 5ms}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 2ms, commit: {when: after, every: record}}
faults:
  - {at: 1s, do: {power-loss: {node: broker-1, keep: none}}, for: 10s}
expect: {guarantee: none}
