scenario: isolation-only-prolongs-the-run
title: Isolation only prolongs the run
seed: 21223779
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, replica.selector.class: RackAwareReplicaSelector, transaction.state.log.num.partitions: 1, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  topics:
    orders: {replication.factor: 3}
clients:
  shop:
    producer: {acks: 0}
    send: {topic: orders, count: 25, every: 200ms, start: 5000ms, key: all, wait: true}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, client.rack: c, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 1ms, commit: after}
faults:
  - {when: {message.sent: {api: Metadata, kind: request, from: shop}}, do: {hold: {}}, for: 6723ms}
  - {at: 8741ms, do: {isolate: shop}, for: 9831ms}
  - {every: "3s", to: 14817ms, do: {scale: {client: billing, instances: 0}}}
expect: {}
