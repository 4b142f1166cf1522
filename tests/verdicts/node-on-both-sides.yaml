scenario: node-on-both-sides
title: A role puts a broker on both sides of a network partition
seed: 10160608
cluster:
  brokers: [{id: broker-1}, {id: broker-2}, {id: broker-3}]
  controllers: {combined: 3}
  topics: {orders: {}}
clients:
  stats:
    consumer: {group.id: stats}
    subscribe: orders
faults:
  - {at: 141ms, do: {partition: [broker-3, [controller(), broker-2]]}, for: ever}
expect: {}
