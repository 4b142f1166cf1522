scenario: last-known-leader-is-moved-away
title: A move to a wiped broker leaves no replica that can be elected
seed: 9568113
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 2, replicas: [[3], [1]]}
clients:
  shop:
    profile: java-3.0
    send: {topic: orders, count: 79, every: 100ms, start: 200ms, key: "customer-{n % 12}", size: 2KiB}
    on.restart: next
  web:
    producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send:
      - {topic: orders, count: 315, every: 1ms}
      - {topic: orders, count: 8, rate: 500/s, start: 5000ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {threads: {count: 2, by: partition}, commit: {when: after, upto: highest}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    assign: [orders/0, orders/1]
    process: {takes: 20ms, commit: {when: after, every: 5}}
  stats:
    profile: librdkafka-2.0
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: orders
    process: {threads: {count: 2, by: partition}, effect: charge, commit: before}
faults:
  - {at: 2734ms, do: {isolate: broker-1}, for: ever}
  - {at: 3322ms, do: {heal: all}}
  - {after: {record.polled: {}, by: 5000ms}, do: {crash: stats}, until: {broker.fenced: {}}}
  - {at: 4678ms, do: {crash: broker-2}, for: 110ms}
  - {at: 4728ms, do: {wipe: broker-2}}
  - {at: 5633ms, do: {reassign: {partition: orders/0, replicas: [2]}}}
expect: {guarantee: none}
