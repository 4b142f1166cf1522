scenario: loss-changes-its-reason
title: Without one fault, the same records are lost for another reason
seed: 21854560
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replicas: [[1], [1], [1], [1]]}
    payments: {replicas: [[1]]}
    mails: {partitions: 4, replicas: [[1], [1], [1], [1]]}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: mails, count: 73, every: 200ms, key: "customer-{n % 12}", size: 2KiB}
    database: {mails: {write: queue-first, rollback: [shop/3]}}
  web:
    instances: 3
    producer: {buffer.memory: 32KiB}
    send: {topic: mails, count: 15, every: 50ms}
    on.failure: resend
  app:
    profile: librdkafka-1.8
    producer: {buffer.memory: 32KiB}
    send: {topic: payments, count: 52, start: 200ms, partition: 0}
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 8}, do: {power-loss: {node: broker-1}}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 4}, do: {lose: {notice: silence}}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 2}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
