scenario: late-response-for-a-crashed-producer
title: A request from before a crash completes while the new process has requests in flight
cluster:
  brokers: 3
  topics:
    orders:
      replicas: [[2, 3, 1], [1, 2, 3]]
clients:
  shop:
    send: {topic: orders, count: 30, every: 50ms, start: 5s, key: "{n}"}
  web:
    send: {topic: orders, count: 9, every: 100ms}
faults:
  - {when: {batch.acknowledged: {}}, do: {one-way: {from: broker-2, to: broker-1}}, for: 9.156s}
  - {when: {record.sent: {}, nth: 11}, do: {crash: shop}, for: 1.385s}
expect: {guarantee: none}
