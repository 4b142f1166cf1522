# commit-ahead 5; commit-ahead 5
scenario: commit-passes-a-parked-record
title: A commit passes a parked record
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 8, start: 5s, key: "{n}", every: 1s}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {fails: [{record: shop/2, until: 30s}], on.error: park-key}
expect: {commit-ahead: 0}
