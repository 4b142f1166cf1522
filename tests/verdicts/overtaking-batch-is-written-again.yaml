scenario: overtaking-batch-is-written-again
title: A batch that overtook the first on another leader is written again
seed: 4858
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: nvme
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 4, 1], [4, 1, 2], [1, 2, 3], [2, 3, 4]]}
clients:
  shop:
    producer: {compression.type: zstd}
    send: {topic: orders, count: 13, every: 500ms, start: 200ms, key: "customer-{n % 12}"}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, max.poll.interval.ms: 5000, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 5ms}
  mailer:
    profile: librdkafka-2.0
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2, orders/3]
    process: {sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {at: 3236ms, do: {power-loss: "coordinator(group billing)"}, for: 3583ms}
  - {at: 2432ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-4, by: 46137ms}}, for: 46237ms}
  - {at: 2432ms, do: {elect: {partition: orders/3, leader: broker-3}}}
  - {at: 2825ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 48098ms}
  - {at: 2825ms, do: {elect: {partition: orders/3}}}
  - {when: {message.sent: {api: OffsetCommit, kind: request}}, do: {answer: NOT_COORDINATOR}}
expect: {}
