scenario: kip-279
title: Logs can diverge after several unclean elections
source: "KIP-279"
cluster:
  brokers: 3
  without: [KIP-279]
  config: {min.insync.replicas: 1, unclean.leader.election.enable: true, offsets.topic.num.partitions: 1}
  topics: {payments: {partitions: 1, replication.factor: 3}}
clients:
  till:
    producer: {acks: all}
    send: {topic: payments, count: 40, start: 1s, every: 200ms, key: "card-{n % 4}"}
expect: {guarantee: none, divergent: 0}
variants:
  - name: fixed
    set: {cluster.without: []}
