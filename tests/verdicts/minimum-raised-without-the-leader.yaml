scenario: minimum-raised-without-the-leader
title: The leader commits before it learns of a higher min.insync.replicas
seed: 9338429
cluster:
  brokers: 4
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2,/data/3"}
  topics:
    orders: {replication.factor: 3, replicas: [[4, 1, 2]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    profile: java-3.0
    producer: {acks: 0, max.in.flight.requests.per.connection: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 55, rate: 500/s, key: "customer-{n % 12}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, group.protocol: consumer}
    subscribe: orders
    process: {takes: 20ms, effect: charge, commit: {when: after, upto: highest}}
  mailer:
    profile: librdkafka-1.8
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.records: 10, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: 20ms, commit: before}
faults:
  - {at: 83ms, do: {set-config: {topic: orders, config: {min.insync.replicas: 2}}}}
  - {at: 0ms, do: {lose: {api: Fetch, kind: response}}, for: 2252ms}
  - {at: 42ms, do: {cut: [broker-4, broker-1]}, for: 4331ms}
  - {at: 42ms, do: {cut: [broker-4, broker-2]}, for: 5468ms}
  - {at: 1842ms, do: {isolate: broker-4}, for: 6370ms}
expect: {guarantee: none}
