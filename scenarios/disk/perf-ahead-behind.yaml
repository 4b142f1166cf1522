scenario: perf-ahead-behind
title:
  en: "Read-ahead and write-behind in the page cache"
  zh: 页缓存的预读与延迟写
summary:
  en: >-
    How many disk writes do 10,000 small appends take? About sixty. The operating system buffers writes in the page
    cache and writes them to disk later in large chunks (write-behind). For sequential reads, it loads the next chunk
    before it is requested (read-ahead). Write-behind has a risk: a power loss erases data that is not yet on disk.
  zh: 一万次小写入，磁盘要写多少次？大约六十次：操作系统先把内容留在页缓存，再成块写到磁盘（延迟写）。顺序读时，它会提前读好下一块（预读）。延迟写有风险：一断电，还没落盘的就没了。
group: disk
teaches: [page-cache, fsync]
source: ["Kafka documentation, design, 4.2 persistence", "Linux kernel documentation, admin-guide/sysctl/vm.rst"]
cluster:
  brokers: 1
  # The page cache is small, so the consumer has to read from disk.
  disk: {profile: {like: hdd, page.cache: 1MiB}}
  topics:
    # Like Kafka's default, which does not fsync on append: this run never reaches a million records.
    orders: {partitions: 1, config: {flush.messages: 1000000}}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 0, enable.idempotence: false, delivery.timeout.ms: 10min}
    send: {topic: orders, rate: 1000/s, to: 10s, size: 100B}
  report:
    instances: 0
    consumer: {auto.offset.reset: earliest, max.partition.fetch.bytes: 4KiB}
    assign: [orders/0]
faults:
  - {after: {batch.acknowledged: {record: shop/10000}, by: 1s}, do: {scale: {client: report, instances: 1}}}
expect:
  acked: 10000
  polled: 10000
  lost-acked: 0
  metrics: {device.writes: "<= 99", device.reads: "<= 49"}
  compare:
    - {metric: device.writes, variant: synced, at.most: 0.02x}
    - {metric: device.reads, variant: no-read-ahead, at.most: 0.1x}
variants:
  - name: ordinary
    title: {en: "Read-ahead and write-behind", zh: 有预读和延迟写}
  - name: no-read-ahead
    title: {en: "No read-ahead", zh: 不预读}
    set: {'cluster.disk.profile."read.ahead"': off}
    expect: {acked: 10000, polled: 10000, lost-acked: 0, metrics: {device.reads: ">= 200"}}
  - name: synced
    title: {en: "No write-behind", zh: 不用延迟写}
    set: {'cluster.topics.orders.config."flush.messages"': 1}
    expect: {acked: 10000, polled: 10000, lost-acked: 0, metrics: {device.writes: ">= 9000"}}
  - name: power
    title: {en: "Power loss after the last order", zh: 最后一笔之后断电}
    faults:
      - {when: {batch.acknowledged: {record: shop/10000}}, do: {power-loss: {node: broker-1, keep: none}}, for: 2s}
    expect: {acked: 10000, lost-acked: ">= 1", waiting: ">= 1"}
