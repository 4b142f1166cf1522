scenario: disk-full
title:
  en: "No space left on device"
  zh: 磁盘满了
summary:
  en: >-
    What happens when a broker's disk is full? The leader's only log directory fails. A broker shuts down when all of
    its log directories have failed, so this one exits, and another broker becomes the leader. The shop's orders are
    delayed, but no acknowledged order is lost.
  zh: Broker 的磁盘满了会怎样？Leader 唯一的日志目录写不进去了。所有日志目录都失效时，Broker 就会退出，过一会儿由另一个接任。shop 的订单只是等了一阵，已确认的一笔也不少。
group: disk
teaches: [leader, isr, retry]
source: [KAFKA-10778, "Kafka documentation, design, replication"]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0}
    send: {topic: orders, count: 50, every: 50ms, start: 1s, key: "customer-{n % 5}", value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - {at: 2s, do: {disk.full: broker-1}, for: 30s}
expect: {acked: 50, failed: 0, lost-acked: 0, dup-log: 0, lost-effect: 0, reaches: [leader.elected, batch.retried]}
variants:
  - name: a-copy
    title: {en: "A follower's disk is full", zh: 满的是 Follower 的磁盘}
    faults:
      - {at: 2s, do: {disk.full: broker-3}, for: 30s}
    expect: {acked: 50, failed: 0, lost-acked: 0, dup-log: 0, elections: 0}
  - name: one-copy
    title: {en: "Only one replica", zh: 没有别的副本}
    set: {cluster.topics.orders.replicas: [[1]], 'cluster.config."min.insync.replicas"': 1}
    expect: {acked: 50, failed: 0, lost-acked: 0, dup-log: 0}
lesson:
  id: no-space-left
  title: {en: "A full disk on a broker", zh: Broker 的磁盘满了}
  minutes: 3
  needs: [when-is-it-safe]
  terms: [leader, isr, retry]
  show: {views: [stage, logs], nodes: [shop, broker-1, broker-2, broker-3], metrics: [retries, lost-acked]}
  steps:
    - say:
        en: "The [[leader|leader]]'s only disk is full, so it can't append the next order."
        zh: "[[leader]] 唯一的磁盘满了，下一笔订单写不进去。"
      until: {node.stopped: {node: broker-1}}
      focus: [broker-1]
      pace: express
    - ask:
        en: "broker-1 has shut down. What do the shop's customers lose?"
        zh: broker-1 结束了自己的进程。shop 的顾客会损失什么？
      answers:
        - text: {en: "The next few seconds of orders, which fail", zh: 接下来几秒的订单：会失败}
          right: {failed: ">= 1"}
          why: {en: "The shop retries for two minutes, and electing a new leader takes only seconds.", zh: shop 会重试两分钟，而换 Leader 只要几秒。}
        - text: {en: "Acknowledged orders", zh: 已确认的订单}
          right: {lost-acked: ">= 1"}
          why: {en: "The other two brokers have them.", zh: 另外两个 Broker 也存着它们。}
        - text: {en: "Only time: the orders wait for a new leader", zh: 一点时间：订单要等新的 Leader}
          right: {failed: 0, lost-acked: 0}
      hints:
        - {en: "How long does the shop keep retrying?", zh: shop 会重试多久？}
      until: {leader.started: {partition: orders/0, node: broker-2}}
      focus: [shop, orders/0]
      pace: express
      reveal:
        en: "Only time. A broker that can still write becomes the leader, and the shop retries."
        zh: 只是时间。写不了的 Broker 让位给能写的，shop 再发一次。
  takeaway:
    en: "A broker shuts down when all of its log directories have failed. Another replica becomes the leader, and producers retry."
    zh: 所有日志目录都失效时，Broker 会退出。另一个副本接任 Leader，生产者重试即可。
  practice:
    settings: [log.dirs, delivery.timeout.ms]
    signs: {en: "A broker shuts down unexpectedly, and its server log names the failed log directory.", zh: Broker 自己停机，日志里提到数据目录。}
    says: [KAFKA_STORAGE_ERROR]
  notes: {en: "Ask: all three disks are the same size. What happens a minute later?", zh: 可以追问：三块磁盘一样大，一分钟后会发生什么？}
