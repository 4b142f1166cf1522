scenario: repl-last-replica-standing
title:
  en: "The last in-sync replica loses its data"
  zh: 最后留下的那个失忆了
summary:
  en: >-
    What if the last in-sync replica loses its data? The leader is isolated and becomes the only in-sync replica. Its
    machine then loses power, along with everything not yet flushed to disk. Two other brokers have every order, but
    before KIP-966 only the last in-sync replica could become leader. It restarts with an empty log, and the followers
    truncate their logs to match.
  zh: "最后一个同步副本丢了数据，会怎样？Leader 与其他副本断开，同步副本只剩它自己。它的机器随后断电，没写到磁盘的全丢了。另外两个 Broker 什么都有，但在 KIP-966 之前，只有最后的同步副本才有资格当 Leader：它带着空日志回来，另外两个便把自己的也删了。"
group: durability
teaches: [isr, elr, truncation, page-cache]
source: KIP-966
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1s, replica.socket.timeout.ms: 1s}
  without: [KIP-966]
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 0}
    send:
      - {topic: orders, count: 5, every: 10ms, start: 100ms, key: customer-1, value: "order {n}"}
      - {topic: orders, count: 1, start: 1s, key: customer-1, value: "late order"}
faults:
  - when: {batch.acknowledged: {node: shop, record: shop/5}}
    do: {cut: [broker-1, [broker-2, broker-3]]}
    until: {node.crashed: {node: broker-1}}
  - {at: 5s, do: {power-loss: {node: broker-1, keep: none}}, for: 2s}
expect: {acked: 6, lost-acked: 5, lost-silent: 5, reaches: [isr.shrunk, log.truncated], broken: [I-truehw, I-leader]}
variants:
  - name: today
    title: {en: Since KIP-966, zh: KIP-966 之后}
    set: {cluster.without: []}
    expect: {acked: 6, lost-acked: 0, reaches: [isr.shrunk, leader.elected]}
lesson:
  id: the-last-one
  title: {en: The last in-sync replica, zh: 最后一个同步副本}
  minutes: 3
  needs: [who-is-in-sync]
  terms: [isr, elr, truncation, page-cache]
  show: {views: [stage, logs], nodes: [shop, broker-1, broker-2, broker-3], metrics: [lost-acked]}
  steps:
    - say:
        en: "The isolated leader was the only in-sync replica. Now a power loss has wiped its [[page-cache|page cache]]. The other two brokers have all five orders."
        zh: Leader 断开了，同步副本只剩它。现在它断电，[[page-cache]]也没了。另外两个 Broker 存着全部五笔订单。
      until: {node.crashed: {node: broker-1}}
      focus: [orders/0]
      pace: express
    - ask:
        en: "It restarts with an empty log. This cluster predates KIP-966. How many of the five acknowledged orders survive?"
        zh: "它重新启动，日志是空的。这个集群早于 KIP-966。已确认的五笔订单，最后还剩几笔？"
      answers:
        - text: {en: "All five: two disks have them", zh: 五笔都在：另外两块盘上有}
          right: {lost-acked: 0}
          why: {en: "Those two replicas were not in the ISR, so neither can become leader.", zh: 关键时刻它们不在同步副本之列。}
        - text: {en: "None", zh: 一笔不剩}
          right: {lost-acked: 5}
      hints:
        - {en: "If only an in-sync replica can become leader, which broker is elected?", zh: 如果只有同步副本能当 Leader，轮到谁？}
      until: end
      focus: [orders/0]
      pace: express
      reveal:
        en: "None. The empty replica becomes leader, and the others truncate to match. KIP-966 prevents this, by default in new clusters since 4.1."
        zh: 一笔不剩：空日志的当了 Leader，其余的跟着截断。KIP-966 能防止，4.1 起新建的集群默认开启。
  takeaway:
    en: "Before KIP-966, one power loss on the last in-sync replica could lose acknowledged records that were not yet flushed to disk."
    zh: "KIP-966 之前，最后一个同步副本只要断电一次，就可能丢掉已确认但还没落盘的消息。"
  practice:
    settings: [min.insync.replicas]
    signs: {en: "After one machine loses power, followers truncate their logs far below the high watermark.", zh: 单机断电后，Follower 截断到远低于高水位的位置。}
  notes: {en: "Ask: which rule is at fault, the one for electing a leader or the one for ISR membership?", zh: 可以追问：错在“谁能当 Leader”，还是“谁算同步”？}
