scenario: crash-after-a-dropped-response
title: Crash after a dropped response
seed: 21060333
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {replication.factor: 3}
clients:
  shop:
    producer: {compression.type: lz4}
    send: {topic: orders, count: 160, every: 20ms, start: 5000ms, key: "customer-{n % 12}", size: 2KiB}
  billing:
    consumer: {auto.offset.reset: latest, max.poll.records: 1}
    assign: [orders/0]
    process: {takes: 100ms, effect: charge}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    assign: [orders/0]
faults:
  - {at: 6142ms, do: {create-topic: {topic: new-1, partitions: 1}}}
  - {at: 6565ms, do: {crash: broker-1}, for: 2191ms}
  - {at: 9859ms, do: {crash: broker-2}, for: 2323ms}
  - {at: 14632ms, do: {crash: broker-3}, for: 2859ms}
  - {when: {message.sent: {api: ListOffsets, kind: response}}, do: {lose: {notice: silence}}}
expect: {}
