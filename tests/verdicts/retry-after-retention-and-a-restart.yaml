scenario: retry-after-retention-and-a-restart
title: A batch is retried after retention deleted it and its leader restarted
cluster:
  brokers: 2
  config: {broker.session.timeout.ms: 3s, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500ms, log.retention.ms: 3s}
  network: {latency: 40ms}
  topics:
    orders:
      replicas: [[1, 2]]
    payments: {partitions: 2, replication.factor: 2}
clients:
  web:
    send: {topic: orders, count: 36, start: 200ms, size: 2KiB}
faults:
  - {after: {record.appended: {}, by: 5s}, do: {shutdown: broker-2}, for: 46.928s}
  - {at: 2.425s, do: {isolate: broker-1}, for: 45.549s}
  - {at: 1.119s, do: {slow: {between: [follower(payments/1), leader(payments/1)], latency: 2s}}, for: 10.977s}
expect: {}
