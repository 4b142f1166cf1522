scenario: idle-hour
title: An order every ten minutes, for an hour
duration: 8d
cluster: {brokers: 3, topics: {orders: {partitions: 1, replication.factor: 3}}}
clients:
  shop:
    send: {topic: orders, count: 7, every: 10min}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process: {effect: charge, commit: after}
expect: {acked: 7, processed: 7}
