scenario: kip-101
title: A follower truncates to its high watermark
source: "KIP-101"
cluster:
  brokers: 3
  without: [KIP-101]
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics: {payments: {partitions: 1, replication.factor: 3}}
clients:
  till:
    producer: {acks: all}
    send: {topic: payments, count: 40, start: 1s, every: 200ms, key: "card-{n % 4}"}
expect: {guarantee: none, lost-acked: 0}
variants:
  - name: fixed
    set: {cluster.without: []}
