scenario: unused-topic-deleted
title: Unused topic deleted
seed: 38722944
cluster:
  brokers: 3
  config: {log.message.timestamp.type: LogAppendTime, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {replication.factor: 2}
    payments: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]], config: {compression.type: uncompressed}}
    mails: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]], config: {unclean.leader.election.enable: true}}
clients:
  shop:
    producer: {retries: 0}
    send: {topic: mails, count: 160, every: 20ms, partition: 0}
    on.failure: ignore
faults:
  - {at: 843ms, do: {disk.error: {node: broker-1, nth: 3, operation: write}}, for: 15071ms}
  - {at: 484ms, do: {delete-topic: orders}}
  - {at: 1394ms, do: {isolate: controller-1}, for: ever}
  - {at: 15485ms, do: {heal: all}}
expect: {}
