scenario: broker-times-out
title: The broker responds with REQUEST_TIMED_OUT
seed: 28377962
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 2, replication.factor: 3}
    mails: {partitions: 3, replicas: [[1], [2], [3]]}
clients:
  shop:
    producer: {enable.idempotence: false}
    send:
      - {topic: payments, count: 35, every: 200ms, start: 200ms, key: all, partition: 0, size: 2KiB}
      - {topic: mails, count: 26, every: 1ms, size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, auto.commit.interval.ms: 1000}
    subscribe: payments
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: payments
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: {when: stored, rescan: true}}
faults:
  - {when: {message.sent: {api: JoinGroup, kind: request, from: mailer-1}}, do: {delay: 2331ms}}
  - {at: 1053ms, do: {cut: ["leader(payments/0)", "follower(payments/0, 1)"]}, for: 48689ms}
  - {at: 1053ms, do: {cut: ["leader(payments/0)", "follower(payments/0, 2)"]}, for: 49744ms}
  - {at: 46353ms, do: {crash: "leader(payments/0)"}, for: 3776ms}
  - {at: 6743ms, do: {reassign: {partition: payments/0, replicas: [2, 3, 1], throttle: 1MB/s}}}
expect: {}
