scenario: kip-966
title: The last in-sync replica loses power, and is elected again
source: "KIP-966"
cluster:
  brokers: 3
  version: "3.9"
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics: {payments: {partitions: 1, replication.factor: 3}}
clients:
  till:
    producer: {acks: all}
    send: {topic: payments, count: 40, start: 1s, every: 200ms, key: "card-{n % 4}"}
expect: {guarantee: none, lost-acked: 0}
variants:
  - name: fixed
    set: {cluster.version: "4.1"}
