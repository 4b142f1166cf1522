scenario: restart-on-a-stalled-disk
title: Restart on a stalled disk
seed: 39631819
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 4, replicas: [[2], [3], [1], [2]]}
clients:
  shop:
    producer: {acks: 1, retry.backoff.ms: 10}
    send: {topic: orders, count: 141, every: 100ms, start: 200ms, key: all, partition: 0, size: 2KiB}
  billing:
    consumer: {auto.offset.reset: latest, max.poll.records: 1}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: 5ms, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 41}, do: {disk.stall: {node: broker-2}}, for: ever}
  - {when: {batch.acknowledged: {}, nth: 8}, do: {scale: {client: billing, instances: 2}}}
  - {at: 6715ms, do: {reassign: {partition: orders/0, replicas: [2], throttle: 20KB/s}}}
  - {at: 6718ms, do: {crash: "leader(orders/0)"}, for: 14868ms}
expect: {}
