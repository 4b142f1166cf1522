scenario: repl-how-many-copies
title:
  en: "Replication factor and broker failures"
  zh: 几份副本，扛得住几次损失
summary:
  en: >-
    How many replicas are enough? Brokers fail one after another and lose their disks. An empty machine replaces each
    one a minute later. The replication factor determines whether existing orders survive, and min.insync.replicas
    determines whether new orders can be written in the meantime.
  zh: 要几份副本才够？Broker 一台接一台烧毁，一分钟后才换上空机器。订单有几份副本，决定它还剩下什么；至少要有几个同步副本（min.insync.replicas），决定这段时间里还能不能写新订单。
group: durability
teaches: [replication-factor, min-isr, isr, acks]
source: "Kafka documentation, design, 4.7 Replication"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, delivery.timeout.ms: 10s, request.timeout.ms: 3s}
    send:
      - {topic: orders, count: 10, every: 10ms, start: 1s, key: "customer-{n}", value: "order {n}"}
      - {topic: orders, count: 5, every: 10ms, start: 45s, key: "customer-{n}", value: "later {n}"}
faults:
  - {at: 5s, do: {crash: broker-1}, for: 60s}
  - {at: 6s, do: {wipe: broker-1}}
expect: {sent: 15, acked: 15, failed: 0, lost-acked: 0}
variants:
  - name: three-copies-lose-two
    title: {en: "Three replicas, two lost", zh: 三份副本，毁掉两台}
    faults:
      - {at: 5s, do: {crash: broker-1}, for: 60s}
      - {at: 6s, do: {wipe: broker-1}}
      - {at: 25s, do: {crash: broker-2}, for: 60s}
      - {at: 26s, do: {wipe: broker-2}}
    expect: {sent: 15, acked: 10, lost-acked: 0, failed: 5}
  - name: three-copies-min-one-lose-two
    title: {en: "Three replicas, two lost, min.insync.replicas=1", zh: 同上，但一个同步副本就能写}
    set: {'cluster.config."min.insync.replicas"': 1}
    faults:
      - {at: 5s, do: {crash: broker-1}, for: 60s}
      - {at: 6s, do: {wipe: broker-1}}
      - {at: 25s, do: {crash: broker-2}, for: 60s}
      - {at: 26s, do: {wipe: broker-2}}
    expect: {sent: 15, acked: 15, failed: 0, lost-acked: 0}
  - name: two-copies
    title: {en: "Two replicas, one lost", zh: 两份副本，毁掉一台}
    set: {cluster.topics.orders.replicas: [[1, 2]]}
    expect: {sent: 15, acked: 10, lost-acked: 0, failed: 5}
  - name: two-copies-min-one-lose-two
    title: {en: "Two replicas, two lost", zh: 两份副本，毁掉两台}
    set: {cluster.topics.orders.replicas: [[1, 2]], 'cluster.config."min.insync.replicas"': 1}
    faults:
      - {at: 5s, do: {crash: broker-1}, for: 60s}
      - {at: 6s, do: {wipe: broker-1}}
      - {at: 25s, do: {crash: broker-2}, for: 60s}
      - {at: 26s, do: {wipe: broker-2}}
    expect: {sent: 15, acked: 10, lost-acked: 10, failed: 5}
  - name: one-copy
    title: {en: "One replica, one lost", zh: 一份副本，毁掉一台}
    set: {cluster.topics.orders.replicas: [[1]], 'cluster.config."min.insync.replicas"': 1}
    expect: {sent: 15, acked: 10, lost-acked: 10, failed: 5}
