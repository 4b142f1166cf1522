scenario: log-find-offset
title:
  en: "Offset lookup with segments and a sparse index"
  zh: 先找段，再查索引，只读几十 KB
summary:
  en: >-
    How does Kafka find one record in a huge log? The log is split into segment files, each named after its base offset
    and each with a sparse index. The broker picks the segment, looks up a nearby position in the index and reads a few
    kilobytes, however long the log is. To search by timestamp, it first uses a time index to get an offset.
  zh: 日志那么大，怎么找到其中一条消息？日志分成许多文件，以各自的第一个偏移量命名，旁边还有一份稀疏索引。Broker 打开对应的文件，跳到附近，只读几十 KB，和日志多长无关。按时间找时，另有一份索引先查出偏移量。
group: disk
teaches: [offset, log, log-segment]
source: ["Kafka documentation, implementation, 5.4 log", "Kafka source, LogSegment.translateOffset and findOffsetByTimestamp"]
cluster:
  brokers: 1
  config: {group.initial.rebalance.delay.ms: 0}
  # The page cache holds the newest fifth of the log. Older records are read from disk.
  disk: {profile: {like: ssd, page.cache: 2MiB}}
  topics:
    orders: {partitions: 1, config: {segment.bytes: 2MB, index.interval.bytes: 4096}}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {topic: orders, rate: 10000/s, to: 1s, size: 1KB}
  clerk:
    instances: 0
    consumer: {group.id: clerk, enable.auto.commit: false, max.partition.fetch.bytes: 1, max.poll.records: 1}
    subscribe: [orders]
    process: {takes: 100ms, commit: never}
faults:
  - {at: 4s, do: {reset-offsets: {group: clerk, topic: orders, to: 4710}}}
  - {at: 4.5s, do: {scale: {client: clerk, instances: 1}}}
# Stop when the clerk has received its record.
until: {record.polled: {node: clerk}}
settle: none
expect:
  lost-delivery: ">= 4710"
  waiting: 5290
  acked: 10000
  polled: 1
  lost-acked: 0
  metrics: {device.reads.bytes: "<= 64KiB"}
  compare:
    - {metric: device.reads.bytes, variant: no-index, at.most: 0.2x}
variants:
  - name: by-number
    title: {en: "10,000 orders, by offset", zh: 一万笔订单，按偏移量找}
  - name: longer
    title: {en: "30,000 orders, by offset", zh: 三万笔订单，按偏移量找}
    set: {clients.shop.send.to: 3s}
    expect: {acked: 30000, polled: 1, lost-acked: 0, lost-delivery: ">= 4710", waiting: 25290, metrics: {device.reads.bytes: "<= 64KiB"}}
  - name: by-time
    title: {en: "10,000 orders, by timestamp", zh: 一万笔订单，按时间戳找}
    set: {clients.clerk.seek: 471ms}
    expect: {acked: 10000, polled: 1, lost-acked: 0, lost-delivery: ">= 4710", waiting: 5290, metrics: {device.reads.bytes: "<= 64KiB"}}
  - name: no-index
    title: {en: "An almost empty index", zh: 索引里几乎没有条目}
    set: {'cluster.topics.orders.config."index.interval.bytes"': 2MB}
    expect: {acked: 10000, polled: 1, lost-acked: 0, lost-delivery: ">= 4710", waiting: 5290, metrics: {device.reads.bytes: ">= 400KiB"}}
