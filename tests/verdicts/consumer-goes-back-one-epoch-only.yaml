scenario: consumer-goes-back-one-epoch-only
title: Consumer goes back one epoch only
seed: 10614618
cluster:
  brokers: 2
  config: {message.max.bytes: 1000B, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2]], config: {unclean.leader.election.enable: true}}
clients:
  shop:
    producer: {metadata.max.age.ms: 2000, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 158, every: 100ms}
  web:
    producer: {metadata.max.age.ms: 2000, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: orders, count: 30, every: 1000ms, key: "{n}", size: 2KiB}
      - {topic: orders, count: 8, every: 1ms, start: 200ms, key: "customer-{n % 12}", size: 2KiB}
  billing:
    instances: 3
    consumer: {group.id: billing, max.partition.fetch.bytes: 1KiB}
    subscribe: orders
    process: {takes: 20ms, sink: {sqlite: payments, inbox: check-first}, commit: {when: after, upto: highest}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: 500ms, commit: after}
faults:
  - {at: 4550ms, do: {scale: {client: mailer, instances: 2}}}
  - {at: 5574ms, do: {cut: [broker-1, broker-2]}, for: 557ms}
  - {at: 5874ms, do: {elect: {partition: orders/0, leader: broker-2}}}
  - {at: 6081ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-2}}, for: 2425ms}
  - {at: 6081ms, do: {elect: {partition: orders/0}}}
  - {at: 8685ms, do: {cut: [broker-1, broker-2]}, for: 11288ms}
  - {at: 10485ms, do: {crash: broker-1}, for: 1139ms}
expect: {guarantee: none}
