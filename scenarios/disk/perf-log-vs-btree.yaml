scenario: perf-log-vs-btree
title:
  en: In order on a slow disk, here and there in memory
  zh: 慢盘上按顺序写，内存里到处写
summary:
  en: >-
    Can a disk be faster than memory? A shop writes its orders into a log on an old hard disk, and then into a database
    that lies in memory altogether. The log wins by far: it only adds at its end, many orders with one stroke. Forcing each
    order onto the disk throws all of that away.
  zh: 磁盘能比内存快吗？商店把订单写进老式硬盘上的日志，再写进完全放在内存里的数据库。日志快得多：它只在末尾追加，一笔就写很多条。而如果每笔订单都强制刷盘，这个优势就全没了。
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
    title: {en: "A log on a hard disk", zh: 日志，在机械硬盘上}
  - name: tree-memory
    title: {en: "A database in memory", zh: 数据库，在内存里}
    set: {clients.shop.database: {orders: {write: database-first}}, cluster.disk.profile: memory}
    expect: {acked: 3000, lost-acked: 0}
  - name: tree-disk
    title: {en: "A database on a hard disk", zh: 数据库，在机械硬盘上}
    set: {clients.shop.database: {orders: {write: database-first}}}
    expect:
      acked: 3000
      lost-acked: 0
      compare: [{metric: produce.throughput, variant: tree-nvme, at.most: 0.01x}]
  - name: log-synced
    title: {en: "Each order forced onto the disk", zh: 每笔订单都强制刷盘}
    set: {cluster.topics.orders.config: {flush.messages: 1}, 'clients.shop.producer."batch.size"': 0}
    expect: {acked: 3000, lost-acked: 0, metrics: {produce.throughput: "<= 200"}}
  - name: log-nvme
    title: {en: "A log on an NVMe disk", zh: 日志，在 NVMe 盘上}
    set: {cluster.disk.profile: nvme}
    expect:
      acked: 3000
      lost-acked: 0
      compare: [{metric: produce.throughput, variant: story, at.least: 0.9x, at.most: 1.1x}]
  - name: tree-nvme
    title: {en: "A database on an NVMe disk", zh: 数据库，在 NVMe 盘上}
    set: {clients.shop.database: {orders: {write: database-first}}, cluster.disk.profile: nvme}
    expect: {acked: 3000, lost-acked: 0}
