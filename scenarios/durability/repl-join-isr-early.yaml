scenario: repl-join-isr-early
title:
  en: "A lagging follower joins the ISR too early"
  zh: 落后的 Follower 过早加入 ISR
summary:
  en: >-
    A new leader has five committed orders, but its own high watermark is still 3. Before KAFKA-7128, a follower with
    three orders had reached that high watermark and joined the ISR. When the leader crashes, that follower is elected
    cleanly, and two acknowledged orders are lost.
  zh: 新 Leader 有五笔已提交的订单，但它自己的高水位还是 3。KAFKA-7128 之前，只有三笔订单的 Follower 就算追上了高水位，可以加入 ISR。Leader 宕机后它正常当选，两笔已确认的订单随之丢失。
group: durability
teaches: [isr, high-watermark, leader-epoch]
source: KAFKA-7128
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 2s}
  without: [KAFKA-7128]
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send:
      - {topic: orders, count: 3, every: 10ms, key: customer-1, value: "order {n}"}
      - {topic: orders, count: 2, every: 1ms, start: 2s, key: customer-1, value: "late order {n}"}
faults:
  - {at: 1s, do: {hold: {api: Fetch, kind: response, to: broker-3, partition: orders/0}}, for: 20s}
  - {when: {batch.acknowledged: {node: shop, record: shop/5}}, do: {crash: broker-1}, for: 30s}
  - when: {batch.acknowledged: {node: shop, record: shop/5}}
    do: {elect: {partition: orders/0, leader: broker-2}}
  - after: {batch.acknowledged: {node: shop, record: shop/5}, by: 100ms}
    do: {crash: broker-2}
    for: 30s
expect: {acked: 5, lost-acked: 2, reaches: [isr.expanded], broken: [I-truehw, I-leader, I-strong]}
variants:
  - name: today
    title: {en: Since KAFKA-7128, zh: KAFKA-7128 之后}
    set: {cluster.without: []}
    expect: {acked: 5, lost-acked: 0}
