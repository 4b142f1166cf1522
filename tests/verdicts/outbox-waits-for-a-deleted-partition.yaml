scenario: outbox-waits-for-a-deleted-partition
title: Outbox waits for a deleted partition
seed: 10439498
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  disk: none
  topics:
    orders: {partitions: 4, replicas: [[1], [1], [1], [1]]}
    payments: {partitions: 3, replicas: [[1], [1], [1]]}
clients:
  shop:
    profile: librdkafka-1.8
    instances: 3
    producer: {acks: 1, retries: 2}
    send: {topic: payments, count: 52, every: 10ms, start: 5000ms, partition: 1, value: "order {n}"}
    database: {payments: {write: outbox, relay.every: 1s}}
  web:
    producer: {compression.type: gzip}
    send:
      - {topic: orders, count: 400, every: 10ms, start: 1000ms, partition: 2}
      - {topic: orders, count: 56, every: 1000ms, start: 1000ms, key: all}
faults:
  - {at: 5171ms, do: {delete-topic: payments}}
  - {at: 5408ms, do: {crash: broker-1}, for: 3198ms}
  - {at: 5458ms, do: {wipe: broker-1}}
  - {when: {batch.acknowledged: {}}, do: {crash: shop-2}, for: 5288ms}
expect: {guarantee: none}
