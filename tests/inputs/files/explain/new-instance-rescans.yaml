scenario: new-instance-rescans
title: New instance rescans
seed: 33990197
cluster:
  brokers: 3
  config: {auto.create.topics.enable: false, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send:
      - {topic: orders, count: 160, every: 50ms, key: all, wait: true}
      - {topic: payments, count: 51, every: 50ms, value: "order {n}"}
    on.restart: resend
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: [orders, payments]
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments}, commit: {when: stored, rescan: true}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    assign: [orders/0]
    process: {takes: 5ms, effect: charge}
faults:
  - {when: {record.processed: {}, nth: 79}, do: {crash: "owner(orders/2, billing)"}, for: 200ms}
  - {at: 2691ms, do: {scale: {client: billing, instances: 3}}}
  - {when: {message.sent: {api: BrokerHeartbeat, kind: request}}, do: {lose: {notice: silence}}}
expect: {}
