scenario: why-it-is-fast
title: {en: "Every performance technique enabled", zh: 让它快的每一样都开着}
summary:
  en: >-
    Why is Kafka fast? The shop writes as fast as it can, and then billing reads everything. Another consumer, desk,
    waits for returns that never arrive. Each variant turns off one technique that Kafka or the operating system uses
    for speed. The table at the end of the report shows the effect on throughput, CPU time or requests.
  zh: Kafka 为什么快？shop 全速写入，随后 billing 从头读完，还有一个消费者 desk 一直在等不会来的退货。每个变体关掉一项提速手段；报告末尾的表格告诉你代价。
group: performance
teaches: [record-batch, page-cache, partition, request]
source:
  - "Kafka documentation, design, 4.2 Persistence and 4.3 Efficiency"
cluster:
  brokers: 3
  # Random I/O can block a broker for longer than the default session timeout of 9 s.
  config: {broker.session.timeout.ms: 60000}
  network: {bandwidth: 125MB/s}
  disk: {profile: {like: hdd, latency: 100us, page.cache: 8MiB, dirty.background: 40%, dirty.limit: 95%}}
  topics:
    orders: {replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    returns: {partitions: 1, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, compression.type: lz4, batch.size: 131072}
    send: {start: 1s, topic: orders, count: 80000, key: "{n}", size: 1KB, ratio: 4}
  billing:
    instances: 0
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2]
  desk:
    consumer: {auto.offset.reset: earliest}
    assign: [returns/0]
faults:
  - {after: {batch.acknowledged: {record: shop/80000}, by: 10s}, do: {scale: {client: billing, instances: 1}}}
expect:
  guarantee: {returns: none}
  lost-acked: 0
  dup-log: 0
  compare:
    - {metric: produce.throughput, variant: no-batches, at.least: 30x}
    - {metric: produce.throughput, variant: no-compression, at.least: 3x}
    - {metric: produce.throughput, variant: no-write-behind, at.least: 15x}
    - {metric: consume.throughput, variant: no-order, at.least: 30x}
    - {metric: consume.throughput, variant: no-read-ahead, at.least: 1.5x}
    - {metric: cpu.time, variant: no-zero-copy, at.most: 0.7x}
    - {metric: requests.fetch, variant: no-long-poll, at.most: 0.2x}
    - {metric: consume.throughput, variant: one-partition, at.least: 1.5x}
variants:
  - name: no-batches
    title: {en: "Without batching", zh: 不攒批}
    set: {'clients.shop.producer."batch.size"': 0, clients.shop.send.count: 8000}
    faults: [{after: {batch.acknowledged: {record: shop/8000}, by: 10s}, do: {scale: {client: billing, instances: 1}}}]
    expect: {lost-acked: 0, guarantee: {returns: none}}
  - name: no-compression
    title: {en: "Without compression", zh: 不压缩}
    set: {'clients.shop.producer."compression.type"': none}
    expect: {lost-acked: 0, guarantee: {returns: none}}
  - name: no-write-behind
    title: {en: "Without write-behind", zh: 不用延迟写（write-behind）}
    set: {'cluster.topics.orders.config."flush.messages"': 1}
    expect: {lost-acked: 0, guarantee: {returns: none}}
  - name: no-order
    title: {en: "Without sequential I/O", zh: 随机读写磁盘}
    set: {cluster.disk.profile.pieces: 4KiB}
    # By then, everything has been written back, so only billing uses the disk.
    faults: [{after: {batch.acknowledged: {record: shop/80000}, by: 2min}, do: {scale: {client: billing, instances: 1}}}]
    expect: {lost-acked: 0, guarantee: {returns: none}}
  - name: no-read-ahead
    title: {en: "Without read-ahead", zh: 不用预读}
    set: {'cluster.disk.profile."read.ahead"': off}
    expect: {lost-acked: 0, guarantee: {returns: none}}
  - name: no-zero-copy
    title: {en: "Without zero-copy", zh: 不用零拷贝}
    set: {cluster.cpu.copies: four}
    expect: {lost-acked: 0, guarantee: {returns: none}}
  - name: no-long-poll
    title: {en: "Without long polling", zh: 不用长轮询}
    set: {'clients.desk.consumer."fetch.max.wait.ms"': 0}
    expect: {lost-acked: 0, guarantee: {returns: none}}
  - name: one-partition
    title: {en: "With one partition", zh: 只有一个分区}
    set: {cluster.topics.orders.replicas: [[1, 2, 3]], clients.billing.assign: [orders/0]}
    expect: {lost-acked: 0, guarantee: {returns: none}}
