scenario: only-the-response-waits
title: Only the response waits
seed: 20610187
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replicas: [[2], [3], [1]], config: {compression.type: gzip}}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: orders, count: 59, rate: 500/s, size: 100B}
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {pause: shop}, until: {batch.retried: {}}}
expect: {}
