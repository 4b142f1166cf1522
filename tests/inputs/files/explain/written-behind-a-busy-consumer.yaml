scenario: written-behind-a-busy-consumer
title: Written behind a busy consumer
seed: 38401270
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0}
  disk: hdd
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    payments: {partitions: 3}
    mails: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send:
      - {topic: payments, count: 160, every: 20ms, start: 5000ms, key: "{n}"}
      - {topic: mails, count: 53, every: 50ms, start: 200ms}
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest, auto.commit.interval.ms: 1000}
    subscribe: payments
    process: {takes: 100ms, effect: charge}
faults:
  - {at: 7174ms, do: {delete-topic: payments}}
  - {at: 7524ms, do: {delete-records: {partition: payments/2, before: 7}}}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 20}, do: lose}
expect: {}
