scenario: renumbered-after-the-new-epoch-started
title: A written batch is renumbered after its new epoch has started
seed: 1927
cluster:
  brokers: 3
  config: {controlled.shutdown.enable: false, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {replication.factor: 3, replicas: [[2, 3, 1]]}
    mails: {replication.factor: 3}
clients:
  shop:
    producer: {linger.ms: 0, batch.size: 50B}
    send: {topic: mails, count: 5, every: 1ms, key: "{n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [payments/0]
    process: {takes: 100ms, effect: charge, commit: {when: after, every: record}}
faults:
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}}, do: lose}
  - {at: 2531ms, do: {disk.full: {node: broker-2}}, for: 1023ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {guarantee: none}