lesson:
  id: one-at-a-time
  title: {en: "Why is Kafka fast? Measuring each technique", zh: Kafka 为什么快：逐项测量}
  question: {en: "How much does each technique contribute?", zh: 每一样各快多少？}
  minutes: 8
  needs: [one-by-one-or-by-the-box, the-same-bytes, the-laggard, more-partitions]
  terms: [record-batch, page-cache, fsync, partition, pull]
  show: {views: [overview], nodes: [shop, billing, desk], metrics: [produce.throughput, consume.throughput]}
  table: true
  steps:
    - say:
        en: "Every technique is on. The shop writes large batches to brokers with hard disks, as fast as it can. Billing will read them later."
        zh: 所有优化都已开启，Broker 使用机械硬盘。shop 用大批次全速写入，之后 billing 从头读完。
      until: {batch.acknowledged: {record: shop/1}}
      focus: [shop]
      pace: express
    - compare: no-batches
      show: {views: [stage], hide: [replicas, watermarks]}
      pace: express
      focus: [shop]
      until: {batch.acknowledged: {record: shop/100}}
      look: [produce.throughput]
      ask:
        en: "Each step turns off one technique. First, batching: each order is sent separately. How fast does the shop write?"
        zh: 接下来每次少一样。先去掉批次，每笔订单单独发。shop 写得多快？
      answers:
        - text: {en: "About as fast", zh: 差不多快}
          right: {compare: [{metric: produce.throughput, variant: story, at.least: 0.5x}]}
        - text: {en: "About a tenth as fast", zh: 只有十分之一左右}
          right: {compare: [{metric: produce.throughput, variant: story, at.least: 0.05x, at.most: 0.5x}]}
          why: {en: "A batch here holds hundreds of orders, not ten.", zh: 这里一批有几百笔订单，不是十笔。}
        - text: {en: "Less than a twentieth as fast", zh: 不到二十分之一}
          right: {compare: [{metric: produce.throughput, variant: story, at.most: 0.05x}]}
      hints:
        - {en: "How many orders share the cost of a request now?", zh: 现在一个请求的开销由谁分摊？}
      reveal:
        en: "With batching, hundreds of orders shared each request. No other technique in this lesson adds as much write throughput."
        zh: 原来几百笔订单共用一个请求。对写入吞吐来说，后面哪一样都没有它重要。
    - compare: no-compression
      pace: express
      focus: [shop]
      until: {batch.acknowledged: {record: shop/2000}}
      look: [produce.throughput]
      ask:
        en: "The orders compress to a quarter of their size. How fast does the shop write without compression?"
        zh: 订单能压到四分之一。不压缩呢？
      answers:
        - text: {en: "Just as fast, and it saves CPU", zh: 一样快，而且更省 CPU}
          right: {compare: [{metric: produce.throughput, variant: story, at.least: 0.7x}]}
          why: {en: "The network and the disks now carry four times as much data.", zh: 网络和磁盘要搬的数据多了三倍。}
        - text: {en: "About a quarter as fast", zh: 大约四分之一}
          right: {compare: [{metric: produce.throughput, variant: story, at.least: 0.1x, at.most: 0.7x}]}
        - text: {en: "Less than a tenth as fast", zh: 不到十分之一}
          right: {compare: [{metric: produce.throughput, variant: story, at.most: 0.1x}]}
          why: {en: "How many times as many bytes are sent?", zh: 要搬的字节多了几倍？}
      hints:
        - {en: "What is the bottleneck when a producer sends at full speed?", zh: 全速发送时，瓶颈在哪里？}
      reveal:
        en: "Bandwidth is the bottleneck, and compressed orders use less of it."
        zh: 瓶颈在带宽，压缩后的订单占的带宽更少。
    - compare: no-write-behind
      pace: express
      focus: [shop]
      until: {batch.acknowledged: {record: shop/2000}}
      look: [produce.throughput]
      ask:
        en: "Now write-behind is off: the broker must [[fsync|fsync]] each batch to its hard disk (HDD) first. How fast does the shop write?"
        zh: "现在关闭延迟写：每个批次都要先 [[fsync]] 到机械硬盘。shop 写得多快？"
      answers:
        - text: {en: "About as fast: the disk gets the same bytes", zh: 差不多：写盘的字节一样多}
          right: {compare: [{metric: produce.throughput, variant: story, at.least: 0.5x}]}
          why: {en: "The bytes are the same, but the broker now waits for many small writes.", zh: 字节一样多，但分成许多小块，每块都要等。}
        - text: {en: "Less than a tenth as fast", zh: 不到十分之一}
          right: {compare: [{metric: produce.throughput, variant: story, at.most: 0.1x}]}
        - text: {en: "Faster: fewer writes pile up", zh: 更快：不会积压}
          right: {compare: [{metric: produce.throughput, variant: story, at.least: 1.2x}]}
          why: {en: "Writes that accumulate in the page cache reach the disk together, which is faster.", zh: 写入先积累在页缓存中，再一起落盘，这样更快。}
      hints:
        - {en: "An HDD has to seek for each fsync.", zh: 机械硬盘每次都得先找到位置。}
      reveal:
        en: "Waiting for fsync is slow. By default, Kafka relies on replicas on other brokers for durability instead."
        zh: Kafka 靠的是其他机器上的副本，而不是等磁盘。
    - compare: no-order
      pace: express
      focus: [billing]
      look: [consume.throughput]
      ask:
        en: "Now the log is scattered across the HDD in 4 KiB blocks, so reading it takes random I/O. How fast does billing read?"
        zh: 现在日志分成 4 KiB 的小块散落在机械硬盘上，顺序读写变成了随机读写。billing 读得多快？
      answers:
        - text: {en: "Half as fast", zh: 慢一半}
          right: {compare: [{metric: consume.throughput, variant: story, at.least: 0.2x}]}
          why: {en: "The disk has to seek for every block.", zh: 每读一小块，磁头都得移动一次。}
        - text: {en: "Less than a twentieth as fast", zh: 不到二十分之一}
          right: {compare: [{metric: consume.throughput, variant: story, at.most: 0.05x}]}
      hints:
        - {en: "On this HDD, a seek takes hundreds of times as long as reading one block.", zh: 移动磁头，比读一小块慢得多。}
      reveal:
        en: "This is the largest slowdown of all. Kafka's log is append-only so that reads and writes use sequential I/O."
        zh: 损失最大的就是随机读写。日志只在末尾追加，正是为了顺序读写。
    - compare: no-read-ahead
      pace: express
      focus: [billing]
      look: [consume.throughput]
      ask:
        en: "The log is sequential again, but read-ahead is off: the operating system reads one page at a time. Does billing slow down?"
        zh: 恢复顺序存放，但系统不再预读，要一页读一页。billing 能察觉吗？
      answers:
        - text: {en: "No: the reads are still sequential", zh: 不能：反正是顺序读}
          right: {compare: [{metric: consume.throughput, variant: story, at.least: 0.8x}]}
          why: {en: "Each page now needs a separate disk request.", zh: 现在每一页都是一次单独的磁盘请求。}
        - text: {en: "Yes: it reads more slowly", zh: 能：读得更慢了}
          right: {compare: [{metric: consume.throughput, variant: story, at.most: 0.8x}]}
      hints:
        - {en: "You saw the same kind of overhead without batching.", zh: 这种开销，在不攒批的订单那里见过。}
      reveal:
        en: "Small requests are the problem again, this time between the operating system and the disk."
        zh: 又是小请求的问题，这次发生在系统和磁盘之间。
    - compare: no-zero-copy
      pace: express
      focus: [billing]
      look: [consume.throughput, cpu.time]
      ask:
        en: "Kafka is known for zero-copy: it serves fetches with sendfile. How fast does billing read without it?"
        zh: Kafka 的零拷贝（sendfile）很有名。没有它，billing 读得多快？
      answers:
        - text: {en: "Nearly as fast as before", zh: 几乎和原来一样快}
          right: {compare: [{metric: consume.throughput, variant: story, at.least: 0.8x}]}
        - text: {en: "Half as fast, or less", zh: 慢一半以上}
          right: {compare: [{metric: consume.throughput, variant: story, at.most: 0.8x}]}
          why: {en: "The disk and the network are slower than memory.", zh: 磁盘和网络比内存慢。}
      hints:
        - {en: "What is billing waiting for: copies in memory, or the disk?", zh: billing 在等什么：内存里的拷贝，还是磁盘？}
      reveal:
        en: "Nearly as fast. Zero-copy saves CPU time, so a broker can serve more consumers before its CPU becomes the bottleneck."
        zh: 几乎一样快。零拷贝省的是 CPU 时间，Broker 因此能服务更多消费者。
    - compare: no-long-poll
      pace: express
      focus: [desk]
      look: [requests.fetch]
      ask:
        en: "Another consumer, desk, waits for returns. Without long polling, the broker responds even when it has no records. What increases?"
        zh: 另一个消费者 desk 在等退货消息。关闭长轮询后，没有消息 Broker 也立刻响应。什么变多了？
      answers:
        - text: {en: "Nothing: there are no returns", zh: 什么也没多：没有退货}
          right: {compare: [{metric: requests.fetch, variant: story, at.most: 1.5x}]}
          why: {en: "Desk keeps fetching, and keeps getting empty responses.", zh: 可是“没有”也要一遍遍地问和答。}
        - text: {en: "The number of requests, by several times", zh: 请求数，多了好几倍}
          right: {compare: [{metric: requests.fetch, variant: story, at.least: 3x}]}
      hints:
        - {en: "What does a consumer do after an empty response?", zh: 收到空的响应后，消费者会做什么？}
      reveal:
        en: "The extra fetches all come back empty. With long polling, an idle consumer costs almost nothing."
        zh: 多出来的拉取请求全是空的。有了长轮询，空闲的消费者几乎没有开销。
    - compare: one-partition
      pace: express
      focus: [billing]
      look: [consume.throughput]
      ask:
        en: "Finally, the topic has one partition instead of three. How much of its throughput does billing keep?"
        zh: 最后：三个分区变成一个。billing 的吞吐还剩多少？
      answers:
        - text: {en: "All of it: there is only one consumer anyway", zh: 不变：反正只有一个消费者}
          right: {compare: [{metric: consume.throughput, variant: story, at.least: 0.8x}]}
          why: {en: "There is one consumer, but it was reading from three disks in parallel.", zh: 消费者是一个，但刚才有三块磁盘为它工作。}
        - text: {en: "Half or less", zh: 一半或更少}
          right: {compare: [{metric: consume.throughput, variant: story, at.most: 0.8x}]}
      hints:
        - {en: "How many brokers can serve its fetches now?", zh: 现在有几个 Broker 能回答它？}
      reveal:
        en: "Billing now reads from one broker and one disk. The table is complete. Which row surprised you most?"
        zh: 只剩一个 Broker、一块磁盘。表格完整了：哪一行最让你意外？
  takeaway:
    en: "No single technique makes Kafka fast. Most of its throughput comes from sequential I/O and from batching many small operations together."
    zh: Kafka 快不靠某一招。高吞吐主要来自顺序读写，以及把许多小操作合成少数大操作。
  practice:
    settings: [batch.size, linger.ms, compression.type, log.flush.interval.messages, fetch.max.wait.ms, num.partitions]
    signs:
      en: "Find the bottleneck first: network, disk, CPU or request rate. A technique speeds up a cluster only if it relieves that bottleneck."
      zh: 先找瓶颈：网络、磁盘、CPU，还是请求数。只有针对瓶颈的那一行，才会让集群变快。
  simplified:
    en: "The scenario is scaled down: 80 MB of orders, 8 MiB of page cache per broker, HDDs and a 1 Gbit/s network. Without batching, the shop sends a tenth as many orders. Compression takes no time here. docs/reference/trace.md compares the rows with published measurements."
    zh: 按比例缩小：80 MB 订单，每个 Broker 8 MiB 页缓存，机械硬盘，1 Gbit/s 网络。不攒批时只发十分之一的订单；压缩在这里不花时间。docs/reference/trace.md 把每一行和公开的测量结果作了对照。
  notes:
    en: "Before the lesson, have the class guess a factor for each row. `brokerscope run why-it-is-fast` prints the same table. Use --set to change the hardware (an SSD, or ten times the bandwidth) and see which rows matter then."
    zh: 上课前让每个人先给每一行写下一个倍数。`brokerscope run why-it-is-fast` 会打印同一张表；用 --set 换一种机器（固态硬盘、快十倍的网络），就会看到别的行变得重要。
