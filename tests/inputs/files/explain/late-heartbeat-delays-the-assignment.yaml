scenario: late-heartbeat-delays-the-assignment
title: Late heartbeat delays the assignment
seed: 38710615
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}]
  config: {offsets.topic.num.partitions: 3, replica.selector.class: RackAwareReplicaSelector}
  cpu: none
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2]]}
clients:
  shop:
    send: {topic: orders, count: 160, every: 50ms}
  web:
    profile: librdkafka-1.8
    producer: {compression.type: gzip}
    send:
      - {topic: orders, count: 93}
      - {topic: orders, count: 24, rate: 500/s, key: all}
    on.failure: alarm
  app:
    instances: 2
    send: {topic: orders, count: 35, every: 10ms, key: "customer-{n % 12}", size: 2KiB}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, client.rack: a}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
faults:
  - {at: 3172ms, do: {cut: [broker-2, broker-1]}, for: 11046ms}
  - {at: 3824ms, do: {isolate: broker-2}, for: 11421ms}
  - {at: 4432ms, do: {one.of: [{crash: broker-2}, {pause: web}]}}
  - {at: 6309ms, do: {clock.drift: {node: app-2, ppm: 450}}, for: 10040ms}
expect: {}
