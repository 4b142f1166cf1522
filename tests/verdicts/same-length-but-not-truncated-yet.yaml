scenario: same-length-but-not-truncated-yet
title: Followers have as many records as their new leader, but other ones
seed: 3253227
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2s, replica.lag.time.max.ms: 1s}
  topics:
    orders:
      replicas: [[1, 2, 3], [2, 3, 1]]
clients:
  shop:
    send: {topic: orders, count: 16, every: 500ms, start: 5s, key: "{n}"}
faults:
  - {at: 7.435s, do: {cut: [broker-2, broker-3]}}
  - {at: 7.435s, do: {cut: [broker-2, broker-1]}}
  - {at: 9.235s, do: {power-loss: {node: broker-2}}, for: 1.686s}
expect: {guarantee: none}
