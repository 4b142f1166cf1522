scenario: repl-kip101-hw-truncation
title:
  en: "A follower truncates a committed record"
  zh: Follower 截掉了已提交的消息
summary:
  en: >-
    All three replicas have order 2, but the followers have not learned yet that it is committed. Before KIP-101, a
    follower truncated to its own high watermark at every leader change. broker-3 drops order 2 and then becomes the
    leader, so the order is lost without a disk failure or an unclean election.
  zh: 三个副本都有订单 2，但 Follower 还不知道这条消息已提交。KIP-101 之前，每次更换 Leader，Follower 都截断到自己的高水位。broker-3 丢掉订单 2 后当上 Leader：没有磁盘故障，也没有不干净选举，订单却丢了。
group: durability
teaches: [high-watermark, leader-epoch, truncation]
source: [KIP-101, KAFKA-1211]
cluster:
  brokers: 3
  without: [KIP-101]
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0}
    send: {topic: orders, count: 2, every: 2s, key: customer-1, value: "order {n}"}
faults:
  - when: {hw.advanced: {node: broker-1, partition: orders/0, hw: 2}}
    do: {hold: {api: Fetch, kind: response, from: broker-1}}
    for: 5s
  - after: {batch.acknowledged: {node: shop, record: shop/2}, by: 600ms}
    do: {elect: {partition: orders/0, leader: broker-2}}
  - when: {follower.started: {node: broker-3, partition: orders/0, leader: broker-2}}
    do: {crash: [broker-1, broker-2]}
    for: 20s
expect: {acked: 2, lost-acked: 1, reaches: [log.truncated], broken: [I-truehw, I-leader, I-strong, I-trunc]}
variants:
  - name: today
    title: {en: Since KIP-101, zh: KIP-101 之后}
    set: {cluster.without: []}
    expect: {acked: 2, lost-acked: 0}
