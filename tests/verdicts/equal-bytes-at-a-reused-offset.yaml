scenario: equal-bytes-at-a-reused-offset
title: After a wipe, another record with equal bytes takes the same offset
seed: 1003293
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0}
  topics:
    orders: {partitions: 4, replicas: [[1], [1], [1], [1]]}
    payments: {partitions: 4}
    mails: {partitions: 2, replicas: [[1], [1]]}
clients:
  shop:
    profile: librdkafka-2.0
    instances: 3
    producer: {compression.type: lz4}
    send: {topic: orders, count: 38, every: 10ms, key: "{n}", wait: true}
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest, max.poll.interval.ms: 5000}
    subscribe: payments
    process: {takes: 500ms, sink: {sqlite: payments, inbox: insert-first}, commit: stored}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.records: 1}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: {when: after, upto: highest}}
  stats:
    consumer: {group.id: stats, group.protocol: consumer}
    subscribe: orders
    process: {takes: 20ms, effect: charge, sink: {sqlite: payments-2, inbox: insert-first}, commit: {when: after, async: true}}
faults:
  - {when: {message.sent: {api: Produce, kind: request}, nth: 2}, do: {answer: REQUEST_TIMED_OUT}}
  - {at: 103ms, do: {crash: broker-1}, for: 47687ms}
  - {at: 153ms, do: {wipe: broker-1}}
expect: {guarantee: none}
