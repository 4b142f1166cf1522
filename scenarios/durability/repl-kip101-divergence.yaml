scenario: repl-kip101-divergence
title:
  en: "Two replicas keep different records at one offset"
  zh: 两个副本在同一偏移量上存着不同的消息
summary:
  en: >-
    Both brokers lose power, and only broker-1 has flushed order 2. broker-2 returns first and writes a new order at
    the same offset. Before KIP-101, broker-1 compared only offsets, so the replicas differed forever. Leader epochs
    make them agree, but do not bring order 2 back.
  zh: 两个 Broker 同时断电，只有 broker-1 把订单 2 写到了磁盘。broker-2 先恢复，在同一偏移量写入新订单。KIP-101 之前，broker-1 只比较偏移量，两个副本从此不一致。Leader epoch 能让它们一致，但找不回订单 2。
group: durability
teaches: [leader-epoch, truncation, page-cache]
source: [KIP-101, KAFKA-3919]
cluster:
  brokers: 2
  config: {unclean.leader.election.enable: true, replica.high.watermark.checkpoint.interval.ms: 500}
  without: [KIP-101]
  topics:
    orders: {partitions: 1, replicas: [[1, 2]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0}
    send: {topic: orders, count: 2, every: 2s, key: customer-1, value: "order {n}"}
  kiosk:
    start: 20s
    producer: {acks: all, bootstrap.servers: "broker-2:9092"}
    send: {topic: orders, count: 1, start: 20s, key: customer-2, value: "late order"}
faults:
  - {at: 1s, do: {disk.flush: brokers}}
  - {at: 4s, do: {disk.flush: broker-1}}
  - {at: 5s, do: {power-loss: {node: broker-1, keep: none}}, for: 30s}
  - {at: 5s, do: {power-loss: {node: broker-2, keep: none}}, for: 1s}
expect: {acked: 3, lost-acked: 1, divergent: 1, broken: [I-strong]}
variants:
  - name: today
    title: {en: Since KIP-101, zh: KIP-101 之后}
    set: {cluster.without: []}
    expect: {acked: 3, lost-acked: 1, divergent: 0, reaches: [log.truncated]}
