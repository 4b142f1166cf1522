scenario: parked-at-a-reused-offset
title: A parked record takes effect after another record has taken its offset
seed: 1004194
cluster:
  brokers: 1
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 4}
    payments: {partitions: 2}
    mails: {partitions: 4}
clients:
  shop:
    instances: 3
    producer: {linger.ms: 0}
    send: {topic: orders, count: 160, every: 50ms, partition: 0, size: 2KiB}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [mails, orders]
    process: {takes: 20ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, fails: [{record: shop-1/3, until: 18s}], on.error: park-key, commit: with-output}
faults:
  - {at: 1180ms, do: {shutdown: broker-1}}
  - {at: 15020ms, do: {wipe: broker-1}}
  - {at: 15030ms, do: {start: broker-1}}
expect: {guarantee: none}
