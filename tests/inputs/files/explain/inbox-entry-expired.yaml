scenario: inbox-entry-expired
title: Inbox entry expired
seed: 26199287
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3}
clients:
  shop:
    instances: 2
    producer: {max.block.ms: 2000}
    send: {topic: orders, count: 103, every: 50ms, key: "customer-{n % 12}"}
  billing:
    profile: java-3.0
    assign: [orders/0]
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
  mailer:
    profile: librdkafka-1.8
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 20ms, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: {when: after, async: true}}
faults:
  - {at: 2922ms, do: {crash: any(broker)}, for: 8087ms}
  - {when: {record.processed: {}, nth: 7}, do: {crash: "owner(orders/0, mailer)"}, for: 10ms}
expect: {}
