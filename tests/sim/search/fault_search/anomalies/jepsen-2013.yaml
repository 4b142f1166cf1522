scenario: jepsen-2013
title: The ISR shrinks to the leader, which then fails
source: "Jepsen, Call me maybe: Kafka (2013)"
cluster:
  brokers: 3
  config: {min.insync.replicas: 1, unclean.leader.election.enable: true, offsets.topic.num.partitions: 1}
  topics: {payments: {partitions: 1, replication.factor: 3}}
clients:
  till:
    producer: {acks: all}
    send: {topic: payments, count: 40, start: 1s, every: 200ms, key: "card-{n % 4}"}
expect: {guarantee: none, lost-acked: 0}
variants:
  - name: fixed
    set: {'cluster.config."min.insync.replicas"': 2, 'cluster.config."unclean.leader.election.enable"': false}
