# Since KAFKA-8350, a batch that is too large for the topic is halved until it fits.
scenario: split-batch-is-halved
title: A batch is larger than max.message.bytes, but smaller than batch.size
cluster:
  version: "4.4"
  brokers: 1
  topics:
    orders: {partitions: 1, replication.factor: 1, config: {max.message.bytes: 1000}}
clients:
  shop:
    producer: {linger.ms: 500, request.timeout.ms: 2s, delivery.timeout.ms: 3s}
    send: {topic: orders, count: 20, size: 200B, start: 1s}
expect: {acked: 20}
variants:
  - name: before-4-2
    title: The batch is resent until it times out
    set: {cluster.version: "4.1"}
    expect: {acked: 0, failed: 20}
