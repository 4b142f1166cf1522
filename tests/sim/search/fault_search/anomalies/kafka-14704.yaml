scenario: kafka-14704
title: A follower takes its leader's high watermark before it truncates
source: "KAFKA-14704"
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  without: [KAFKA-14704]
  config: {min.insync.replicas: 2, replica.selector.class: RackAwareReplicaSelector, offsets.topic.num.partitions: 1}
  topics: {payments: {partitions: 1, replication.factor: 3}}
clients:
  till:
    producer: {acks: all}
    send: {topic: payments, count: 40, start: 1s, every: 200ms, key: "card-{n % 4}"}
  ledger:
    consumer: {auto.offset.reset: earliest, client.rack: c}
    assign: [payments/0]
    process: {takes: 2ms, effect: book}
expect: {guarantee: none, inconsistent-offset: 0}
variants:
  - name: fixed
    set: {cluster.without: []}
