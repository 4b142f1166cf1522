scenario: two-cuts-isolate-the-coordinator
title: Two cuts isolate the coordinator
seed: 33867747
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  disk: hdd
  topics:
    orders: {partitions: 4, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, max.block.ms: 2000}
    send: {topic: orders, count: 58, every: 100ms, key: "customer-{n % 12}"}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000}
    subscribe: orders
    process: {takes: 1ms, commit: {when: after, every: record}}
faults:
  - {when: {message.sent: {api: ListOffsets, kind: request}}, do: {hold: {}}, for: 8919ms}
  - {when: {partition.acquired: {}}, do: {crash: any(broker)}, for: 1218ms}
  - {at: 978ms, do: {cut: [controller(), standby(1)]}, for: 11368ms}
  - {at: 978ms, do: {cut: [controller(), standby(2)]}, for: 11368ms}
  - {at: 988ms, do: {create-topic: {topic: in-flight}}}
expect: {}
