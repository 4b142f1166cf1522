scenario: retry-after-delayed-metadata
title: Retry after delayed metadata
seed: 43074840
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    mails: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {metadata.max.age.ms: 2000}
    send: {topic: orders, count: 372, every: 10ms, key: "{n}"}
    on.restart: again
faults:
  - {at: 1438ms, do: {cut: [broker-1, broker-2]}, for: 536ms}
  - {at: 1738ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-3, by: 28099ms}}, for: 28199ms}
  - {at: 1738ms, do: {elect: {partition: orders/0, leader: broker-2}}}
  - {at: 1924ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-2}}, for: 30724ms}
  - {at: 1924ms, do: {elect: {partition: orders/0}}}
  - {when: {batch.acknowledged: {}, nth: 5}, do: {pause: shop}, for: 1704ms}
expect: {}
