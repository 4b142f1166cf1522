# not-as-expected
scenario: group-notices-lost-offsets-late
title: The run lasts until the group's next heartbeat shows that its offsets are gone
seed: 5
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.replication.factor: 1}
  topics:
    orders: {replication.factor: 3}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 20, every: 10ms}
  billing:
    consumer: {auto.offset.reset: earliest, group.id: billing}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
faults:
  - {when: {record.processed: {node: billing, partition: orders/0}, nth: 2}, do: {power-loss: {node: broker-2, keep: none}}, for: 12s}
expect:
  dup-effect: 0
