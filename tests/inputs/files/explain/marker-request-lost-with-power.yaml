scenario: marker-request-lost-with-power
title: Marker request lost with power
seed: 27684937
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1, replica.selector.class: RackAwareReplicaSelector, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {flush.messages: 1}}
clients:
  shop:
    producer: {max.in.flight.requests.per.connection: 1, transactional.id: shop-tx, transaction.timeout.ms: 6000}
    send: {topic: orders, count: 112, every: 50ms, key: "{n}", transaction: {records: 5}}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, client.rack: c, isolation.level: read_committed}
    subscribe: orders
    process: {effect: charge, commit: after}
faults:
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: request}}, do: {delay: 2s}}
  - {at: 3820ms, do: {create-topic: {topic: new-1, partitions: 1}}}
  - {when: {marker.appended: {role: leader}}, do: {power-loss: broker-1}, for: 10ms}
expect: {}
