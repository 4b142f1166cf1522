scenario: abandoned-request-written-late
title: No retries; a timed-out request arrives late
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0, enable.idempotence: false, retries: 0, max.in.flight.requests.per.connection: 1, request.timeout.ms: 1s}, send: {topic: orders, count: 20, every: 100ms, start: 1s, key: "k{n % 3}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults:
  - {when: {message.sent: {api: Produce, kind: request, from: shop}, nth: 3}, do: {delay: {by: 5s}}}
expect: {}
