scenario: late-commit-is-stored-at-once
title: A commit that waited in a closed connection is stored without a response
seed: 3667552
cluster:
  brokers: 2
  config: {log.message.timestamp.type: LogAppendTime, offsets.topic.num.partitions: 1}
  cpu: none
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 4, replicas: [[1], [2], [1], [2]], config: {min.insync.replicas: 1}}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {linger.ms: 50}
    send: {topic: orders, count: 140, every: 100ms}
    on.failure: ignore
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10}
    subscribe: orders
    process: {takes: 5ms, fails: [{record: shop/1, until: 12s}], on.error: park-key}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 20ms, effect: charge, commit: after}
  stats:
    profile: java-3.0
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 1ms, threads: 4}
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {at: 8401ms, do: {crash: broker-2}, for: 16449ms}
  - {at: 8451ms, do: {wipe: broker-2}}
expect: {}
