scenario: most-skipped-after-a-crash
title: Most skipped after a crash
seed: 23507488
cluster:
  brokers: 4
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 3, replication.factor: 3}
    payments: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 1]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: payments, count: 120, every: 50ms, start: 5000ms, key: "{n}", wait: true}
  billing:
    consumer: {auto.offset.reset: earliest, metadata.max.age.ms: 2000}
    assign: [payments/0, payments/1]
    process: {takes: "uniform(1ms, 50ms)"}
  mailer:
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.max.wait.ms: 50, auto.commit.interval.ms: 1000}
    subscribe: payments
    process: {takes: 5ms, effect: charge}
  stats:
    profile: librdkafka-2.0
    instances: 2
    consumer: {group.id: stats, partition.assignment.strategy: cooperative-sticky}
    subscribe: [payments, orders]
    process: {effect: charge, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {at: 6890ms, do: {slow: {between: [broker-3, broker-1], latency: 300ms}}, for: 1857ms}
  - {when: {record.processed: {}, nth: 92}, do: {crash: "owner(payments/1, stats)"}, for: 35756ms}
  - {at: 10663ms, do: {reassign: {partition: payments/1, replicas: [3, 4, 1]}}}
  - {when: {reassignment.started: {}}, do: {reassign: {partition: payments/1, cancel: true}}}
expect: {}
