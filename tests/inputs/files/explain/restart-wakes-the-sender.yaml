scenario: restart-wakes-the-sender
title: Restart wakes the sender
seed: 38001425
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {replication.factor: 3, replicas: [[2, 3, 1]]}
clients:
  shop:
    send: {topic: orders, count: 160, every: 20ms, key: "{n}"}
    on.failure: alarm
    on.restart: next
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [payments/0]
  mailer:
    consumer: {auto.offset.reset: latest}
    assign: [payments/0]
    process: {takes: 1ms, threads: 4, effect: charge}
faults:
  - {when: {message.sent: {api: Produce, kind: request, from: shop}, nth: 6}, do: {lose: {notice: silence}}}
  - {at: 1785ms, do: {power-loss: {node: any(broker)}}, for: 10796ms}
  - {when: {message.sent: {api: Produce, kind: request, from: shop}}, do: {lose: {notice: silence}}}
expect: {}
