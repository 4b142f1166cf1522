scenario: acks-1
title: A leader acknowledges a record that only it has
source: "Kafka documentation, acks"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics: {payments: {partitions: 1, replication.factor: 3}}
clients:
  till:
    producer: {acks: 1}
    send: {topic: payments, count: 40, start: 1s, every: 200ms, key: "card-{n % 4}"}
expect: {guarantee: none, lost-acked: 0}
variants:
  - name: fixed
    set: {clients.till.producer.acks: all}
