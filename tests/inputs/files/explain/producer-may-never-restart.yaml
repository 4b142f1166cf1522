scenario: producer-may-never-restart
title: Producer may never restart
seed: 48754867
cluster:
  brokers: 1
  config: {log.flush.scheduler.interval.ms: 500, log.initial.task.delay.ms: 0, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
clients:
  shop:
    producer: {partitioner.ignore.keys: true}
    send: {topic: orders, count: 151, every: 100ms, key: all, partition: 2, value: "order {n}"}
    on.failure: ignore
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", commit: before}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: {when: after, every: 5}}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, fetch.max.wait.ms: 50, group.protocol: consumer}
    subscribe: orders
    process: {takes: 1ms, commit: never}
faults:
  - {when: {record.sent: {node: shop}, nth: 4}, do: {crash: shop}, for: 948ms}
  - {at: 8421ms, do: {shutdown: broker-1}, for: ever}
  - {at: 13431ms, do: {start: broker-1}}
expect: {}
