scenario: audit-asks-former-coordinator
title: The final audit asks a former coordinator for committed offsets
seed: 9455645
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3}
clients:
  shop:
    producer: {acks: 1, retry.backoff.ms: 10}
    send:
      - {topic: orders, count: 160, every: 20ms, partition: 0, size: 2KiB}
      - {topic: orders, count: 396, every: 10ms, start: 5000ms, size: 2KiB}
  billing:
    profile: librdkafka-1.8
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk}
    subscribe: orders
    process: {takes: 20ms, threads: {count: 2, by: partition}, effect: charge, commit: never}
  mailer:
    consumer: {group.id: mailer, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {takes: 100ms, threads: {count: 4, by: key}, commit: {when: before, every: record}}
  stats:
    instances: 3
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 100ms, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: never}
faults:
  - {at: 100ms, do: {slow: {between: [broker-2, controller-1], latency: 2s}}, for: ever}
expect: {guarantee: none}
