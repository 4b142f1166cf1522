scenario: response-sent-before-a-crash
title: Response sent before a crash
seed: 30383040
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 68, every: 200ms, key: all, partition: 0}
    database: {orders: {write: outbox, relay.every: 1s}}
    on.failure: resend
    on.restart: next
  billing:
    consumer: {group.id: billing, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 100ms, effect: charge, commit: {when: after, upto: highest}}
faults:
  - {when: {hw.advanced: {}, nth: 11}, do: {crash: broker-1}, for: 1798ms}
  - {after: {producer.identified: {}, by: 1000ms}, do: {isolate: billing}, for: 27779ms}
  - {when: {message.sent: {api: Produce, kind: request}, nth: 2}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {at: 13358ms, do: {reassign: {partition: orders/0, replicas: [1, 3, 2]}}}
expect: {}
