scenario: unclean-offsets-topic
title: The whole cluster elects uncleanly, so the topic of the offsets does, too
cluster:
  brokers: 2
  config: {unclean.leader.election.enable: true, unclean.leader.election.interval.ms: 1000}
  topics: {orders: {replication.factor: 2}}
clients:
  shop:
    send: {topic: orders, count: 100, every: 100ms}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 100}
    subscribe: orders
faults:
  - {at: 5s, do: {one.of: [{crash: broker-1}, {crash: broker-2}]}, for: 10s}
  - {at: 14s, do: {crash: brokers}, for: 5s}
expect: {guarantee: none}
