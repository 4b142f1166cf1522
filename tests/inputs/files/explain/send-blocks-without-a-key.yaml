scenario: send-blocks-without-a-key
title: Send blocks without a key
duration: 60s
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {producer: {}, send: {topic: orders, count: 10, every: 2s}}
faults:
  - {at: 3s, do: {crash: broker-1}, for: 20s}
expect: {}
