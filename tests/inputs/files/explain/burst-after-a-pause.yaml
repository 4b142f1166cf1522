scenario: burst-after-a-pause
title: Burst after a pause
seed: 22924065
cluster:
  brokers: 5
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 4, replication.factor: 3, config: {max.message.bytes: 1000B}}
    payments: {replication.factor: 3, replicas: [[4, 5, 1]]}
clients:
  shop:
    producer: {linger.ms: 0, batch.size: 50B, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 160, every: 20ms, start: 1000ms, key: "customer-{n % 12}"}
    on.restart: resend
  web:
    producer: {acks: all, compression.type: snappy, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 53, every: 50ms, key: all, size: 100B, wait: true}
    on.failure: ignore
faults:
  - {at: 2083ms, do: {delay: {api: Produce, kind: request, from: shop, by: 1292ms}}, for: 10289ms}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}}, do: lose}
  - {when: {message.delivered: {api: InitProducerId, kind: response, to: shop}}, do: {one.of: [{crash: controller-1}, {pause: shop}]}}
expect: {}
