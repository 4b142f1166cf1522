scenario: disk-power-all
title:
  en: "Power loss on every replica"
  zh: 所有副本都断电
summary:
  en: >-
    Do three replicas survive a power loss? Ten orders are replicated to three brokers and acknowledged. Then the whole
    data center loses power. Orders that the operating system had written to disk survive. The rest were only in the
    page cache on all three brokers, and are lost. Killing the three broker processes instead loses nothing.
  zh: 三份副本扛得住断电吗？十笔订单得到了三个 Broker 的确认，随后整个机房断电。操作系统已写回磁盘的还在；其余的虽有三份，却都只在内存里，全没了。如果只是杀掉三个进程，则一笔不丢。
group: disk
teaches: [page-cache, fsync, acks]
source: ["Kafka documentation, operations, application versus OS flush management", "redpanda.com, why fsync"]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 0}
    send:
      - {topic: orders, count: 5, every: 10ms, start: 100ms, key: customer-1, value: "order {n}"}
      - {topic: orders, count: 5, every: 10ms, start: 1s, key: customer-1, value: "order {n + 5}"}
faults:
  - {at: 900ms, do: {disk.flush: brokers}}
  - {at: 2s, do: {power-loss: {node: brokers, keep: none}}, for: 10s}
expect: {acked: 10, lost-acked: 5, lost-silent: 5}
variants:
  - name: power
    title: {en: "The whole data center loses power", zh: 整个机房断电}
  - name: killed
    title: {en: "Only the broker processes crash", zh: 只是进程被杀}
    faults:
      - {at: 900ms, do: {disk.flush: brokers}}
      - {at: 2s, do: {crash: brokers}, for: 10s}
    expect: {acked: 10, lost-acked: 0}
  - name: two-of-three
    title: {en: One rack has its own power, zh: 有一个机架独立供电}
    faults:
      - {at: 900ms, do: {disk.flush: brokers}}
      - {at: 2s, do: {power-loss: {node: [broker-1, broker-2], keep: none}}, for: 20s}
    expect: {acked: 10, lost-acked: 0}
  - name: flushed
    title: {en: "fsync after every record", zh: 每条消息立即刷盘}
    set: {'cluster.config."log.flush.interval.messages"': 1}
    faults:
      - {at: 2s, do: {power-loss: {node: brokers, keep: none}}, for: 10s}
    expect: {acked: 10, lost-acked: 0}
  - name: undisturbed
    title: {en: "No failures", zh: 什么故障也没有}
    faults:
      - {at: 900ms, do: {disk.flush: brokers}}
    expect: {acked: 10, lost-acked: 0}
