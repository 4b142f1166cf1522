scenario: kip-320-consumer
title: A consumer does not notice that the log was truncated
source: "KIP-320"
cluster:
  brokers: 3
  without: [KIP-320]
  config: {min.insync.replicas: 1, unclean.leader.election.enable: true, offsets.topic.num.partitions: 1}
  topics: {payments: {partitions: 1, replication.factor: 3}}
clients:
  till:
    producer: {acks: all}
    send: {topic: payments, count: 40, start: 1s, every: 200ms, key: "card-{n % 4}"}
  ledger:
    consumer: {auto.offset.reset: earliest}
    assign: [payments/0]
    process: {takes: 2ms, effect: book}
expect: {guarantee: none, lost-effect: 0}
variants:
  - name: fixed
    set: {cluster.without: []}
