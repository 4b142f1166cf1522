# seeds 1..5
scenario: comes-back-after-a-cut
title: What a log had cut off comes back with the power, for the cut was not synced
cluster:
  brokers: 2
  config: {log.flush.scheduler.interval.ms: 500, log.initial.task.delay.ms: 0}
  topics:
    mails: {replicas: [[1, 2]]}
clients:
  shop:
    producer: {acks: 0}
    send: {topic: mails, count: 41, rate: 500/s, start: 5s}
    on.failure: ignore
faults:
  - {when: {record.appended: {}, nth: 1}, do: {partition: [[broker-1], [controller-1, broker-2]]}, for: 10s}
  - {at: 17s, do: {power-loss: broker-1}, for: 2s}
expect: {guarantee: none}
