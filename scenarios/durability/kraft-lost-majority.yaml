scenario: kraft-lost-majority
title:
  en: "A controller quorum without a majority"
  zh: 控制器失去多数派
summary:
  en: >-
    Two servers are both brokers and controllers. When one crashes, the other is not a majority, so it cannot take over
    the partitions or shrink their ISRs, and writes time out. Three servers survive the same crash.
  zh: 两台服务器既是 Broker 又是控制器。一台宕机后，另一台凑不够多数派，无法接管分区，也无法缩小 ISR，写入全部超时。三台服务器则能扛住同样的宕机。
group: durability
teaches: [controller, leader]
source: [KIP-595, "Confluent forum, thread 2867"]
cluster:
  brokers: 2
  controllers: {combined: 2}
  topics:
    orders: {partitions: 2, replicas: [[1, 2], [2, 1]]}
clients:
  shop:
    producer: {acks: all, delivery.timeout.ms: 20s, request.timeout.ms: 5s}
    send: {topic: orders, count: 20, every: 500ms, key: "customer-{n}", value: "order {n}"}
faults:
  - {at: 5s, do: {crash: broker-2}, for: 40s}
expect: {lost-acked: 0, alarms: ">= 1", failed: ">= 1"}
variants:
  - name: three-servers
    title: {en: With three servers, zh: 使用三台服务器}
    set: {cluster.brokers: 3, cluster.controllers: {combined: 3}}
    expect: {acked: 20, lost-acked: 0, alarms: 0}
