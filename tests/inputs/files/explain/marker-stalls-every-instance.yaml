scenario: marker-stalls-every-instance
title: Marker stalls every instance
seed: 31250085
cluster:
  brokers: 1
  controllers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  topics:
    orders: {partitions: 4}
clients:
  shop:
    profile: java-3.0
    instances: 3
    producer: {partitioner.ignore.keys: true, transactional.id: shop-tx, transaction.timeout.ms: 4000, request.timeout.ms: 1500}
    send: {topic: orders, count: 68, every: 200ms, partition: 1, wait: true, transaction: {records: 1}}
  billing:
    profile: librdkafka-1.8
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1, isolation.level: read_committed}
    assign: [orders/0, orders/1, orders/2, orders/3]
    process: {takes: 20ms}
faults:
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {delay: 31s}}
  - {at: 0ms, do: {lose: {api: ListOffsets, kind: response}}, for: 210ms}
  - {at: 11931ms, do: {crash: "leader(orders/1)"}, for: 200ms}
  - {at: 4912ms, do: {shutdown: [controller(), standby(1)]}, for: 4008ms}
expect: {}
