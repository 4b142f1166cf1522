scenario: commits-overlap-on-a-slow-network
title: Automatic commits take so long to replicate that one is always in flight
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: a}]
  config: {offsets.topic.num.partitions: 1}
  network:
    links: [{between: [broker-1, rack-a], latency: 1100ms}, {between: [broker-2, rack-a], latency: 1100ms}]
  topics: {orders: {partitions: 1, replication.factor: 2}}
clients:
  shop: {send: {topic: orders, count: 3, every: 1s}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 2s}
    subscribe: [orders]
expect: {acked: 3}
