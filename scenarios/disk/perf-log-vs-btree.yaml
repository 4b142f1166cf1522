scenario: perf-log-vs-btree
title:
  en: "Log vs. B-tree: batching, sequential I/O and random I/O"
  zh: 日志与 B 树：批量、顺序读写与随机读写
summary:
  en: >-
    Can a disk be faster than memory? A shop writes its orders to a log on a hard disk, and then to an in-memory
    database. The log has far higher throughput, and in this run the reason is batching: it appends many orders at a
    time to the page cache, while the database commits one row at a time. On the hard disk, the database also pays for
    fsync and random I/O. An fsync for every order removes most of the log's advantage.
  zh: 磁盘能比内存快吗？商店把订单写进机械硬盘上的日志，再写进完全放在内存里的数据库。日志的吞吐高得多，在这里靠的是批量：它一次往页缓存里写入多条，而数据库逐行提交。搬到机械硬盘上，数据库还要付出刷盘和随机读写的代价。如果每笔订单都强制刷盘，日志的优势就所剩无几。
group: disk
teaches: [log, fsync, page-cache]
source: ["Kafka documentation, design, 4.2 persistence, “Don't fear the filesystem!”", "Kafka documentation, operations, application versus OS flush management"]
cluster:
  brokers: 1
  disk: {profile: hdd}
  topics:
    orders: {partitions: 1}
clients:
  shop:
    producer: {acks: all, linger.ms: 5, batch.size: 16384, enable.idempotence: false}
    send: {topic: orders, count: 3000, size: 100B}
expect:
  acked: 3000
  lost-acked: 0
  compare:
    - {metric: produce.throughput, variant: tree-memory, at.least: 5x}
    - {metric: produce.throughput, variant: tree-disk, at.least: 5000x}
    - {metric: produce.throughput, variant: log-synced, at.least: 1000x}
variants:
  - name: log-disk
    title: {en: "Log on an HDD", zh: 日志，在机械硬盘上}
  - name: tree-memory
    title: {en: "Database in memory", zh: 数据库，在内存里}
    set: {clients.shop.database: {orders: {write: database-first}}, cluster.disk.profile: memory}
    expect: {acked: 3000, lost-acked: 0}
  - name: tree-disk
    title: {en: "Database on an HDD", zh: 数据库，在机械硬盘上}
    set: {clients.shop.database: {orders: {write: database-first}}}
    expect:
      acked: 3000
      lost-acked: 0
      compare: [{metric: produce.throughput, variant: tree-nvme, at.most: 0.01x}]
  - name: log-synced
    title: {en: "Log with an fsync per order", zh: 每笔订单都强制刷盘}
    set: {cluster.topics.orders.config: {flush.messages: 1}, 'clients.shop.producer."batch.size"': 0}
    expect: {acked: 3000, lost-acked: 0, metrics: {produce.throughput: "<= 200"}}
  - name: log-nvme
    title: {en: "Log on an NVMe SSD", zh: 日志，在 NVMe 盘上}
    set: {cluster.disk.profile: nvme}
    expect:
      acked: 3000
      lost-acked: 0
      compare: [{metric: produce.throughput, variant: story, at.least: 0.9x, at.most: 1.1x}]
  - name: tree-nvme
    title: {en: "Database on an NVMe SSD", zh: 数据库，在 NVMe 盘上}
    set: {clients.shop.database: {orders: {write: database-first}}, cluster.disk.profile: nvme}
    expect: {acked: 3000, lost-acked: 0}
