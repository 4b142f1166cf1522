scenario: drift-prolongs-the-run
title: Drift prolongs the run
seed: 36850527
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  disk: memory
  topics:
    orders: {partitions: 4}
    payments: {partitions: 2, replicas: [[1], [1]], config: {max.message.bytes: 1000B}}
    mails: {partitions: 3}
clients:
  shop:
    producer: {acks: all, compression.type: snappy, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 160, every: 50ms, start: 1000ms, key: "{n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false}
    subscribe: payments
    process: {takes: 500ms, sink: {sqlite: payments}, commit: {when: after, upto: highest}}
faults:
  - {at: 10ms, do: {crash: shop}, until: {leader.elected: {}}}
  - {at: 7531ms, do: {crash: "leader(payments/0)"}, for: 3248ms}
  - {when: {message.sent: {api: ListOffsets, kind: response}}, do: {clock.drift: {node: broker-1, ppm: 95}}, for: 9266ms}
expect: {}