lesson:
  id: disk-faster-than-memory
  title: {en: "Can a disk beat memory?", zh: 磁盘能比内存快吗}
  question: {en: "Can a disk be faster than memory?", zh: 磁盘能比内存快吗？}
  variant: log-disk
  minutes: 6
  needs: [pull-the-plug]
  terms: [log, b-tree, page-cache, fsync]
  show: {views: [stage], nodes: [shop, broker-1], metrics: [produce.throughput]}
  steps:
    - say:
        en: "A shop writes {leo(orders/0)} orders into a log, as fast as it can. The log lies on an old hard disk, with an arm that has to travel."
        zh: 商店（shop）以最快的速度把 {leo(orders/0)} 笔订单写进日志。日志存在一块老式机械硬盘上，磁头要来回移动。
      until: end
      focus: [shop, broker-1]
      pace: express
    - ask:
        en: "Now the shop has a database for its orders, and all of it lies in memory: there is no disk at all. Is that faster?"
        zh: 现在商店改用数据库存订单，而且全部放在内存里，根本没有磁盘。会更快吗？
      answers:
        - text: {en: "Much faster: memory beats any disk", zh: 快得多：内存总比磁盘快}
          right: {compare: [{metric: produce.throughput, variant: tree-memory, at.most: 0.5x}]}
          why: {en: "Memory is faster at one thing. But how many things are there to do?", zh: 单做一件事，内存确实快。可是要做多少件事呢？}
        - text: {en: "About the same", zh: 差不多}
          right: {compare: [{metric: produce.throughput, variant: tree-memory, at.least: 0.6x, at.most: 2x}]}
          why: {en: "Look at the two bars.", zh: 看看这两条横条。}
        - text: {en: "Slower than the log on the disk", zh: 比磁盘上的日志还慢}
          right: {compare: [{metric: produce.throughput, variant: tree-memory, at.least: 5x}]}
      hints:
        - {en: "A log only adds at its end. Where does a database put a new row?", zh: 日志只在末尾追加。数据库把新的一行放在哪里？}
      chart: {figure: produce.throughput, of: [log-disk, tree-memory]}
      reveal:
        en: "Slower, by far. A log takes many orders with one stroke, at its end. A [[b-tree]] has to find the place of each."
        zh: 慢得多。日志在末尾一笔就写很多条；数据库的[[b-tree]]要为每一条找位置。
    - ask:
        en: "The database moves onto the same hard disk. How many orders a second does it still take?"
        zh: 把数据库搬到同一块机械硬盘上。它每秒还能写多少笔订单？
      answers:
        - text: {en: "Some 10 000", zh: 一万左右}
          right: {compare: [{metric: produce.throughput, variant: tree-disk, at.most: 100x}]}
          why: {en: "The arm needs several thousandths of a second for each journey.", zh: 磁头每移动一次，就要好几毫秒。}
        - text: {en: "Some 1 000", zh: 一千左右}
          right: {compare: [{metric: produce.throughput, variant: tree-disk, at.least: 101x, at.most: 1000x}]}
          why: {en: "That is one journey of the arm in a thousandth of a second: it cannot.", zh: 那样磁头每毫秒就得移动一次，做不到。}
        - text: {en: "Fewer than 100", zh: 不到一百}
          right: {compare: [{metric: produce.throughput, variant: tree-disk, at.least: 5000x}]}
      hints:
        - {en: "One journey of the arm and half a turn of the disk: 12 thousandths of a second.", zh: 磁头移动一次，再等盘片转半圈：约 12 毫秒。}
        - {en: "For each order the arm goes to several places: journal, table, index.", zh: 每笔订单，磁头要去好几处：回滚日志、表、索引。}
      chart: {figure: produce.throughput, of: [log-disk, tree-memory, tree-disk]}
      reveal:
        en: "The same disk, and bars that you can hardly compare. In which order one writes matters more than what one writes on."
        zh: 同一块磁盘，差距大得几乎没法比。按什么顺序写，比写在什么上面更要紧。
    - ask:
        en: "You buy a modern disk without an arm (NVMe) for both. Who gains by it?"
        zh: 你给两边都换上没有磁头的新盘（NVMe）。谁会变快？
      answers:
        - text: {en: "The log", zh: 日志}
          right: {compare: [{metric: produce.throughput, variant: log-nvme, at.most: 0.5x}]}
          why: {en: "It hardly waited for the old one.", zh: 它本来就几乎不用等旧盘。}
        - text: {en: "The database", zh: 数据库}
          right: {compare: [{metric: produce.throughput, variant: log-nvme, at.least: 0.9x}]}
      hints:
        - {en: "Which of the two had to wait for the arm?", zh: 哪一个原来要等磁头？}
      chart: {figure: produce.throughput, of: [log-disk, log-nvme, tree-disk, tree-nvme]}
      reveal:
        en: "The database, by hundreds of times. The log needs no better disk, and is still far ahead."
        zh: 数据库，快了几百倍。日志用不着更好的盘，而且仍然遥遥领先。
    - compare: log-synced
      pace: express
      chart: {figure: produce.throughput, of: [log-disk, log-synced, tree-disk]}
      ask:
        en: "Back to the log on the hard disk. But now each order is [[fsync|forced onto the disk]] before it is answered. What is left of the speed?"
        zh: 回到机械硬盘上的日志。但现在每笔订单都先[[fsync|刷盘]]再回复。速度还剩多少？
      answers:
        - text: {en: "Nearly all: it still writes in order", zh: 几乎不变：还是按顺序写}
          right: {compare: [{metric: produce.throughput, variant: log-disk, at.least: 0.5x}]}
          why: {en: "In order, but one at a time, and each waits for the disk to turn.", zh: 顺序没变，但变成一次一笔，每笔都要等盘片转过来。}
        - text: {en: "About a tenth", zh: 十分之一左右}
          right: {compare: [{metric: produce.throughput, variant: log-disk, at.least: 0.05x, at.most: 0.4x}]}
          why: {en: "Far less.", zh: 远远不到。}
        - text: {en: "Next to nothing", zh: 几乎没有了}
          right: {compare: [{metric: produce.throughput, variant: log-disk, at.most: 0.01x}]}
      hints:
        - {en: "How often does a disk turn in a second? 120 times.", zh: 盘片一秒转多少圈？120 圈。}
      reveal:
        en: "{right: figure(produce.throughput)} instead of {figure(produce.throughput)}. So Kafka leaves the disk to the system, and safety to copies."
        zh: "从 {figure(produce.throughput)} 降到 {right: figure(produce.throughput)}。所以 Kafka 不急着落盘，安全靠副本。"
    - try:
        en: "Your turn: each answer still waits for the disk, but the shop wants 1000 orders a second. Change one setting."
        zh: 轮到你了：回复之前仍要刷盘，但商店要每秒写 1000 笔订单。只改一项配置。
      in: log-synced
      goal: {metrics: {produce.throughput: ">= 1000"}}
      acts:
        set:
          clients.shop.producer.acks: [all, 1]
          'clients.shop.producer."batch.size"': [0, 16384]
        at.most: 1
      hints:
        - {en: "There is one copy only. For whom does acks=all wait?", zh: 这里只有一份副本，acks=all 在等谁？}
        - {en: "The disk turns 120 times a second. How many orders may go with each turn?", zh: 盘片一秒转 120 圈。每转一圈，能带上几笔订单？}
      solution.set: {'clients.shop.producer."batch.size"': 16384}
      debrief:
        en: "Many orders share one journey to the disk. Databases do the same, and call it group commit."
        zh: 很多订单共用一次刷盘。数据库也这么做，叫“组提交”。
  takeaway:
    en: "The order of access matters more than the medium: in order an old disk beats memory used here and there. Syncing each record throws it away."
    zh: 访问顺序比介质更要紧：按顺序写的老硬盘，胜过到处写的内存。逐条刷盘，就把优势全丢了。
  practice:
    settings: [log.flush.interval.messages, flush.messages, flush.ms, batch.size, linger.ms]
    signs:
      en: "A broker whose LogFlushRateAndTimeMs shows thousands of flushes has somebody's flush.messages in it. Compare its request latency with that of a broker without."
      zh: 某个 Broker 的 LogFlushRateAndTimeMs 显示刷盘上千次，多半有人设了 flush.messages。把它的请求延迟和没设的 Broker 比一比。
  simplified:
    en: "A real SQLite on a simulated disk, with a transaction for each order: many rows in one transaction would be faster. Virtual time counts calls, network and disks, not what a processor computes. The log is in memory first and goes to the disk later; at 150 MB a second the disk keeps up."
    zh: 这里是真的 SQLite，运行在模拟磁盘上，每笔订单一个事务；多行合成一个事务会快一些。虚拟时间只计调用、网络和磁盘，不计处理器的运算。日志先写在内存里，稍后落盘；磁盘每秒 150 MB，跟得上。
  notes:
    en: "Usual wrong idea: disks are slow. Seeking is slow. On the board: a pile onto which letters are put, and a cabinet into which each is filed. Ask: the database is slower, so why does anybody have one? (It answers questions by key.)"
    zh: 常见误解：磁盘慢。其实慢的是寻道。板书：左边一摞信，来一封往上放一封；右边一个档案柜，每封都要归档。可以追问：数据库更慢，为什么大家还要用？（它能按键查询。）