lesson:
  id: disk-faster-than-memory
  title: {en: "Log vs. B-tree: sequential and random I/O", zh: 日志与 B 树：顺序读写与随机读写}
  question: {en: "Can a disk be faster than memory?", zh: 磁盘能比内存快吗？}
  variant: log-disk
  minutes: 6
  needs: [pull-the-plug]
  terms: [log, b-tree, page-cache, fsync]
  show: {views: [disk], nodes: [shop, broker-1], metrics: [produce.throughput]}
  steps:
    - say:
        en: "A shop writes {leo(orders/0)} orders to a log as fast as it can. The log is on a hard disk (HDD), where every seek takes milliseconds."
        zh: 商店（shop）以最快的速度把 {leo(orders/0)} 笔订单写进日志。日志存在一块老式机械硬盘上，磁头要来回移动。
      until: end
      focus: [shop, broker-1]
      pace: express
    - ask:
        en: "Now the shop writes each order to a database that is entirely in memory, with no disk at all. Is that faster?"
        zh: 现在商店改用数据库存订单，而且全部放在内存里，根本没有磁盘。会更快吗？
      answers:
        - text: {en: "Much faster: memory beats any disk", zh: 快得多：内存总比磁盘快}
          right: {compare: [{metric: produce.throughput, variant: tree-memory, at.most: 0.5x}]}
          why: {en: "Each memory access is faster, but the number of operations matters too.", zh: 单做一件事，内存确实快。可是要做多少件事呢？}
        - text: {en: "About the same", zh: 差不多}
          right: {compare: [{metric: produce.throughput, variant: tree-memory, at.least: 0.6x, at.most: 2x}]}
          why: {en: "Compare the two bars.", zh: 看看这两条横条。}
        - text: {en: "Slower than the log on the HDD", zh: 比磁盘上的日志还慢}
          right: {compare: [{metric: produce.throughput, variant: tree-memory, at.least: 5x}]}
      hints:
        - {en: "The log receives orders in batches. How many orders does the database commit at a time?", zh: 日志是成批收到订单的。数据库一次提交几笔？}
      chart: {figure: produce.throughput, of: [log-disk, tree-memory]}
      reveal:
        en: "Much slower, and the reason is batching, not the disk. The log appends many orders at a time; this database commits one row at a time."
        zh: 慢得多。差别在批量，不在磁盘：日志一次写入多条，这个数据库却逐行提交。
    - ask:
        en: "Now the database is on the same kind of HDD. How many orders per second can it write?"
        zh: 把数据库搬到同一块机械硬盘上。它每秒还能写多少笔订单？
      answers:
        - text: {en: "About 10,000", zh: 一万左右}
          right: {compare: [{metric: produce.throughput, variant: tree-disk, at.most: 100x}]}
          why: {en: "Each seek takes several milliseconds.", zh: 磁头每移动一次，就要好几毫秒。}
        - text: {en: "About 1,000", zh: 一千左右}
          right: {compare: [{metric: produce.throughput, variant: tree-disk, at.least: 101x, at.most: 1000x}]}
          why: {en: "That would allow only one millisecond per order, which is less than a single seek.", zh: 那样磁头每毫秒就得移动一次，做不到。}
        - text: {en: "Fewer than 100", zh: 不到一百}
          right: {compare: [{metric: produce.throughput, variant: tree-disk, at.least: 5000x}]}
      hints:
        - {en: "One seek plus half a rotation takes about 12 ms.", zh: 磁头移动一次，再等盘片转半圈：约 12 毫秒。}
        - {en: "Each order needs writes in several places: the journal, the table and the index.", zh: 每笔订单，磁头要去好几处：回滚日志、表、索引。}
      chart: {figure: produce.throughput, of: [log-disk, tree-memory, tree-disk]}
      reveal:
        en: "Each commit waits for random I/O to the journal and the [[b-tree|B-tree]]. The log appends to the page cache, which is written out sequentially later."
        zh: "每次提交都要等回滚日志和 [[b-tree|B 树]]的随机读写。日志只追加到页缓存，稍后再顺序落盘。"
    - ask:
        en: "You move both to an NVMe SSD, which has no seek time. Which one gets faster?"
        zh: 你给两边都换上没有磁头的新盘（NVMe）。谁会变快？
      answers:
        - text: {en: "The log", zh: 日志}
          right: {compare: [{metric: produce.throughput, variant: log-nvme, at.most: 0.5x}]}
          why: {en: "The log writes to the page cache, so it wasn't waiting for the HDD.", zh: 日志写的是页缓存，本来就不用等旧盘。}
        - text: {en: "The database", zh: 数据库}
          right: {compare: [{metric: produce.throughput, variant: log-nvme, at.least: 0.9x}]}
      hints:
        - {en: "Which one was waiting for seeks?", zh: 哪一个原来要等磁头？}
      chart: {figure: produce.throughput, of: [log-disk, log-nvme, tree-disk, tree-nvme]}
      reveal:
        en: "The database gets hundreds of times faster. The log doesn't need a faster disk, and its throughput is still much higher."
        zh: 数据库，快了几百倍。日志用不着更好的盘，吞吐仍然遥遥领先。
    - compare: log-synced
      pace: express
      chart: {figure: produce.throughput, of: [log-disk, log-synced, tree-disk]}
      ask:
        en: "Back to the log on the HDD. Now batching is off, and the broker calls [[fsync|fsync]] before each response. How much throughput is left?"
        zh: "回到机械硬盘上的日志。现在不再攒批，每笔订单都先[[fsync|刷盘]]再回复。吞吐还剩多少？"
      answers:
        - text: {en: "Almost all: the writes are still sequential", zh: 几乎不变：还是按顺序写}
          right: {compare: [{metric: produce.throughput, variant: log-disk, at.least: 0.5x}]}
          why: {en: "They are sequential, but each one now waits for the disk to rotate.", zh: 顺序没变，但变成一次一笔，每笔都要等盘片转过来。}
        - text: {en: "About a tenth", zh: 十分之一左右}
          right: {compare: [{metric: produce.throughput, variant: log-disk, at.least: 0.05x, at.most: 0.4x}]}
          why: {en: "Far less.", zh: 远远不到。}
        - text: {en: "Almost none", zh: 几乎没有了}
          right: {compare: [{metric: produce.throughput, variant: log-disk, at.most: 0.01x}]}
      hints:
        - {en: "The disk rotates 120 times per second.", zh: 盘片一秒转多少圈？120 圈。}
      reveal:
        en: "It drops from {figure(produce.throughput)} to {right: figure(produce.throughput)}. That is why Kafka lets the OS flush, and relies on replication for durability."
        zh: "从 {figure(produce.throughput)} 降到 {right: figure(produce.throughput)}。所以 Kafka 不急着落盘，安全靠副本。"
    - try:
        en: "Your turn: every response still waits for an fsync, but the shop needs 1,000 orders per second. Change one setting."
        zh: 轮到你了：回复之前仍要刷盘，但商店要每秒写 1000 笔订单。只改一项配置。
      in: log-synced
      goal: {metrics: {produce.throughput: ">= 1000"}}
      acts:
        set:
          clients.shop.producer.acks: [all, 1]
          'clients.shop.producer."batch.size"': [0, 16384]
        at.most: 1
      hints:
        - {en: "There is only one replica. What does acks=all wait for?", zh: 这里只有一份副本，acks=all 在等谁？}
        - {en: "The disk rotates 120 times per second. How many orders could each fsync cover?", zh: 盘片一秒转 120 圈。每转一圈，能带上几笔订单？}
      solution.set: {'clients.shop.producer."batch.size"': 16384}
      debrief:
        en: "All the orders in a batch share one fsync. Databases do the same thing and call it group commit."
        zh: 很多订单共用一次刷盘。数据库也这么做，叫“组提交”。
  takeaway:
    en: "This log wins by batching and by not waiting for the disk. Its appends are also sequential I/O, far faster on an HDD than random I/O."
    zh: 这里日志赢在批量写入、不等磁盘。追加还是顺序写，在机械硬盘上比随机读写快得多。
  practice:
    settings: [log.flush.interval.messages, flush.messages, flush.ms, batch.size, linger.ms]
    signs:
      en: "If LogFlushRateAndTimeMs shows thousands of flushes on a broker, flush.messages is probably set. Compare its request latency with that of a broker without the setting."
      zh: 某个 Broker 的 LogFlushRateAndTimeMs 显示刷盘上千次，多半有人设了 flush.messages。把它的请求延迟和没设的 Broker 比一比。
  simplified:
    en: "Sequential disk access can be faster than random memory access, but this run doesn't measure that. It shows batching: with batch.size=0, the log is slower than the in-memory database. The database is real SQLite on a simulated disk, with one transaction per order; many rows per transaction would be faster. Virtual time covers calls, the network and disks, but not CPU time. The orders are still in the page cache when the log's run ends; at 150 MB/s, the disk could keep up."
    zh: 顺序访问磁盘有可能比随机访问内存还快，但这里测的不是这一点，而是批量：batch.size=0 时，日志比内存数据库还慢。数据库是真的 SQLite，运行在模拟磁盘上，每笔订单一个事务；多行合成一个事务会快一些。虚拟时间只计调用、网络和磁盘，不计处理器的运算。日志这次运行结束时，订单还在页缓存里；磁盘每秒 150 MB，跟得上。
  notes:
    en: "Common misconception: disks are slow. Seeks are slow; sequential I/O is fast. On the board: draw a pile where each new letter goes on top, and a cabinet where each letter must be filed. Ask: if the database is slower, why use one? (It can look up rows by key.)"
    zh: 常见误解：磁盘慢。其实慢的是寻道。板书：左边一摞信，来一封往上放一封；右边一个档案柜，每封都要归档。可以追问：数据库更慢，为什么大家还要用？（它能按键查询。）
