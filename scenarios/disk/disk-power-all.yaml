scenario: disk-power-all
title:
  en: The page cache is not a disk
  zh: 页缓存不是磁盘
summary:
  en: >-
    Do three copies survive a power loss? Ten orders are acknowledged by three brokers. Then the power fails in the
    whole room. What the operating systems had written back is there; the rest was only in memory, three times over.
    Killing the three processes instead loses nothing.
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
    title: {en: The power fails in the whole room, zh: 整个机房断电}
  - name: killed
    title: {en: Only the processes die, zh: 只是进程被杀}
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
    title: {en: Every record is flushed at once, zh: 每条消息立即刷盘}
    set: {'cluster.config."log.flush.interval.messages"': 1}
    faults:
      - {at: 2s, do: {power-loss: {node: brokers, keep: none}}, for: 10s}
    expect: {acked: 10, lost-acked: 0}
  - name: undisturbed
    title: {en: Nothing fails by itself, zh: 什么故障也没有}
    faults:
      - {at: 900ms, do: {disk.flush: brokers}}
    expect: {acked: 10, lost-acked: 0}
lesson:
  id: pull-the-plug
  title: {en: Pull the plug, zh: 三份副本，扛得住断电吗}
  question: {en: "Do three copies survive a power loss?", zh: 三份副本扛得住断电吗？}
  variant: killed
  minutes: 6
  needs: [who-is-in-sync]
  terms: [page-cache, fsync, replica, acks]
  show: {views: [stage], nodes: [shop, broker-1, broker-2, broker-3], metrics: [lost-acked]}
  steps:
    - say:
        en: "Ten orders, acknowledged, on three brokers. A line below an order says that it is on the disk; the others are in the [[page-cache]]."
        zh: 十笔订单都已确认，三个 Broker 上都有。下面有横线的已写入磁盘，其余的还在[[page-cache]]里。
      until: {hw.advanced: {partition: orders/0, hw: 10}, nth: 3}
      focus: [broker-1, broker-2, broker-3]
      pace: express
    - ask:
        en: "Somebody ends all three brokers at once, with kill -9, and starts them again. How many of the ten are left?"
        zh: 有人用 kill -9 同时杀掉三个 Broker，再启动它们。十笔还剩几笔？
      answers:
        - text: {en: "Ten", zh: 十笔}
          right: {lost-acked: 0}
        - text: {en: "Five: those with a line", zh: 五笔：有横线的}
          right: {lost-acked: 5}
          why: {en: "The others were in memory, but not in that of the brokers.", zh: 其余的虽在内存里，却不在 Broker 进程的内存里。}
        - text: {en: "None: nobody could save anything", zh: 没有：谁都来不及保存}
          right: {lost-acked: 10}
          why: {en: "They had been written long before, at the latest when they were acknowledged.", zh: 早就写好了：最迟在确认之前。}
      hints:
        - {en: "Whose memory is the page cache: the program's, or the operating system's?", zh: 页缓存是谁的内存：程序的，还是操作系统的？}
      until: {isr.expanded: {partition: orders/0}, nth: 2}
      focus: [broker-1, broker-2, broker-3]
      pace: express
      reveal:
        en: "Ten. The page cache belongs to the operating system, and that went on."
        zh: 十笔。页缓存属于操作系统，而操作系统一直在运行。
    - compare: power
      pace: express
      look: [acked, lost-acked]
      ask:
        en: "Once more, but now the power fails, for all three machines at once. How many are left when it is back?"
        zh: 再来一遍，这次是断电，三台机器同时断。来电之后还剩几笔？
      answers:
        - text: {en: "Ten: three copies are three copies", zh: 十笔：毕竟有三份副本}
          right: {lost-acked: 0}
          why: {en: "Three copies in memory, and one power line.", zh: 三份都在内存里，却共用一路电。}
        - text: {en: "Five", zh: 五笔}
          right: {lost-acked: 5}
        - text: {en: "None", zh: 没有}
          right: {lost-acked: 10}
          why: {en: "Some have a line: they are on the disk.", zh: 有横线的已经在磁盘上了。}
      hints:
        - {en: "Which orders are on a disk at the moment before it?", zh: 断电前一刻，哪几笔在磁盘上？}
      until: {isr.expanded: {partition: orders/0}, nth: 2}
      reveal:
        en: "Five, and the other five had been acknowledged. Kafka answers when the copies have an order, not when a disk has it."
        zh: 五笔，而丢掉的五笔都确认过。Kafka 等的是副本收到，不是磁盘写完。
    - compare: [power, flushed]
      pace: express
      look: [lost-acked, produce.latency.p50]
      ask:
        en: "The same power loss, but this time each order is forced onto the disk before it is answered. What comes of it?"
        zh: 同样断电，但这次每笔订单都先[[fsync|刷盘]]再回复。结果怎样？
      answers:
        - text: {en: "Nothing is lost, and answers take longer", zh: 一笔不丢，但响应更慢}
          right: {lost-acked: 0}
        - text: {en: "Nothing changes: a power loss takes what it wants", zh: 没区别：断电该丢的还是丢}
          right: {lost-acked: 5}
          why: {en: "What is on the disk is there when the power is back.", zh: 写到磁盘上的，来电之后还在。}
        - text: {en: "Only the last order is lost", zh: 只丢最后一笔}
          right: {lost-acked: 1}
          why: {en: "It had been acknowledged, so it was on the disk.", zh: 它确认过，所以已经在磁盘上了。}
      hints:
        - {en: "Look at the lines below the orders, left and right.", zh: 对比左右两边订单下面的横线。}
      until: {isr.expanded: {partition: orders/0}, nth: 2}
      reveal:
        en: "Nothing is lost. But every order waits for a disk: that is why it is off by default."
        zh: 一笔不丢。但每笔订单都要等磁盘，所以默认不这样做。
    - try:
        en: "Your turn, without flushing: cut the power of one broker, so that an acknowledged order is lost."
        zh: 轮到你了，不刷盘：切断一个 Broker 的电源，让已确认的订单丢失。
      in: undisturbed
      goal: {lost-acked: ">= 1"}
      acts: {allow: [power-loss], at.most: 1}
      hints:
        - {en: "Who else has the order at that moment?", zh: 那一刻还有谁存着这笔订单？}
        - {en: "You may also find that it cannot be done.", zh: 也有可能根本做不到。}
      impossible:
        en: "It cannot be done: when an order is acknowledged, another broker has it, and still has its power."
        zh: 做不到：订单确认时，另一个 Broker 也有它，而且还有电。
    - try:
        en: "And now with as many power cuts as there are brokers."
        zh: 再来：有几个 Broker，就可以断几次电。
      in: undisturbed
      goal: {lost-acked: ">= 1"}
      acts: {allow: [power-loss], at.most: 3}
      hints:
        - {en: "Wait until there are orders without a line, and stop there.", zh: 等出现没有横线的订单时停下。}
        - {en: "Nobody who has them may keep the power: cut it for all three at the same moment.", zh: 有这些订单的都不能有电：在同一刻切断三个。}
        - {en: "Chance may bring a page to a disk in time. In the menu, choose “lose all unsynced pages”.", zh: 有的页可能碰巧已落盘。请在菜单里选“未同步的页全部丢失”。}
      solution:
        - {at: 1500ms, do: {power-loss: broker-1}}
        - {at: 1500ms, do: {power-loss: broker-2}}
        - {at: 1500ms, do: {power-loss: broker-3}}
      debrief:
        en: "All at once, or it is no use. So spread the copies: other racks, other power lines, other buildings."
        zh: 必须同时断才行。所以要把副本分开：不同机架、不同电路、不同机房。
  takeaway:
    en: "A killed broker still has all that it wrote. A power loss takes what no disk has; copies help, unless it hits all of them."
    zh: 被杀的 Broker，写过的都还在；断电会丢掉没落盘的。副本能兜底，除非全都断电。
  practice:
    settings: [log.flush.interval.messages, flush.messages, broker.rack, min.insync.replicas]
    signs:
      en: "After a power loss of a whole site the newest acknowledged records are missing, and consumers are told that their committed offsets are out of range."
      zh: 整个机房断电后，最新的已确认消息不见了，消费者发现自己已提交的偏移量超出了范围。
  simplified:
    en: "The first five were written to the disks by hand. By itself Linux writes what is older than half a minute, so a power loss takes the last half minute."
    zh: 这里前五笔是手动写回磁盘的。Linux 自己会写回超过半分钟的内容，所以断电丢的是最近半分钟。
  notes:
    en: "Usual wrong ideas: acknowledged means on a disk; kill -9 loses data; three copies are safe against everything. On the board: three machines, each with a box “memory” and a box “disk”, and one plug for all. Ask: which of your brokers share a power line, a switch, an air conditioning?"
    zh: 常见误解：确认了就是落盘了；kill -9 会丢数据；三份副本什么都不怕。板书：画三台机器，各有“内存”和“磁盘”两个格子，共用一个插头。可以追问：你们哪些 Broker 共用电源、交换机或空调？
