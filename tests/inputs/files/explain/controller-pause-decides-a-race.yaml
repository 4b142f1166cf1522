scenario: controller-pause-decides-a-race
title: Controller pause decides a race
seed: 34898454
cluster:
  brokers: 2
  controllers: 4
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {replication.factor: 2, replicas: [[2, 1]]}
    payments: {partitions: 3, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2]]}
    mails: {partitions: 3, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1]]}
clients:
  shop:
    send:
      - {topic: orders, count: 392, every: 10ms, size: 100B}
      - {topic: orders, count: 36, every: 50ms, start: 200ms, partition: 0, size: 100B}
  billing:
    consumer: {auto.offset.reset: earliest, max.poll.records: 1}
    assign: [mails/0]
    process: {takes: 100ms}
  mailer:
    instances: 4
    consumer: {group.id: mailer, fetch.min.bytes: 1KiB, group.protocol: consumer}
    subscribe: orders
    process: {takes: 20ms, effect: charge, commit: after}
faults:
  - {when: {group.rebalanced: {}}, do: {crash: broker-2}, for: 10ms}
  - {at: 1067ms, do: {scale: {client: billing, instances: 0}}}
  - {when: {isr.shrunk: {}}, do: {cpu.slow: {node: broker-1, factor: 16}}, for: 2964ms}
  - {at: 2103ms, do: {pause: controller()}, for: 6608ms}
expect: {}
