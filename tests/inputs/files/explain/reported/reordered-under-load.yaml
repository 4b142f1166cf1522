scenario: reordered-under-load
title: Records are reordered while the brokers struggle
source: "confluentinc/librdkafka #2004"
cluster:
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1s}
  network: {latency: 20ms}
  topics: {data: {replicas: [[1, 2]]}}
clients:
  app:
    profile: librdkafka-1.8
    send: {topic: data, count: 1200, every: 10ms, key: one}
faults:
  - {every: 3s, to: 10s, do: {pause: broker-2}, for: 2900ms}
expect: {order-log: 0}
