scenario: equal-bytes-on-reelected-leader
title: Two leaders write equal bytes at one offset, and the deposed one is elected again
seed: 9454986
cluster:
  brokers: 5
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[4, 5, 1], [5, 1, 2]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[4, 5, 1], [5, 1, 2]]}
clients:
  shop:
    instances: 3
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 27, every: 200ms, key: "customer-{n % 12}"}
    database: {orders: {write: outbox, relay.every: 1s}}
    on.failure: ignore
    on.restart: next
  web:
    profile: librdkafka-2.0
    send: {topic: payments, count: 59, every: 100ms, start: 200ms, key: all}
  app:
    profile: librdkafka-1.8
    producer: {acks: 0}
    send: {topic: payments, count: 2, every: 1000ms, start: 200ms, key: "customer-{n % 12}"}
    on.failure: resend
faults:
  - {at: 941ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 1366ms}}, for: 1466ms}
  - {at: 941ms, do: {elect: {partition: orders/1, leader: broker-1}}}
  - {at: 1143ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 4086ms}
  - {at: 1143ms, do: {elect: {partition: orders/1}}}
  - {at: 3885ms, do: {reassign: {partition: orders/1, replicas: [2, 4, 1]}}}
  - {at: 3886ms, do: {reassign: {partition: orders/1, replicas: [1, 4, 2]}}}
expect: {}
