scenario: metadata-before-the-id
title: Metadata before the id
seed: 37547573
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
    payments: {partitions: 3, replication.factor: 3}
    mails: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    send: {topic: payments, count: 36, every: 1ms, value: "order {n}"}
    on.failure: resend
  web:
    producer: {acks: 1}
    send: {topic: mails, count: 39, every: 50ms, value: "order {n}"}
faults:
  - {when: {message.sent: {api: Fetch, kind: response}}, do: {delay: 45734ms}}
  - {when: {message.delivered: {api: Metadata, kind: response, to: shop}}, do: {lose: {notice: silence}}}
  - {at: 8ms, do: {power-loss: {node: broker-2}}, for: 200ms}
expect: {}
