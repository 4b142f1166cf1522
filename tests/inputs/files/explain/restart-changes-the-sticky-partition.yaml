scenario: restart-changes-the-sticky-partition
title: Restart changes the sticky partition
seed: 39521469
cluster:
  brokers: 3
  config: {unclean.leader.election.enable: true, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3}
clients:
  shop:
    producer: {acks: 0}
    send: {topic: orders, count: 47, every: 1000ms, value: "order {n}"}
    on.failure: ignore
    on.restart: next
  web:
    producer: {acks: 0, retries: 0}
    send: {topic: orders, count: 49, every: 10ms, start: 5000ms, key: "{n}"}
  app:
    producer: {acks: all}
    send: {topic: orders, count: 23, every: 1ms, start: 200ms, key: "{n}", size: 100B}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {takes: 5ms, threads: {count: 4, by: key}, effect: charge, commit: {when: after, upto: highest}}
faults:
  - {at: 31276ms, do: {power-loss: {node: "leader(orders/0)"}}, for: 689ms}
  - {when: {record.sent: {node: shop}, nth: 3}, do: {crash: shop}, for: 531ms}
  - {when: {partition.acquired: {}}, do: {cpu.slow: {node: billing-1, factor: 43}}, for: 2606ms}
expect: {}
