scenario: read-from-a-corrupted-follower
title: A consumer without CRC checks reads from a corrupted follower
cluster:
  brokers: [{id: broker-3}, {id: broker-4, rack: a}]
  config: {replica.selector.class: RackAwareReplicaSelector}
  topics:
    orders:
      replicas: [[3, 4]]
clients:
  shop:
    send: {topic: orders, count: 2}
  stats:
    profile: librdkafka-2.0
    consumer: {auto.offset.reset: earliest, client.rack: a, group.id: stats}
    subscribe: orders
faults:
  - {at: 2.098s, do: {disk.corrupt: {node: broker-4, partition: orders/0, offset: 1}}}
expect: {guarantee: none}
