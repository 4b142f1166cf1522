scenario: disk-dir-entry
title:
  en: "A segment is lost because its directory was not synced"
  zh: 刷过盘却找不到的文件
summary:
  en: >-
    Is data always safe after fsync? This broker calls fsync for every order before it responds. But a file's name is
    stored in its directory, which must also be synced. Kafka didn't do that before 3.0, so a power loss could destroy
    an entire new segment.
  zh: 刷过盘就一定安全吗？Broker 每笔订单都先刷盘再响应。可文件名存在目录里，目录也得刷盘。Kafka 3.0 之前没有这样做，一次断电就可能带走整个新日志段。
group: disk
teaches: [fsync, log-segment]
source: [KAFKA-3968, "fsync(2) of Linux"]
cluster:
  brokers: 1
  disk: {file.system: posix}
  without: [KAFKA-3968]
  topics:
    # Five orders fill a segment.
    orders: {partitions: 1, config: {flush.messages: 1, segment.bytes: 450}}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 8, every: 50ms, start: 500ms, key: customer-1, value: "order {n}"}
faults:
  - {when: {batch.acknowledged: {record: shop/8}}, do: {power-loss: {node: broker-1, keep: none}}, for: 2s}
expect: {acked: 8, lost-acked: 3, broken: [I-disk]}
variants:
  - name: today
    title: {en: "Kafka 3.0 and later: the directory is synced too", zh: Kafka 3.0 起：目录也刷盘}
    set: {cluster.without: []}
    expect: {acked: 8, lost-acked: 0}
lesson:
  id: the-new-file
  title: {en: "fsync and new log segments", zh: 刷盘与新日志段}
  minutes: 3
  needs: [pull-the-plug]
  terms: [fsync, log-segment]
  show: {views: [disk], nodes: [broker-1]}
  steps:
    - say:
        en: "This broker calls [[fsync|fsync]] for each order before it responds. Five orders filled one [[log-segment|segment]], and three more are in a new file."
        zh: 这个 Broker 每笔订单都先[[fsync|刷盘]]再响应。五笔写满一个[[log-segment]]，另外三笔在新文件里。
      until: {log.flushed: {partition: orders/0, offset: 8}}
      focus: [broker-1]
      pace: express
    - ask:
        en: "This is Kafka 2.8, which syncs files but not their directory. The power fails. How many of the eight orders survive?"
        zh: 这是 Kafka 2.8：只给文件刷盘，不给目录刷盘。断电之后，八笔订单还剩几笔？
      kind: number
      answer: leo(orders/0)
      hints:
        - {en: "The broker finds a file by its name. Where is the name stored?", zh: 文件靠名字才找得到。名字存在哪里？}
      until: end
      focus: [broker-1]
      pace: express
      reveal:
        en: "The new file is gone. Its data was on disk, but the directory entry with its name was only in memory."
        zh: 新文件没了。字节都在盘上，可它的名字存在目录里，而目录的改动还只在内存中。
    - compare: today
      show: {views: [stage]}
      focus: [broker-1]
      look: [lost-acked]
      pace: express
      ask:
        en: "Since 3.0, Kafka also syncs the directory. What is lost in the same power failure?"
        zh: 从 3.0 起，Kafka 也给目录刷盘。同样的断电会带走什么？
      answers:
        - text: {en: "The last order", zh: 最后一笔订单}
          right: {lost-acked: 1}
          why: {en: "It was synced before it was acknowledged.", zh: 它在确认之前就刷过盘了。}
        - text: {en: "The same three orders", zh: 还是那三笔}
          right: {lost-acked: 3}
          why: {en: "Their file's directory entry is now on disk.", zh: 现在找得到它们的文件了。}
        - text: {en: "Nothing", zh: 什么也带不走}
          right: {lost-acked: 0}
      hints:
        - {en: "Is anything still only in memory?", zh: 还有什么只在内存里吗？}
      reveal:
        en: "Nothing. Both the data and the directory entry are on disk before the shop gets its acknowledgment."
        zh: 什么也没丢：shop 收到成功之前，字节和名字都已落盘。
  takeaway:
    en: "A new file survives a power loss for certain only after both the file and its directory are synced."
    zh: 新文件要安全，两样都得刷盘：文件本身，和记着它名字的目录。
  practice:
    settings: [flush.messages, segment.bytes]
    signs: {en: "After a power loss, a log ends exactly at a segment boundary.", zh: 断电之后，日志恰好结束在某个日志段的末尾。}
  simplified:
    en: "This file system guarantees only what POSIX requires. ext4 saves new directory entries on any fsync, which hides the bug."
    zh: 这里的文件系统只做 POSIX 要求的事。ext4 每次刷盘都顺带保存新的文件名，掩盖了这个错误。
  notes:
    en: "Ask: an application writes a file, syncs it and renames it. Which call is missing?"
    zh: 可以追问：程序写文件、刷盘、再改名，还缺哪一步？
