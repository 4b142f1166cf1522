scenario: broker-crash-sizes-a-poll
title: Broker crash sizes a poll
seed: 32156355
cluster:
  brokers: 3
  config: {replica.fetch.max.bytes: 200, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {replicas: [[3]]}
    payments: {partitions: 4}
clients:
  shop:
    send: {topic: payments, count: 19, every: 500ms, key: "customer-{n % 12}", partition: 1, size: 100B}
    database: {payments: {write: outbox, relay.every: 20ms, rollback: [shop/6]}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: payments
    process: {commit: before}
faults:
  - {at: 10ms, do: {crash: broker-1}, for: 8958ms}
  - {when: {record.processed: {}, nth: 2}, do: {crash: "owner(payments/1, billing)"}, for: 6283ms}
  - {at: 0ms, do: {delay: {api: Heartbeat, kind: response, to: billing, by: 709ms}}, for: 19000ms}
expect: {}
