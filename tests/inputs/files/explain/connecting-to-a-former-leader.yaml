scenario: connecting-to-a-former-leader
title: Connecting to a former leader
seed: 32792435
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  network: {latency: "2ms"}
  topics:
    orders: {replication.factor: 3, config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
    payments: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {retries: 2, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 27, every: 200ms, start: 200ms, key: "customer-{n % 12}", wait: true}
    on.failure: alarm
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.max.wait.ms: 50, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: payments
    process: {takes: 1ms, effect: charge, commit: {when: after, every: record}}
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 2}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {when: {record.appended: {}, nth: 2}, do: {isolate: billing-4}, for: 8894ms}
  - {at: 834ms, do: {cut: [broker-1, broker-2]}, for: 5493ms}
  - {at: 834ms, do: {cut: [broker-1, broker-3]}, for: 4791ms}
  - {at: 2634ms, do: {isolate: broker-1}, for: 40714ms}
expect: {}
