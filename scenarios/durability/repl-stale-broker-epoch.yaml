scenario: repl-stale-broker-epoch
title:
  en: "A delayed request adds an empty broker to the ISR"
  zh: 为已经不在的人作保
summary:
  en: >-
    Can a broker with a new, empty disk become the leader? broker-3 has caught up, and the leader asks the controller
    to add it to the ISR. The request is delayed, and meanwhile broker-3 restarts with an empty disk. Before KIP-903,
    the controller could not tell that the request predated the restart. It added the empty replica to the ISR and
    elected it leader when the other two brokers crashed.
  zh: 换了空磁盘的 Broker，会当上 Leader 吗？broker-3 追上了进度，Leader 请控制器把它算作同步副本，可这个请求晚到了。其间 broker-3 换了一块空磁盘。KIP-903 之前，控制器分不清它的前世今生：空的也被放了进来，另外两个宕机后，还让它当了 Leader。
group: durability
teaches: [isr, controller, fencing, truncation]
source: [KIP-903, KAFKA-14139]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1s, replica.socket.timeout.ms: 1s}
  without: [KIP-903]
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 0}
    send:
      - {topic: orders, count: 10, every: 10ms, start: 3s, key: customer-1, value: "order {n}"}
      - {topic: orders, count: 1, start: 50s, key: customer-1, value: "late order"}
faults:
  - at: 500ms
    do: {cut: [broker-3, [broker-1, broker-2]]}
    until: {batch.acknowledged: {node: shop, record: shop/10}}
  - when: {message.sent: {api: AlterPartition, kind: request, from: broker-1}, nth: 2}
    do: {hold: {api: AlterPartition, kind: request, from: broker-1}}
    until: {broker.unfenced: {broker: broker-3}}
  - after: {message.sent: {api: AlterPartition, kind: request, from: broker-1}, nth: 2, by: 1ms}
    do: {shutdown: broker-3}
    for: 1s
  - after: {message.sent: {api: AlterPartition, kind: request, from: broker-1}, nth: 2, by: 800ms}
    do: {wipe: broker-3}
  - when: {message.delivered: {api: AlterPartition, kind: response, to: broker-1}, nth: 2}
    do: {crash: [broker-1, broker-2]}
    for: 30s
expect:
  acked: 11
  lost-acked: 10
  inconsistent-offset: 1
  reaches: [isr.expanded, leader.elected, log.truncated]
  broken: [I-truehw, I-leader, I-strong]
variants:
  - name: today
    title: {en: Since KIP-903, zh: KIP-903 之后}
    set: {cluster.without: []}
    expect: {acked: 11, lost-acked: 0, inconsistent-offset: 0}
lesson:
  id: a-good-word
  title: {en: "Disk replacement and broker epochs", zh: "更换磁盘与 broker epoch"}
  minutes: 3
  needs: [who-is-in-sync]
  terms: [isr, controller, fencing, truncation]
  show: {views: [stage, logs], nodes: [broker-1, broker-2, broker-3, controller-1], metrics: [lost-acked]}
  steps:
    - say:
        en: "The leader has asked the controller to add broker-3 to the ISR. While the request is in flight, broker-3 gets a new, empty disk."
        zh: Leader 请控制器把 broker-3 算作同步副本，请求还在路上。而 broker-3 刚刚换了一块空磁盘。
      until: {disk.lost: {node: broker-3}}
      focus: [broker-3, controller-1]
      pace: express
    - ask:
        en: "The request arrives. This cluster predates KIP-903. Does the [[controller]] add the empty broker-3 to the ISR?"
        zh: "请求到了。这个集群早于 KIP-903。[[controller]]会把空的 broker-3 算作同步副本吗？"
      answers:
        - text: {en: "Yes: the leader asked it to", zh: 会：Leader 是这么说的}
          right: {isr.expanded: {partition: orders/0}}
        - text: {en: "No: broker-3 has restarted since then", zh: 不会：它后来重新启动过}
          right: {lost-acked: 0}
          why: {en: "The controller can't tell that the request was sent before the restart.", zh: "控制器看不出这个请求是重启之前发出的。"}
      hints:
        - {en: "Does the request identify only the broker, or also which run of that broker?", zh: 请求里写的是哪个 Broker，还是它的哪一次启动？}
      until: {isr.expanded: {partition: orders/0}}
      focus: [orders/0, controller-1]
      pace: express
      reveal:
        en: "Yes, although its log is empty. Since KIP-903, the request carries a broker epoch, so a stale one is rejected."
        zh: 会，尽管它的日志是空的。KIP-903 之后，请求会用 broker epoch 写明是哪一次启动。
    - say:
        en: "Both other brokers crash. {leader(orders/0)} becomes leader, and they later truncate their logs to match. {count(lost-acked)} acknowledged orders are lost."
        zh: '另外两个宕机，{leader(orders/0)} 当了 Leader，其余的跟着截断：{count(lost-acked)} 笔已确认的订单没了。'
      until: end
      pace: express
  takeaway:
    en: "A broker gets a new epoch each time it restarts. The controller uses the epoch to reject ISR changes requested before the restart."
    zh: "Broker 每次重启都会得到新的 epoch，控制器据此拒绝重启之前发出的同步副本变更请求。"
  practice:
    settings: [min.insync.replicas]
    signs: {en: "A broker whose disk was just replaced becomes leader, and the partition's offsets start over at 0.", zh: 刚换过磁盘的 Broker 当上 Leader，分区日志从 0 开始。}
  notes: {en: "Ask: where else does an ID outlive the process that used it? (See producer epochs and group generations.)", zh: 可以追问：还有哪里名字比本人活得久？（生产者 epoch、消费者组世代。）}
