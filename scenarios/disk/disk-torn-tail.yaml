scenario: disk-torn-tail
title:
  en: Half an order at the end of the log
  zh: 日志末尾的半笔订单
summary:
  en: >-
    What is left when the power fails in the middle of a write? Broker 2 writes order 5 when its power fails. Half of
    the bytes are on its disk. When it is back it reads its log from the last place that it knows to be whole, finds a
    batch that ends too early, cuts it off, and fetches it again from the leader.
  zh: 写到一半断电，会留下什么？broker-2 正在写订单 5 时断电，磁盘上只留下一半字节。重新启动后，它从上次确认完好的位置开始检查日志，发现有个批次不完整，便把它截掉，再从 Leader 那里重新拉取。
group: disk
teaches: [fsync, page-cache, replica]
source: ["Kafka documentation, operations, log recovery"]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 10, every: 50ms, start: 500ms, key: customer-1, value: "order {n}"}
faults:
  - {when: {record.appended: {record: shop/4, node: broker-2}}, do: {disk.flush: broker-2}}
  - when: {record.appended: {record: shop/5, node: broker-2}}
    do: {power-loss: {node: broker-2, torn: {partition: orders/0, at: 50%}}}
    for: 5s
expect: {acked: 10, lost-acked: 0, divergent: 0, reaches: [disk.lost, log.recovered]}
variants:
  - name: leader
    title: {en: It hits the leader, zh: 断电的是 Leader}
    faults:
      - {when: {record.appended: {record: shop/4, node: broker-1}}, do: {disk.flush: broker-1}}
      - when: {record.appended: {record: shop/5, node: broker-1}}
        do: {power-loss: {node: broker-1, torn: {partition: orders/0, at: 50%}}}
        for: 20s
    expect: {acked: 10, lost-acked: 0, divergent: 0}
  - name: one-copy
    title: {en: There is no other copy, zh: 没有别的副本}
    set: {cluster.topics.orders.replicas: [[1]], 'cluster.config."min.insync.replicas"': 1}
    faults:
      - {when: {batch.acknowledged: {record: shop/4}}, do: {disk.flush: broker-1}}
      - when: {batch.acknowledged: {record: shop/10}}
        do: {power-loss: {node: broker-1, torn: {partition: orders/0, at: 50%}}}
        for: 5s
    expect: {acked: 10, lost-acked: ">= 3"}
lesson:
  id: half-an-order
  title: {en: The power fails in the middle of a write, zh: 写到一半断电}
  minutes: 3
  needs: [who-is-in-sync]
  terms: [page-cache, replica, leader]
  show: {views: [stage, logs], nodes: [shop, broker-1, broker-2], metrics: [lost-acked]}
  steps:
    - say:
        en: "Broker 2 copies order 5 into its log. At this moment its power fails: half of the bytes have reached the disk."
        zh: broker-2 正把订单 5 复制进自己的日志，就在这时断电：只有一半字节写到了磁盘上。
      until: {node.crashed: {node: broker-2}}
      focus: [broker-2]
      pace: express
    - ask:
        en: "The power is back. What does broker 2 do with the half order?"
        zh: 来电了。broker-2 怎么处理这半笔订单？
      kind: choice
      answers:
        - text: {en: "It cuts it off and copies order 5 again", zh: 截掉，再复制一次订单 5}
          right: {divergent: 0}
        - text: {en: "It keeps it, and writes on behind it", zh: 留着，接着往后写}
          right: {divergent: ">= 1"}
          why: {en: "It is shorter than it says, so the log ends before it.", zh: 它比自己写明的长度短，日志只能到它前面为止。}
      hints:
        - {en: "Every batch says how long it is, and has a checksum.", zh: 每个批次都写明长度，并带校验和。}
      until: {log.recovered: {partition: orders/0, node: broker-2}}
      focus: [broker-2]
      pace: express
      reveal:
        en: "It checks every batch behind the last place that is surely on the disk, cuts at the first one that is wrong, and asks the leader."
        zh: 它从确定已落盘的位置往后逐批校验，在第一个出错的批次处截断，再向 Leader 要。
    - compare: one-copy
      pace: express
      look: [acked, lost-acked]
      ask:
        en: "And if there is no other copy to ask?"
        zh: 如果没有别的副本可问呢？
      answers:
        - text: {en: "The halved order is lost, and no other", zh: 只丢被截成一半的那笔}
          right: {lost-acked: 1}
          why: {en: "A log has no gaps: what lies behind the damage goes, too.", zh: 日志不能有缺口：损坏处后面的也得截掉。}
        - text: {en: "It is lost, and all behind it", zh: 它和它之后的全部丢失}
          right: {lost-acked: ">= 2"}
      reveal:
        en: "Everything from the damage on is cut off, acknowledged or not. Repair comes from the other copies."
        zh: 从损坏处起全部截掉，不管有没有确认过。能补回来，靠的是别的副本。
  takeaway:
    en: "A log may end in rubbish after a power loss. Checksums find it, copies mend it."
    zh: 断电之后，日志末尾可能是残缺的。靠校验和发现，靠副本修补。
  practice:
    settings: [log.flush.interval.messages, num.recovery.threads.per.data.dir]
    signs: {en: "A broker that lost its power takes minutes to start, and its log speaks of recovering segments.", zh: 断过电的 Broker 要几分钟才能启动，日志里提到正在恢复日志段。}
  notes: {en: "Kafka has no setting that leaves this out. Ask: why does a broker that was stopped in good order start at once?", zh: Kafka 没有跳过这一步的设置。可以追问：正常停止的 Broker 为什么能马上启动？}