lesson:
  id: find-number-4711
  title: {en: "Finding a record by offset or timestamp", zh: 按偏移量或时间戳查找消息}
  question: {en: "How does Kafka find one record in a huge log?", zh: 日志那么大，怎么找到其中一条消息？}
  variant: by-number
  minutes: 6
  needs: [four-offsets]
  terms: [offset, log, log-segment, offset-index, page-cache]
  show: {views: [disk], nodes: [shop, broker-1, clerk], metrics: [device.reads.bytes]}
  steps:
    - say:
        en: "This log has {leo(orders/0)} orders of 1 KB each, split into 2 MB files called [[log-segment|segments]]. Only the newest orders are in memory."
        zh: 一份日志里有 {leo(orders/0)} 笔订单，每笔 1 KB。它分成一个个 2 MB 的文件，叫[[log-segment]]。内存里只有最新的部分。
      until: {batch.acknowledged: {record: shop/10000}}
      focus: [broker-1]
      pace: express
    - ask:
        en: "A clerk wants order 4711, at [[offset|offset]] 4710. How much does the broker read from disk to find it?"
        zh: 客服（clerk）要找订单 4711，[[offset]]是 4710。Broker 要从磁盘读多少才能找到它？
      answers:
        - text: {en: "The whole log: 10 MB", zh: 整份日志：10 MB}
          right: {metrics: {device.reads.bytes: ">= 10MB"}}
          why: {en: "Offsets always increase, so the broker never needs to read the later records.", zh: 偏移量只增不减，后面的根本不用看。}
        - text: {en: "Everything before it: almost 5 MB", zh: 它前面的全部：将近 5 MB}
          why: {en: "The broker doesn't scan from the start of the log.", zh: 它不是从头开始读的。}
        - text: {en: "The segment that contains it: 2 MB", zh: 它所在的那一段：2 MB}
          why: {en: "That is about fifty times more than it needs.", zh: 这也多读了几十倍。}
        - text: {en: "Less than 100 KB", zh: 不到 100 KB}
          right: {metrics: {device.reads.bytes: "< 100KB"}}
      hints:
        - {en: "How do you find a word in a thick dictionary?", zh: 在一本厚厚的字典里，你怎么找一个字？}
        - {en: "The log is sorted by offset. How does that help a search?", zh: 日志按偏移量排好了序，这一点能怎么利用？}
      until: end
      focus: [shop/4711]
      recap: true
      pace: express
      reveal:
        en: "Just {figure(device.reads.bytes)}, including the order and its neighbors. The clerk skipped the earlier orders, so the broker never read them."
        zh: 只读了 {figure(device.reads.bytes)}，其中还包括这笔订单和它的邻居。客服跳过了前面的订单，Broker 也就没有读它们。
    - ask:
        en: "Each segment is named after its base (first) offset: 0, 1968, 3936, 5904, 7872… Which one does the broker open for offset 7000?"
        zh: 文件以第一个偏移量命名：0、1968、3936、5904、7872……要找偏移量 7000，Broker 打开哪一个？
      answers:
        - text: {en: "All of them, one by one", zh: 逐个打开}
          why: {en: "The file names are enough to pick one.", zh: 看文件名就够了。}
        - text: {en: "5904", zh: "5904"}
          right: true
        - text: {en: "7872", zh: "7872"}
          why: {en: "That segment starts after offset 7000.", zh: 它是从 7000 之后才开始的。}
      hints:
        - {en: "Which is the last segment that starts at or before 7000?", zh: 不晚于 7000 开始的最后一个是哪个？}
      focus: [shop/7001]
      reveal:
        en: "The name identifies the segment. A binary search of its sparse [[offset-index|offset index]] gives a nearby position, and the broker scans from there."
        zh: "看名字就知道是哪个文件；再二分查找它的[[offset-index|稀疏索引]]，得知从哪个字节附近读起。"
    - compare: longer
      pace: express
      chart: {figure: device.reads.bytes, of: [by-number, longer]}
      ask:
        en: "Now the log is three times as long. How much does the same lookup read?"
        zh: 日志长到原来的三倍，再找一次同一条。这次要读多少？
      answers:
        - text: {en: "Three times as much", zh: 三倍}
          right: {compare: [{metric: device.reads.bytes, variant: by-number, at.least: 2x}]}
          why: {en: "There are more segments, but the broker still reads only one.", zh: 文件多了，但打开的还是一个。}
        - text: {en: "The same amount", zh: 和原来一样}
          right: {compare: [{metric: device.reads.bytes, variant: by-number, at.most: 1.5x}]}
      hints:
        - {en: "How many segments does the broker read now?", zh: 现在它要打开几个文件？}
      reveal:
        en: "Still {right: figure(device.reads.bytes)}. A longer log has more segments, but picking one is an O(log n) search in memory."
        zh: "还是 {right: figure(device.reads.bytes)}。订单多了只是文件多了，选文件是内存里 O(log n) 的查找。"
    - compare: by-time
      pace: express
      chart: {figure: device.reads.bytes, of: [by-number, by-time]}
      ask:
        en: "Now the clerk has a timestamp instead of an offset, and wants the first order after 0.471 s. What does the broker do?"
        zh: 这次客服不知道编号，只知道时间：0.471 秒之后的第一笔。Broker 会怎么做？
      answers:
        - text: {en: "Scans every order and checks its timestamp", zh: 读出所有订单，逐条看时间}
          right: {metrics: {device.reads.bytes: ">= 4MB"}}
          why: {en: "That would read half of the log for every lookup.", zh: 那样每问一次都要读半份日志。}
        - text: {en: "Rejects the request: only offsets are searchable", zh: 拒绝：只能按偏移量找}
          right: {polled: 0}
          why: {en: "Consumers can search by timestamp with offsetsForTimes().", zh: 消费者可以按时间问：offsetsForTimes()。}
        - text: {en: "Uses a second index that maps timestamps to offsets", zh: 另有一份索引，从时间查到偏移量}
          right: {polled: 1, metrics: {device.reads.bytes: "< 100KB"}}
      hints:
        - {en: "Timestamps almost always increase along the log, too.", zh: 沿着日志往后，时间几乎总是递增的。}
      reveal:
        en: "Each segment has two indexes: timestamp to offset, and offset to file position. The broker reads {right: figure(device.reads.bytes)}."
        zh: "每段有两份索引：时间查到偏移量，偏移量查到文件中的位置。共读 {right: figure(device.reads.bytes)}。"
    - try:
        en: "Your turn: make the same lookup ten times as expensive, so that it reads more than 400 KB. Change one setting."
        zh: 轮到你了：让同一次查找贵十倍，读超过 400 KB。只改一项配置。
      goal: {metrics: {device.reads.bytes: ">= 400KiB"}}
      acts:
        set:
          'cluster.topics.orders.config."segment.bytes"': [2MB, 1MB]
          'cluster.topics.orders.config."index.interval.bytes"': [4096, 2MB]
          'clients.clerk.consumer."max.poll.records"': [1, 500]
        at.most: 1
      hints:
        - {en: "What lets the broker jump to the middle of a segment?", zh: Broker 靠什么跳到文件中间？}
        - {en: "index.interval.bytes sets how many bytes are appended between index entries.", zh: index.interval.bytes 规定每隔多少字节记一个条目。}
      solution.set: {'cluster.topics.orders.config."index.interval.bytes"': 2MB}
      debrief:
        en: "Without index entries, the broker scans the segment from the start. A sparse index is cheap: one 8-byte entry per 4 KB of log."
        zh: 没有条目，就只能从文件开头读起。稀疏索引每 4 KB 记一条，一条才 8 字节，几乎不占地方。
  takeaway:
    en: "The broker picks a segment, searches its sparse index and reads a little. The search is O(log n); the disk read doesn't grow with the log."
    zh: 选日志段，查稀疏索引，读一小段。查找是 O(log n)；日志再大，读盘的量也不变。
  practice:
    settings: [segment.bytes, index.interval.bytes, segment.index.bytes]
    signs:
      en: "In a partition's directory, each segment has a .log, an .index and a .timeindex file, named after its base offset. kafka-dump-log prints their contents."
      zh: 分区目录里，每个日志段有 .log、.index、.timeindex 三个文件，以第一个偏移量命名。用 kafka-dump-log 可以打印内容。
  simplified:
    en: "A segment is 1 GB by default, and this log is about a thousand times smaller than a real one. Each batch here has 16 orders. The index has at most one entry per batch, and the broker reads whole batches."
    zh: 默认每段 1 GB，这里的日志比真实的小一千倍。这里每 16 笔订单一个批次，每个批次最多一个索引条目，读取也以整批为单位。
  notes:
    en: "Common misconceptions: a queue must be read from the start; the index lists every record. On the board: draw three drawers labeled 0, 2000 and 4000, each with a few tabs. Have a student find card 4711, and count what they touch. Ask: why is there no index by key?"
    zh: 常见误解：队列只能从头读；索引里有每一条消息。板书：画三个抽屉，标上 0、2000、4000，每个里面插几张标签；请一个人找出 4711 号卡片，数一数碰过多少。可以追问：为什么没有按键的索引？