lesson:
  id: ahead-and-behind
  title: {en: "Read-ahead and write-behind", zh: 预读与延迟写}
  question: {en: "How many disk writes do 10,000 small appends take?", zh: 一万次小写入，磁盘要写多少次？}
  variant: ordinary
  minutes: 6
  needs: [pull-the-plug]
  terms: [page-cache, write-behind, read-ahead, fsync]
  show: {views: [disk], nodes: [shop, broker-1], metrics: [device.writes, device.reads]}
  steps:
    - say:
        en: "The shop will send 10,000 orders, one per millisecond, each in a separate request. The broker has a hard disk (HDD), so seeks are slow."
        zh: 商店（shop）每毫秒写一笔订单，每笔单独一个请求，一共一万笔。磁盘是带磁头的机械硬盘。
      until: {record.appended: {record: shop/20}}
      focus: [shop, broker-1]
      pace: express
    - ask:
        en: "All 10,000 orders are acknowledged without delay. How many disk writes do they take?"
        zh: 一万笔都要马上得到回复。为此磁盘要写多少次？
      answers:
        - text: {en: "10,000: one per order", zh: 一万次：每笔一次}
          right: {metrics: {device.writes: ">= 9000"}}
          why: {en: "An HDD can do only about 100 separate writes per second.", zh: 带磁头的硬盘一秒只能写一百次左右。}
        - text: {en: "Fewer than 100", zh: 不到一百次}
          right: {metrics: {device.writes: "< 100"}}
        - text: {en: "None: Kafka keeps them in memory", zh: 一次也不写：Kafka 放在内存里}
          right: {metrics: {device.writes: 0}}
          why: {en: "They go to memory first, but the operating system then writes them to disk.", zh: 内存只是中转的地方。}
      hints:
        - {en: "The orders arrive in ten seconds, and the disk can do about 100 writes per second.", zh: 一共十秒，而磁盘一秒只能写一百次左右。}
      until: end
      focus: [shop, broker-1]
      pace: express
      reveal:
        en: "Only {figure(device.writes)}. The OS buffers writes in the page cache, then writes large chunks to disk with sequential I/O: [[write-behind|write-behind]]."
        zh: "{figure(device.writes)} 次。系统先写进页缓存就返回，稍后再成块顺序写到磁盘，这叫[[write-behind|延迟写（write-behind）]]。"
    - compare: no-read-ahead
      pace: express
      chart: {figure: device.reads, of: [ordinary, no-read-ahead]}
      ask:
        en: "A reporting consumer also read the log, 4 KB at a time. What would change if the OS read only the bytes that were requested?"
        zh: 报表程序（report）也读完了日志，每次 4 KB。假如系统只读对方要的部分，会有什么不同？
      answers:
        - text: {en: "Nothing: the same bytes are read", zh: 没有：读的字节一样多}
          right: {compare: [{metric: device.reads, variant: ordinary, at.most: 2x}]}
          why: {en: "The bytes are the same, but how many reads do they take?", zh: 字节一样多，可是分成了几次？}
        - text: {en: "There are over ten times as many disk reads", zh: 读磁盘的次数多出十倍以上}
          right: {compare: [{metric: device.reads, variant: ordinary, at.least: 10x}]}
        - text: {en: "The report misses orders", zh: 报表会漏掉订单}
          right: {polled: "< 10000"}
          why: {en: "It still gets every order. It just waits longer.", zh: 一笔不漏，只是等得更多。}
      hints:
        - {en: "If someone reads a book page by page, which page will they need next?", zh: 有人一页一页往下读，你会替他准备什么？}
      reveal:
        en: "It takes {right: figure(device.reads)} reads instead of {figure(device.reads)}. Normally, the OS loads the next chunk before it is requested: [[read-ahead|read-ahead]]."
        zh: "{right: figure(device.reads)} 次，而平常只要 {figure(device.reads)} 次：没等人要，下一块已经读好，这叫[[read-ahead]]。"
    - compare: synced
      pace: express
      chart: {figure: device.writes, of: [ordinary, synced]}
      ask:
        en: "Now there is no write-behind: the broker must fsync each order before it responds. What happens?"
        zh: 如果不用延迟写呢？每笔订单都要先落盘再回复。结果怎样？
      answers:
        - text: {en: "The same number of writes, just sooner", zh: 写的次数一样，只是早一点}
          right: {compare: [{metric: device.writes, variant: ordinary, at.most: 2x}]}
          why: {en: "A write that must happen immediately can't be combined with later ones.", zh: 要马上写，就等不到别人一起走。}
        - text: {en: "About one write per order, and the shop has to wait", zh: 差不多一笔写一次，商店只能等}
          right: {compare: [{metric: device.writes, variant: ordinary, at.least: 50x}], metrics: {produce.throughput: "<= 500"}}
      hints:
        - {en: "Why did so many orders take so few writes before?", zh: 刚才是什么把那么多订单合成了几次写入？}
      reveal:
        en: "It takes {right: figure(device.writes)} writes, and the shop waits for each one. Throughput drops from {figure(produce.throughput)} to {right: figure(produce.throughput)}."
        zh: "写了 {right: figure(device.writes)} 次，商店每笔都得等：吞吐从 {figure(produce.throughput)} 降到 {right: figure(produce.throughput)}。"
    - compare: power
      pace: express
      look: [acked, lost-acked]
      ask:
        en: "Write-behind is on again, and the 1 MiB page cache is too small for the log. The power fails after the last ack. Which orders survive?"
        zh: 恢复延迟写。页缓存只有 1 MiB，装不下整个日志。最后一笔刚确认就断电，还剩哪些订单？
      answers:
        - text: {en: "All 10,000: they were acknowledged", zh: 一万笔都在：都确认过了}
          right: {lost-acked: 0}
          why: {en: "The broker acknowledged them while they were only in the page cache.", zh: 那是写进内存后就给的回复。}
        - text: {en: "All but the newest", zh: 只缺最新的一部分}
          right: {lost-acked: "< 5000", lost-silent: ">= 1"}
        - text: {en: "None: they were all in memory", zh: 一笔不剩：全在内存里}
          right: {lost-acked: 10000}
          why: {en: "That happens with a large page cache. This small one forced most of them to disk.", zh: 页缓存很大时确实如此。这里的页缓存小，大部分已被迫写到磁盘。}
      hints:
        - {en: "With write-behind, the disk write happens after the acknowledgment.", zh: “延迟写”的意思是：先确认，后落盘。}
      show: {views: [stage]}
      reveal:
        en: "{right: count(lost-acked)} acknowledged orders are lost. Read-ahead is safe, but write-behind puts data at risk until it reaches the disk."
        zh: "丢了 {right: count(lost-acked)} 笔已确认的订单。预读没有风险；延迟写的风险，是还没落盘的那部分。"
    - try:
        en: "Your turn: the power fails again, and there is only one replica. Change one setting so that no acknowledged order is lost."
        zh: 轮到你了：同样断电，而且只有一份副本。一笔订单也不许丢。只改一项配置。
      in: power
      goal: {lost-acked: 0}
      acts:
        set:
          clients.shop.producer.acks: [all, 1]
          'cluster.topics.orders.config."flush.messages"': [1000000, 1]
        at.most: 1
      hints:
        - {en: "To lose nothing, what must the broker do before it responds?", zh: 要想一笔不丢，Broker 什么时候才能回复？}
        - {en: "flush.messages sets how many records the broker appends before it calls fsync.", zh: flush.messages：每写这么多条，就强制刷一次盘。}
      solution.set: {'cluster.topics.orders.config."flush.messages"': 1}
      debrief:
        en: "This is safe but slow. Kafka normally relies on replication instead of fsync, which works as long as replicas fail independently."
        zh: 安全了，但很慢。Kafka 通常靠副本而不是等磁盘，前提是各副本不会一起出故障。
  takeaway:
    en: "Read-ahead and write-behind turn many small operations into a few large, sequential ones. A power loss erases writes not yet on disk."
    zh: 预读和延迟写把大量小读写合并成少量大块的顺序读写。代价是：断电会丢掉还没落盘的部分。
  practice:
    settings: [flush.messages, flush.ms, vm.dirty_background_ratio, vm.dirty_expire_centisecs, read_ahead_kb]
    signs:
      en: "iostat shows bursts of a few large writes, although records arrive at a steady rate. “Dirty” in /proc/meminfo is the data that a power loss would erase."
      zh: 消息均匀到来，iostat 却显示一阵阵少量的大块写入；/proc/meminfo 里的 Dirty，就是断电会丢的部分。
  simplified:
    en: "The page cache is only 1 MB here, so it holds little unwritten data. On a real machine, it uses most of the memory. It can hold about 30 seconds of unwritten orders, and a consumer that keeps up reads entirely from it."
    zh: 这里用来放文件的内存只有 1 MB，所以等着落盘的不多。真实机器上，大部分内存都用于此：可能有三十秒左右的订单还没落盘；跟得上的消费者则完全不用读磁盘。
  notes:
    en: "Common misconception: Kafka has its own record cache. It relies on the operating system's page cache. On the board: draw one waiter who carries one glass at a time, and another with a full tray. Ask: what happens when the waiter with the tray trips?"
    zh: 常见误解：Kafka 自己有缓存。其实它交给了操作系统。板书：一个服务员一次端一杯，另一个用托盘。可以追问：用托盘的那个绊倒了会怎样？
