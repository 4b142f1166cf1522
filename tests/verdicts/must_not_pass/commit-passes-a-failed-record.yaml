# commit-ahead 1, at-least-once violated; commit-ahead 1; lost-effect 1
scenario: commit-passes-a-failed-record
title: A commit passes a failed record
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 2, start: 5s, key: "{n}"}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {fails: [{record: shop/2, until: 30s}], on.error: stop}
expect: {commit-ahead: 0}
