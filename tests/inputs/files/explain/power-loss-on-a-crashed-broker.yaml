scenario: power-loss-on-a-crashed-broker
title: Power loss on a crashed broker
seed: 34069192
cluster:
  brokers: 5
  controllers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  disk: hdd
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 5], [4, 5, 1], [5, 1, 2]], config: {compression.type: uncompressed}}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send: {topic: orders, count: 160, every: 20ms, partition: 2, size: 2KiB}
    on.restart: again
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    assign: [orders/0, orders/1, orders/2, orders/3]
    process: {takes: 5ms, threads: {count: 4, by: key}, effect: charge, fails: [{record: shop/2, until: 7s}], on.error: retry}
faults:
  - {at: 1705ms, do: {power-loss: {node: any(broker)}}, until: {batch.retried: {}}}
  - {at: 452ms, do: {crash: "leader(orders/2)"}, for: 7194ms}
  - {when: {message.sent: {api: OffsetCommit, kind: request}}, do: {answer: COORDINATOR_LOAD_IN_PROGRESS}}
  - {at: 1336ms, do: {cut: [controller(), standby(1)]}, for: 18613ms}
  - {at: 1336ms, do: {cut: [controller(), standby(2)]}, for: 18613ms}
  - {at: 1346ms, do: {create-topic: {topic: in-flight}}}
expect: {}
