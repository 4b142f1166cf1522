scenario: reelected-before-truncating
title: Reelected before truncating
seed: 36010255
cluster:
  brokers: 3
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  cpu: none
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]], config: {unclean.leader.election.enable: true}}
    payments: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    profile: java-3.0
    send: {topic: orders, count: 108, every: 100ms, start: 5000ms, partition: 1, value: "order {n}"}
  billing:
    instances: 2
    consumer: {group.id: billing}
    subscribe: orders
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {commit: before}
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 31}, do: lose}
  - {at: 7213ms, do: {cut: [broker-2, broker-3]}, for: 578ms}
  - {at: 7513ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-1, by: 1858ms}}, for: 1958ms}
  - {at: 7513ms, do: {elect: {partition: orders/1, leader: broker-3}}}
  - {at: 7741ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 4602ms}
  - {at: 7741ms, do: {elect: {partition: orders/1}}}
expect: {}
