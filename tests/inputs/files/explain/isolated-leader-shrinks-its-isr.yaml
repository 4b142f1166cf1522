scenario: isolated-leader-shrinks-its-isr
title: An isolated leader logs its own ISR
seed: 20353385
cluster:
  brokers: 5
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 2}
    mails: {replication.factor: 3}
clients:
  shop:
    producer: {buffer.memory: 32KiB}
    send:
      - {topic: mails, count: 53, every: 100ms, key: "{n}", value: "order {n}"}
      - {topic: payments, count: 113, every: 10ms, value: "order {n}"}
    database: {payments: {write: outbox}}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: mails
faults:
  - {at: 2044ms, do: {cut: ["leader(mails/0)", "follower(mails/0, 1)"]}, for: 3718ms}
  - {at: 2044ms, do: {cut: ["leader(mails/0)", "follower(mails/0, 2)"]}, for: 4542ms}
  - {at: 2198ms, do: {isolate: "leader(mails/0)"}, for: 45738ms}
  - {when: {message.sent: {api: OffsetFetch, kind: response}}, do: {lose: {notice: silence}}}
  - {at: 2365ms, do: {reassign: {partition: mails/0, replicas: [3, 5, 2], throttle: 1MB/s}}}
expect: {}
