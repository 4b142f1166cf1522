scenario: plain-records
title: One million records of 100 bytes, as in `brokerscope bench plain`
cluster: {brokers: 3, topics: {orders: {partitions: 1, replication.factor: 3}}}
clients:
  shop:
    send: {topic: orders, count: 1000000, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process: {}
expect: {acked: 1000000, processed: 1000000}
