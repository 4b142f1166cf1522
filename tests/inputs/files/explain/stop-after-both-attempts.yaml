scenario: stop-after-both-attempts
title: Stop after both attempts
seed: 36592619
cluster:
  brokers: 2
  controllers: 3
  config: {offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2}
  topics:
    orders: {replication.factor: 2, replicas: [[2, 1]]}
    payments: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2], [2, 1]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
    mails: {partitions: 4, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1], [1, 2]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 10, every: 500ms, key: all, partition: 3}
    on.failure: stop
faults:
  - {at: 2849ms, do: {crash: broker-1}, for: 9671ms}
  - {at: 2899ms, do: {wipe: broker-1}}
  - {when: {message.sent: {api: Produce, kind: request, from: shop}}, do: {delay: 46690ms}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {hold: {}}, for: 47800ms}
  - {at: 3106ms, do: {pause: controller()}, for: 10132ms}
  - {at: 8106ms, do: {isolate: controller()}, for: 5132ms}
expect: {}
