scenario: bootstrap-connections-hang
title: Bootstrap connections hang
seed: 36242699
cluster:
  brokers: 3
  config: {auto.leader.rebalance.enable: false, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2", transaction.state.log.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3}
    payments: {replication.factor: 3}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {acks: 1, partitioner.ignore.keys: true}
    send: {topic: orders, count: 329, size: 2KiB}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000, group.protocol: consumer, isolation.level: read_committed}
    subscribe: orders
faults:
  - {when: {offsets.committed: {}}, do: {send: {client: shop, topic: orders, count: 14}}}
  - {when: {group.rebalanced: {}}, do: {crash: "leader(orders/1)"}, for: 9462ms}
  - {at: 0ms, do: {power-loss: {node: "follower(orders/1, 2)", torn: {partition: orders/1, at: 94%}}}, for: 10ms}
expect: {}
