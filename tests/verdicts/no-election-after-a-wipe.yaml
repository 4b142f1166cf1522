scenario: no-election-after-a-wipe
title: Without the periodic election, a wiped only replica never leads again
cluster:
  brokers: 3
  config: {auto.leader.rebalance.enable: false}
  topics: {orders: {replicas: [[1]]}}
clients:
  shop: {send: {topic: orders, count: 3}}
faults:
  - {at: 2s, do: {crash: broker-1}, for: 20s}
  - {at: 3s, do: {wipe: broker-1}}
duration: 30s
expect: {guarantee: none}