lesson:
  id: two-copies-or-three
  title: {en: "Replication factor: two replicas or three?", zh: 副本数：两个还是三个}
  minutes: 4
  needs: [when-is-it-safe]
  terms: [replication-factor, min-isr, isr, acks]
  show: {views: [stage, logs], nodes: [shop, broker-1, broker-2, broker-3], metrics: [lost-acked, failed]}
  steps:
    - say:
        en: "Three brokers store ten acknowledged orders, and [[min-isr|min.insync.replicas]] is 2. Now broker-1 fails and loses its disk."
        zh: 十笔已确认的订单，三个 Broker 都有。同步副本少于两个就不写入（[[min-isr]]）。这时 broker-1 烧毁了。
      until: {disk.lost: {node: broker-1}}
      focus: [orders/0]
      pace: express
    - ask:
        en: "Forty seconds later, the shop sends five more orders. What happens to them?"
        zh: "四十秒后，shop 又来了五笔订单。结果会怎样？"
      answers:
        - text: {en: "They fail until broker-1 is replaced", zh: 在换好 broker-1 之前都会失败}
          right: {failed: 5}
          why: {en: "Two in-sync replicas are enough here, and two brokers are left.", zh: 这里有两个同步副本就能写，而 Broker 还剩两个。}
        - text: {en: "They are written: two replicas are left", zh: 能写入：还剩两份副本}
          right: {acked: 15}
      hints:
        - {en: "How many in-sync replicas does the leader need to accept a write?", zh: 至少要有几个同步副本才能写入？}
      until: {batch.acknowledged: {node: shop, record: shop/15}}
      focus: [shop, orders/0]
      pace: express
      reveal:
        en: "They are written. The in-sync replicas are {isr(orders/0)}, and two are enough."
        zh: 能写入：同步副本是 {isr(orders/0)}，两个就够了。
    - compare: three-copies-lose-two
      from: {node.crashed: {node: broker-2}}
      pace: express
      look: [acked, failed, lost-acked]
      until: {produce.answered: {node: broker-3, error: NOT_ENOUGH_REPLICAS}, nth: 6}
      ask:
        en: "What if broker-2 also fails before the five new orders arrive?"
        zh: 如果在那之前 broker-2 也烧毁了呢？
      answers:
        - text: {en: "The first ten are safe, and the next five are rejected", zh: 前十笔安全，后五笔被拒绝}
          right: {failed: 5, lost-acked: 0}
        - text: {en: "All fifteen are written", zh: 十五笔都能写入}
          right: {acked: 15}
          why: {en: "Two replicas must be in sync, and only one broker is left.", zh: 至少要有两个同步副本，而 Broker 只剩一个。}
        - text: {en: "Some of the first ten are lost", zh: 前十笔会丢一些}
          right: {lost-acked: ">= 1"}
          why: {en: "broker-3 has all ten.", zh: broker-3 上十笔都在。}
      reveal:
        en: "One replica is left. Consumers can still read from it, but it rejects new writes with acks=all."
        zh: "只剩一份副本：仍然可以读取，但 acks=all 的新写入会被拒绝。"
  takeaway:
    en: "With acks=all, an acknowledged record is on at least min.insync.replicas brokers. Extra replicas keep writes available after a failure."
    zh: "acks=all 的确认，保证至少有 min.insync.replicas 份数据；多出来的副本，让坏了几台也还能写。"
  practice:
    settings: [min.insync.replicas, default.replication.factor]
    signs: {en: "Producers get NOT_ENOUGH_REPLICAS, while consumers can still read.", zh: 生产者收到 NOT_ENOUGH_REPLICAS，而读取仍然正常。}
    says: [NOT_ENOUGH_REPLICAS]
  notes: {en: "Draw a grid of 1, 2 or 3 replicas against 1 or 2 failures, and fill it in with the other variants. The leader waits for all in-sync replicas, not just two. To survive f failures, a majority quorum needs 2f + 1 replicas, and Kafka's ISR approach needs f + 1.", zh: 画一张表：副本数 1、2、3 对损失 1、2 台，用其余变体填满。Leader 等的是全部同步副本，而不是两个。多数派投票要 2f + 1 份才能扛住 f 次损失，同步副本只要 f + 1 份。}
