# Kafka 4.1.2: of four requests that a cut had held, the broker wrote two after the client had closed.
scenario: requests-after-close
title: A broker continues to read requests that a closed connection has left in its socket
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replicas: [[1, 2]]}}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false, linger.ms: 0, request.timeout.ms: 3s, retries: 0}
    send: {topic: orders, count: 5, start: 1s, every: 500ms}
faults:
  - {at: 1200ms, do: {cut: [shop, brokers]}, for: 8s}
expect: {acked: 1, failed: 2}
