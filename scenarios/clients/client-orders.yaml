scenario: client-orders
title:
  en: Twenty orders for your application
  zh: 给你的程序准备的二十笔订单
summary:
  en: >-
    Does my application survive a crash? A shop writes 20 orders, and there is no consumer yet. This is the input for
    `brokerscope crash-test`, which runs your application on it and searches for a fault that breaks it.
  zh: 我的程序经得起宕机吗？shop 写入二十笔订单，还没有人读。这是 `brokerscope crash-test` 的输入：它用这些订单运行你的程序，并寻找能让程序出错的故障。
group: clients
teaches: [producer, at-least-once]
source: [KIP-679]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 2, replication.factor: 3}
    invoices: {partitions: 1, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 20, every: 50ms, key: "customer-{n}", value: "order-{n}"}
expect: {acked: 20, lost-acked: 0}
