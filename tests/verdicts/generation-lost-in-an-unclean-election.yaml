scenario: generation-lost-in-an-unclean-election
title: A new coordinator lacks the group's latest generation, and reuses its number
seed: 3505621
cluster:
  brokers: 5
  config: {broker.heartbeat.interval.ms: 500ms, broker.session.timeout.ms: 2s, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, replica.lag.time.max.ms: 5s, unclean.leader.election.enable: true}
  topics:
    orders: {}
    mails:
      replicas: [[2]]
clients:
  mailer:
    instances: 2
    consumer: {group.id: mailer}
    subscribe: mails
faults:
  - {at: 1.933s, do: {cut: [broker-4, broker-5]}}
  - {at: 1.933s, do: {cut: [broker-4, broker-1]}}
  - {at: 9.733s, do: {crash: broker-4}}
expect: {}
