scenario: disk-torn-tail
title:
  en: "A torn write at the end of the log"
  zh: 日志末尾的半笔订单
summary:
  en: >-
    What happens when the power fails in the middle of a write? broker-2 loses power while it writes order 5, and only
    half of the bytes reach its disk. On restart, it checks its log from the recovery point and finds an incomplete
    batch. It truncates that batch and fetches it again from the leader.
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
    title: {en: "The leader loses power", zh: 断电的是 Leader}
    faults:
      - {when: {record.appended: {record: shop/4, node: broker-1}}, do: {disk.flush: broker-1}}
      - when: {record.appended: {record: shop/5, node: broker-1}}
        do: {power-loss: {node: broker-1, torn: {partition: orders/0, at: 50%}}}
        for: 20s
    expect: {acked: 10, lost-acked: 0, divergent: 0}
  - name: one-copy
    title: {en: "Only one replica", zh: 没有别的副本}
    set: {cluster.topics.orders.replicas: [[1]], 'cluster.config."min.insync.replicas"': 1}
    faults:
      - {when: {batch.acknowledged: {record: shop/4}}, do: {disk.flush: broker-1}}
      - when: {batch.acknowledged: {record: shop/10}}
        do: {power-loss: {node: broker-1, torn: {partition: orders/0, at: 50%}}}
        for: 5s
    expect: {acked: 10, lost-acked: ">= 3"}
lesson:
  id: half-an-order
  title: {en: "Torn writes and log recovery", zh: 写到一半断电与日志恢复}
  minutes: 3
  needs: [who-is-in-sync]
  terms: [page-cache, replica, leader]
  show: {views: [stage, logs], nodes: [shop, broker-1, broker-2], metrics: [lost-acked]}
  steps:
    - say:
        en: "broker-2 loses power while it appends order 5 to its log. Only half of the bytes have reached the disk."
        zh: broker-2 正把订单 5 复制进自己的日志，就在这时断电：只有一半字节写到了磁盘上。
      until: {disk.lost: {node: broker-2}}
      focus: [broker-2]
      pace: express
    - ask:
        en: "When the power returns, what does broker-2 do with the partial order?"
        zh: 来电了。broker-2 怎么处理这半笔订单？
      kind: choice
      answers:
        - text: {en: "Truncates it and fetches order 5 again", zh: 截掉，再复制一次订单 5}
          right: {divergent: 0}
        - text: {en: "Keeps it and appends after it", zh: 留着，接着往后写}
          right: {divergent: ">= 1"}
          why: {en: "The batch is shorter than its length field says, so the valid log ends before it.", zh: 它比自己写明的长度短，日志只能到它前面为止。}
      hints:
        - {en: "Every batch has a length field and a checksum.", zh: 每个批次都写明长度，并带校验和。}
      until: {log.recovered: {partition: orders/0, node: broker-2}}
      focus: [broker-2]
      pace: express
      reveal:
        en: "The broker checks every batch after the recovery point. It truncates at the first corrupt one, then fetches from the leader."
        zh: 它从确定已落盘的位置往后逐批校验，在第一个出错的批次处截断，再向 Leader 要。
    - compare: one-copy
      pace: express
      look: [acked, lost-acked]
      ask:
        en: "What if the partition has only one replica?"
        zh: 如果没有别的副本可问呢？
      answers:
        - text: {en: "Only the partial order is lost", zh: 只丢被截成一半的那笔}
          right: {lost-acked: 1}
          why: {en: "Recovery doesn't skip a corrupt batch. It also truncates everything after it.", zh: 恢复时不会跳过损坏的批次：它后面的也得截掉。}
        - text: {en: "That order and all later ones are lost", zh: 它和它之后的全部丢失}
          right: {lost-acked: ">= 2"}
      reveal:
        en: "The corrupt batch and everything after it are truncated, even if acknowledged. Only another replica could restore them."
        zh: 从损坏处起全部截掉，不管有没有确认过。能补回来，靠的是别的副本。
  takeaway:
    en: "After a power loss, a log can end in a partial write. The broker detects it by length and checksum, and refetches from the leader."
    zh: 断电之后，日志末尾可能是残缺的。靠长度和校验和发现，靠副本修补。
  practice:
    settings: [log.flush.interval.messages, num.recovery.threads.per.data.dir]
    signs: {en: "After a power loss, a broker takes minutes to start, and its server log says that it is recovering segments.", zh: 断过电的 Broker 要几分钟才能启动，日志里提到正在恢复日志段。}
  notes: {en: "Kafka has no setting to skip log recovery. Ask: why does a broker start quickly after a clean shutdown?", zh: Kafka 没有跳过这一步的设置。可以追问：正常停止的 Broker 为什么能马上启动？}
