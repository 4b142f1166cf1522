scenario: commit-without-a-broker
title: Commit without a broker
seed: 31138778
cluster:
  brokers: 3
  config: {log.index.interval.bytes: 100, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]], config: {compression.type: uncompressed}}
clients:
  shop:
    producer: {acks: 0, compression.type: gzip}
    send:
      - {topic: orders, count: 35, every: 1ms, key: "customer-{n % 12}", size: 2KiB}
      - {topic: orders, count: 68, every: 10ms, start: 1000ms, size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: 500ms, sink: {sqlite: payments, inbox: insert-first}, commit: {when: after, every: 5}}
faults:
  - {at: 16ms, do: {shutdown: broker-1}, for: 603ms}
  - {at: 2132ms, do: {shutdown: broker-2}, for: 1599ms}
  - {at: 5003ms, do: {shutdown: broker-3}, for: 741ms}
  - {when: {message.delivered: {api: JoinGroup, kind: response, to: billing}}, do: lose}
  - {at: 1ms, do: {isolate: "follower(orders/0)"}, for: ever}
  - {at: 1374ms, do: {heal: all}}
expect: {}