lesson:
  id: pull-the-plug
  title: {en: "Crashes, power loss and the page cache", zh: 宕机、断电与页缓存}
  question: {en: "Do three replicas survive a power loss?", zh: 三份副本扛得住断电吗？}
  variant: killed
  minutes: 6
  needs: [who-is-in-sync]
  terms: [page-cache, fsync, replica, acks]
  show: {views: [disk], nodes: [shop, broker-1, broker-2, broker-3], metrics: [lost-acked]}
  steps:
    - say:
        en: "Three brokers have ten acknowledged orders. On each broker, five are on disk. The others are only in the [[page-cache|page cache]]."
        zh: 十笔订单都已确认，三个 Broker 上都有。其中五笔已写入磁盘，其余的还在[[page-cache]]里。
      until: {hw.advanced: {partition: orders/0, hw: 10}, nth: 3}
      focus: [broker-1]
      pace: express
    - ask:
        en: "An operator kills all three brokers at the same time with kill -9, then restarts them. How many of the ten orders survive?"
        zh: 有人用 kill -9 同时杀掉三个 Broker，再启动它们。十笔还剩几笔？
      show: {views: [durability]}
      answers:
        - text: {en: "Ten", zh: 十笔}
          right: {lost-acked: 0}
        - text: {en: "Five: the ones on disk", zh: 五笔：已落盘的}
          right: {lost-acked: 5}
          why: {en: "The others were in memory, but not in the broker process's memory.", zh: 其余的虽在内存里，却不在 Broker 进程的内存里。}
        - text: {en: "None: the brokers had no time to save them", zh: 没有：谁都来不及保存}
          right: {lost-acked: 10}
          why: {en: "Each order was written to the log before it was acknowledged.", zh: 早就写好了：最迟在确认之前。}
      hints:
        - {en: "Does the page cache belong to the broker process or to the operating system?", zh: 页缓存是谁的内存：程序的，还是操作系统的？}
      until: {isr.expanded: {partition: orders/0}, nth: 2}
      pace: express
      reveal:
        en: "All ten. The page cache belongs to the operating system, which kept running."
        zh: 十笔。页缓存属于操作系统，而操作系统一直在运行。
    - compare: power
      pace: express
      look: [acked, lost-acked]
      ask:
        en: "This time, all three machines lose power at the same moment. How many orders survive?"
        zh: 再来一遍，这次是断电，三台机器同时断。来电之后还剩几笔？
      answers:
        - text: {en: "Ten: there are three replicas", zh: 十笔：毕竟有三份副本}
          right: {lost-acked: 0}
          why: {en: "All three replicas have the newest orders only in memory, and they share one power supply.", zh: 三份都在内存里，却共用一路电。}
        - text: {en: "Five", zh: 五笔}
          right: {lost-acked: 5}
        - text: {en: "None", zh: 没有}
          right: {lost-acked: 10}
          why: {en: "The first five orders are on disk.", zh: 前五笔已经在磁盘上了。}
      hints:
        - {en: "Which orders are on disk just before the power fails?", zh: 断电前一刻，哪几笔在磁盘上？}
      until: {isr.expanded: {partition: orders/0}, nth: 2}
      reveal:
        en: "Five. The five lost orders had been acknowledged: acks=all waits for the in-sync replicas to have a record, not for their disks."
        zh: 五笔，而丢掉的五笔都确认过。Kafka 等的是副本收到，不是磁盘写完。
    - compare: [power, flushed]
      pace: express
      look: [lost-acked, produce.latency.p50]
      ask:
        en: "The power fails again, but this time the brokers [[fsync|fsync]] each order before they respond. What happens?"
        zh: 同样断电，但这次每笔订单都先[[fsync|刷盘]]再回复。结果怎样？
      answers:
        - text: {en: "Nothing is lost, but responses take longer", zh: 一笔不丢，但响应更慢}
          right: {lost-acked: 0}
        - text: {en: "No change: the same orders are lost", zh: 没区别：断电该丢的还是丢}
          right: {lost-acked: 5}
          why: {en: "Data that is on disk survives a power loss.", zh: 写到磁盘上的，来电之后还在。}
        - text: {en: "Only the last order is lost", zh: 只丢最后一笔}
          right: {lost-acked: 1}
          why: {en: "It was acknowledged, so it was already on disk.", zh: 它确认过，所以已经在磁盘上了。}
      hints:
        - {en: "Where is an order stored when its ack is sent?", zh: 发出确认时，订单存在哪里？}
      until: {isr.expanded: {partition: orders/0}, nth: 2}
      reveal:
        en: "Nothing is lost, but each order waits for the disk: briefly on this SSD, far longer on an HDD. So Kafka doesn't do this by default."
        zh: 一笔不丢。但每笔订单都要等磁盘：这块 SSD 很快，机械硬盘就慢得多。所以默认不这样做。
    - try:
        en: "Your turn: the brokers don't fsync. Try to lose an acknowledged order by cutting power to one broker."
        zh: 轮到你了，不刷盘：切断一个 Broker 的电源，让已确认的订单丢失。
      in: undisturbed
      goal: {lost-acked: ">= 1"}
      acts: {allow: [power-loss], at.most: 1}
      hints:
        - {en: "Which other brokers have the order at that moment?", zh: 那一刻还有谁存着这笔订单？}
        - {en: "It may not be possible.", zh: 也有可能根本做不到。}
      impossible:
        en: "It can't be done here. Once an order is acknowledged, another broker has it, and that broker still has power."
        zh: 在这里做不到：订单确认时，另一个 Broker 也有它，而且还有电。
    - try:
        en: "Now you can cut power up to three times. Lose an acknowledged order."
        zh: 再来：有几个 Broker，就可以断几次电。
      in: undisturbed
      goal: {lost-acked: ">= 1"}
      acts: {allow: [power-loss], at.most: 3}
      hints:
        - {en: "Pause when some orders are only in the page cache.", zh: 等出现仅在页缓存里的订单时停下。}
        - {en: "Every broker that has those orders must lose power before it writes them to disk. Cut power to all three.", zh: 存有这些订单的 Broker，都得在落盘之前断电：三个都切断。}
        - {en: "Some pages may reach the disk by chance. In the menu, choose “lose all unsynced pages.”", zh: 有的页可能碰巧已落盘。请在菜单里选“未同步的页全部丢失”。}
      solution:
        - {at: 1500ms, do: {power-loss: {node: broker-1, keep: none}}}
        - {at: 1500ms, do: {power-loss: {node: broker-2, keep: none}}}
        - {at: 1500ms, do: {power-loss: {node: broker-3, keep: none}}}
      debrief:
        en: "A record is lost if every replica loses power before writeback, even seconds apart. Spread replicas across racks and power supplies."
        zh: 只要每个副本都在落盘前断电，消息就会丢，不必同时。所以要把副本分开：不同机架、不同电路、不同机房。
  takeaway:
    en: "A process crash leaves the page cache intact. A power loss erases it, so unsynced records survive only if another replica still has them."
    zh: 进程被杀，页缓存还在；断电则会清空它。没落盘的消息，只能靠别的副本保住。
  practice:
    settings: [log.flush.interval.messages, flush.messages, broker.rack, min.insync.replicas]
    signs:
      en: "After a site-wide power loss, the newest acknowledged records are missing, and consumers find that their committed offsets are out of range."
      zh: 整个机房断电后，最新的已确认消息不见了，消费者发现自己已提交的偏移量超出了范围。
  simplified:
    en: "The scenario flushes the first five orders to disk explicitly. By default, Linux writes back dirty pages after about 30 seconds, so a power loss can lose about the last 30 seconds of writes."
    zh: 这里前五笔是手动写回磁盘的。Linux 自己会写回超过半分钟的内容，所以断电丢的是最近半分钟。
  notes:
    en: "Common misconceptions: acknowledged means on disk; kill -9 loses data; three replicas protect against everything. Before KIP-966, even one power loss could lose acknowledged records, if it hit the last in-sync replica (see the lesson the-last-one). On the board: draw three machines, each with a “memory” box and a “disk” box, all sharing one plug. Ask: which of your brokers share a power supply, a switch or a cooling system?"
    zh: 常见误解：确认了就是落盘了；kill -9 会丢数据；三份副本什么都不怕。KIP-966 之前，只要断电的是最后一个同步副本，一次断电就可能丢掉已确认的消息（见课程 the-last-one）。板书：画三台机器，各有“内存”和“磁盘”两个格子，共用一个插头。可以追问：你们哪些 Broker 共用电源、交换机或空调？
