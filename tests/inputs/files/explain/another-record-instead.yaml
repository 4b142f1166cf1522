scenario: another-record-instead
title: Without the last election, another record is lost
seed: 26724939
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    producer: {acks: 1, max.block.ms: 2000}
    send: {topic: orders, count: 20, every: 200ms, start: 200ms, key: "{n}", size: 100B}
  billing:
    profile: java-3.0
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
faults:
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 7}, do: lose}
  - {at: 618ms, do: {cut: [broker-3, broker-1]}, for: 532ms}
  - {at: 918ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 1257ms}}, for: 1357ms}
  - {at: 918ms, do: {elect: {partition: orders/0, leader: broker-1}}}
  - {at: 1100ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 4186ms}
  - {at: 1100ms, do: {elect: {partition: orders/0}}}
expect: {}
