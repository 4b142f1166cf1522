scenario: fault-only-delays-the-retry
title: Fault only delays the retry
seed: 24015079
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {compression.type: zstd, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2, replica.selector.class: RackAwareReplicaSelector, log.dirs: "/data/1,/data/2", transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send:
      - {topic: orders, count: 15, every: 50ms, partition: 1, size: 2KiB, wait: true}
      - {topic: orders, count: 13, value: "order {n}"}
    on.failure: resend
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, client.rack: c, isolation.level: read_committed}
    subscribe: orders
faults:
  - {at: 341ms, do: {crash: broker-1}, for: 1104ms}
  - {at: 2995ms, do: {crash: broker-2}, for: 516ms}
  - {at: 6508ms, do: {crash: broker-3}, for: 1135ms}
  - {at: 618ms, do: {pause: "leader(orders/1)"}, for: 9936ms}
  - {at: 258ms, do: {cut: [broker-2, broker-3]}, for: 656ms}
  - {at: 558ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-1, by: 1394ms}}, for: 1494ms}
  - {at: 558ms, do: {elect: {partition: orders/1, leader: broker-3}}}
  - {at: 864ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 2123ms}
  - {at: 864ms, do: {elect: {partition: orders/1}}}
expect: {}
