scenario: fewer-resends
title: More replicas make resending unnecessary
seed: 24904068
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.roll.jitter.ms: 900, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  disk: none
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]], config: {min.insync.replicas: 1}}
    payments: {replicas: [[1]]}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send: {topic: payments, count: 15, every: 200ms, start: 1000ms, key: "{n}", partition: 0, value: "order {n}"}
    on.failure: resend
  billing:
    consumer: {auto.offset.reset: earliest, check.crcs: false}
    assign: [payments/0]
    process: {takes: 5ms, effect: charge}
faults:
  - {at: 1495ms, do: {shutdown: broker-1}, for: 1746ms}
  - {at: 6174ms, do: {shutdown: broker-2}, for: 1963ms}
  - {at: 10535ms, do: {shutdown: broker-3}, for: 2023ms}
  - {at: 1959ms, do: {power-loss: {node: broker-1, keep: none}}, for: 10933ms}
  - {at: 1729ms, do: {reassign: {partition: payments/0, replicas: [2], throttle: 20KB/s}}}
expect: {}
