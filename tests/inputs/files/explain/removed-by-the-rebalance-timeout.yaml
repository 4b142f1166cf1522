scenario: removed-by-the-rebalance-timeout
title: Removed by the rebalance timeout
seed: 22072660
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1, replica.selector.class: RackAwareReplicaSelector}
  disk: hdd
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]], config: {unclean.leader.election.enable: true}}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 160, every: 50ms, start: 1000ms, key: "customer-{n % 12}", size: 100B}
  billing:
    consumer: {auto.offset.reset: earliest, client.rack: b}
    assign: [orders/0]
    process: {takes: 500ms}
  mailer:
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest, client.rack: c}
    subscribe: orders
    process: {commit: {when: after, every: record}}
  stats:
    profile: librdkafka-1.8
    consumer: {group.id: stats, auto.offset.reset: earliest, max.poll.interval.ms: 5000, client.rack: b}
    subscribe: orders
faults:
  - {when: {partition.acquired: {}}, do: {crash: stats}, for: 1886ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 28}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {at: 10ms, do: {power-loss: {node: "leader(orders/1)"}}, for: 10397ms}
expect: {}
