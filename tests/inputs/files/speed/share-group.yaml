scenario: share-group
title: The records of plain-records.yaml, through a share group
cluster:
  version: "4.2"
  topics: {orders: {partitions: 1, replication.factor: 3}}
  groups: {billing: {share.auto.offset.reset: earliest}}
clients:
  shop:
    send: {topic: orders, count: 1000000, size: 100B}
  billing:
    share-consumer: {group.id: billing}
    subscribe: [orders]
    process: {}
expect: {acked: 1000000, processed: 1000000}
