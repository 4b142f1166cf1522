scenario: power-loss-after-a-shutdown
title: A power loss exposes a misplaced write while the broker is down
seed: 3040179
cluster:
  brokers: 3
  config: {message.max.bytes: 1000B, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  topics:
    orders: {replicas: [[2]], config: {compression.type: gzip}}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 53, every: 10ms, key: "customer-{n % 12}", wait: true}
    on.failure: stop
    on.restart: again
  billing:
    profile: librdkafka-2.0
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {commit: before}
faults:
  - {at: 66ms, do: {disk.misdirect: {node: broker-2, nth: 1}}, for: 6010ms}
  - {at: 6076ms, do: {power-loss: broker-2}, for: 7674ms}
  - {when: {record.sent: {node: shop}, nth: 2}, do: {crash: shop}, for: 687ms}
  - {at: 103ms, do: {shutdown: broker-1}, for: 2073ms}
  - {at: 5218ms, do: {shutdown: broker-2}, for: 2989ms}
  - {at: 12164ms, do: {shutdown: broker-3}, for: 1903ms}
expect: {}
