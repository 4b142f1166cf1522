# Kafka 4.1.2: the restarted follower fetched before it could register, so every send succeeded.
scenario: follower-back-within-session
title: A follower that restarts within its session fetches before it is registered again
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replicas: [[1, 2, 3]]}}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, request.timeout.ms: 4s, delivery.timeout.ms: 4s}
    send: {topic: orders, count: 3, start: 1s, every: 2s}
faults:
  - {at: 2s, do: {crash: broker-2}, for: 1500ms}
expect: {acked: 3}
