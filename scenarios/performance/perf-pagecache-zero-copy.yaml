scenario: perf-pagecache-zero-copy
title: {en: "Readers at the end, and one far behind", zh: 读最新的，和远远落后的}
summary:
  en: >-
    Who suffers when one group reads old orders? What was just written is still in memory, and readers at the end of
    the log cost the disk nothing. A group that begins at the beginning has to be served from the disk, and the shop
    waits behind it.
  zh: 一个组读旧订单，谁会受影响？刚写入的数据还在内存里，读最新消息不碰磁盘。从头读起的组只能由磁盘供应，连 shop 也得排在它后面。
group: performance
teaches: [page-cache, lag, record-batch]
source:
  - "Kafka documentation, design, 4.2 Persistence and 4.3 Efficiency"
cluster:
  brokers: 1
  disk: {profile: {like: hdd, page.cache: 4MiB}}
  topics:
    orders: {partitions: 1, replication.factor: 1}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {start: 500ms, topic: orders, count: 15000, rate: 10000/s, size: 1KB}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
  stats:
    start: 1500ms
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
expect:
  lost-acked: 0
  compare:
    - {metric: produce.latency.p99, variant: alone, at.least: 4x}
    - {metric: produce.latency.p99, variant: memory, at.least: 4x}
variants:
  - name: alone
    title: {en: "Nobody reads old orders", zh: 没人读旧订单}
    set: {clients.stats: null}
    expect: {lost-acked: 0, metrics: {page.cache.misses: 0, device.reads: 0}}
  - name: memory
    title: {en: "Memory for all orders", zh: 内存装得下所有订单}
    set: {'cluster.disk.profile."page.cache"': 1GiB}
    expect: {lost-acked: 0, metrics: {page.cache.misses: 0, device.reads: 0}}
  - name: zero-copy
    title: {en: "Zero copy", zh: 零拷贝}
    set: {'cluster.disk.profile."page.cache"': 1GiB}
    expect: {lost-acked: 0, metrics: {page.cache.misses: 0}}
  - name: copied
    title: {en: "The broker copies what it sends", zh: Broker 先拷贝再发送}
    set: {'cluster.disk.profile."page.cache"': 1GiB, cluster.cpu.copies: four}
    expect: {lost-acked: 0, metrics: {page.cache.misses: 0}}
  - name: three-orders
    title: {en: "Three orders in a batch", zh: 一个批次，三笔订单}
    set: {clients.stats: null, clients.shop.send.count: 3, clients.shop.send.rate: null, clients.shop.send.size: 24B}
    expect: {lost-acked: 0, metrics: {batch.records.p50: 3}}
  - name: three-copied
    title: {en: "The same three, without zero copy", zh: 同样三笔，不用零拷贝}
    set: {clients.stats: null, clients.shop.send.count: 3, clients.shop.send.rate: null, clients.shop.send.size: 24B, cluster.cpu.copies: four}
    expect: {lost-acked: 0, metrics: {copies: 10}}
lesson:
  - id: the-same-bytes
    title: {en: The same bytes all the way, zh: 字节不变}
    question: {en: "What does the broker do with the orders that it passes on?", zh: 经过 Broker 的订单，它动了什么？}
    variant: three-orders
    minutes: 5
    needs: [one-by-one-or-by-the-box]
    terms: [record-batch, page-cache, offset, leader-epoch]
    show: {views: [stage], nodes: [shop, broker-1, billing], metrics: [copies]}
    steps:
      - say:
          en: "The shop has put three orders into one [[record-batch|batch]] and sends it."
          zh: shop 把三笔订单装进一个[[record-batch|批次]]，正在发出。
        until: {message.sent: {api: Produce, kind: request, from: shop}}
        focus: [shop]
        pace: express
      - ask:
          en: "The batch arrives at broker-1. What does the broker write to its log?"
          zh: 批次到了 broker-1。Broker 往日志里写什么？
        answers:
          - text: {en: "Three orders, one by one", zh: 拆成三笔，逐笔写}
            why: {en: "For that it would have to take the batch apart, for nothing.", zh: 那就得把批次拆开，白费力气。}
          - text: {en: "The batch as it came", zh: 批次原样写入}
            right: true
          - text: {en: "A format of its own, better for disks", zh: 换成更适合磁盘的格式}
            why: {en: "The format of the network is the format of the log.", zh: 网络上的格式就是日志的格式。}
        hints:
          - {en: "What is the least work for a broker that thousands write to?", zh: 成千上万人在写，Broker 怎样做最省事？}
        until: {record.appended: {record: shop/1, node: broker-1}}
        focus: [broker-1]
        show: {views: [disk]}
        reveal:
          en: "It lies there in one piece, offsets 0 to 2. The leader only stamps two fields: at which [[offset]] it begins, and its own [[leader-epoch|epoch]]."
          zh: 它整块放在那里，偏移量 0 到 2。Leader 只盖两个戳：从哪个[[offset]]开始，以及自己的[[leader-epoch|任期]]。
      - ask:
          en: "Now billing asks for orders. Who takes the batch apart into single orders? Point at it."
          zh: 现在 billing 来取订单。是谁把批次拆成一笔一笔的？请指出来。
        kind: point
        answer: billing
        hints:
          - {en: "Who needs single orders at all?", zh: 到底谁需要一笔一笔的订单？}
        until: {record.polled: {node: billing, record: shop/1}}
        focus: [billing]
        show: {views: [stage]}
        reveal:
          en: "Nobody before it needs them singly. The broker has sent what lay in its log, even if it is compressed."
          zh: 在它之前，谁也不需要单笔订单。Broker 发的就是日志里的内容，压缩过的也照发。
      - ask:
          en: "How often were the bytes of the orders copied, from the shop's memory to billing's?"
          zh: 从 shop 的内存到 billing 的内存，订单的字节一共被拷贝了几次？
        answers:
          - text: {en: "Never: zero copy", zh: 零次：零拷贝}
            right: {metrics: {copies: 0}}
            why: {en: "The name means the broker's own memory: there they never go.", zh: 这个名字指的是不进 Broker 自己的内存。}
          - text: {en: "Four times", zh: 四次}
            right: {metrics: {copies: 4}}
          - text: {en: "Ten times", zh: 十次}
            right: {metrics: {copies: 10}}
            why: {en: "So many it would be if the broker took them into its own memory.", zh: 要是先拷进 Broker 自己的内存，才会有这么多。}
        hints:
          - {en: "Into the request, into the log …", zh: 进请求一次，进日志一次……}
        until: end
        chart: {figure: copies, of: [three-orders, three-copied]}
        pace: express
        reveal:
          en: "Four times: into the request, into the [[page-cache]] of broker-1, out of it, into the answer. No program of the broker touched them."
          zh: 四次：进请求、进 broker-1 的[[page-cache]]、从中取出、进响应。Broker 的程序没碰过它们。
      - compare: [zero-copy, copied]
        pace: express
        chart: {figure: consume.throughput, of: [zero-copy, copied]}
        ask:
          en: "Many orders, two readers. Now all is encrypted, so the broker copies the bytes into its own memory. How much slower is reading?"
          zh: 上万笔订单，两个消费者。现在要加密，Broker 得先把字节拷进自己的内存。读取慢多少？
        answers:
          - text: {en: "More than twice as slow", zh: 慢一半以上}
            right: {metrics: {consume.throughput: "< 9000"}}
            why: {en: "It would be, if the processor had been the narrow place.", zh: 除非瓶颈在处理器，才会这样。}
          - text: {en: "Not at all", zh: 一点没慢}
            right: {metrics: {consume.throughput: ">= 15000"}}
          - text: {en: "They read nothing any more", zh: 再也读不到}
            right: {metrics: {consume.throughput: 0}}
            why: {en: "Encrypting is work, not a refusal.", zh: 加密只是多干活，不是拒绝。}
        hints:
          - {en: "What do the readers wait for: the broker's processor, or new orders?", zh: 消费者在等什么？是 Broker 的处理器，还是新订单？}
        reveal:
          en: "Not at all: they wait for new orders, not for the broker."
          zh: 一点没慢：它们在等新订单，不是在等 Broker。
      - say:
          en: "The copies are paid for here, by the processor. Readers notice it only when that has no time left."
          zh: 拷贝的代价在这里，由处理器来付。等它忙不过来，消费者才会察觉。
        chart: {figure: cpu.time, of: [zero-copy, copied]}
    takeaway:
      en: "One format from the sender to the reader: so nobody in between has to unpack, copy or even look."
      zh: 从发送到读取，格式始终不变，所以中间谁也不用拆、不用拷、不用看。
    practice:
      settings: [compression.type, ssl.protocol, log.message.timestamp.type]
      signs:
        en: "The brokers' processors at work far more since TLS was switched on, or since a topic's compression.type differs from the producer's: then every batch is packed anew."
        zh: 启用 TLS 后，或主题的 compression.type 与生产者不同时，Broker 的处理器明显更忙：后一种情况每个批次都要重新打包。
    simplified:
      en: "A real broker does look into a batch to check it, without changing it. Here encryption costs only the copies, not the ciphers."
      zh: 真正的 Broker 会查看批次来校验，但不改内容。这里的加密只算拷贝的开销，不算加密算法本身。
    notes:
      en: "The panel Bytes (V Y) shows the batch in the request, in the segment and in the answer, and marks what differs. On the board: the way of a byte, with sendfile and without. Ask: what would a broker have to do that filters orders for each reader?"
      zh: “字节”面板（V Y）并排显示请求、日志段和响应里的同一个批次，并标出不同之处。板书：一个字节的路线，用和不用 sendfile。可以追问：如果 Broker 要替每个消费者过滤订单，得多做哪些事？
  - id: the-laggard
    title: {en: The laggard, zh: 掉队的读者}
    question: {en: "Who notices when one group reads old orders?", zh: 一个组在读旧订单，谁会察觉？}
    variant: alone
    minutes: 5
    needs: [the-same-bytes]
    terms: [page-cache, lag, log]
    show: {views: [stage], nodes: [shop, broker-1, billing], metrics: [produce.latency.p99, device.reads]}
    steps:
      - say:
          en: "The shop writes without a pause, and billing reads right behind it: it has come to order {position(billing, orders/0)}."
          zh: shop 不停地写，billing 紧跟着读，已经读到订单 {position(billing, orders/0)}。
        until: {record.polled: {node: billing, record: shop/400}}
        focus: [broker-1, billing]
        pace: express
      - ask:
          en: "From where does the broker take the orders that billing gets?"
          zh: billing 拿到的订单，Broker 是从哪里取的？
        answers:
          - text: {en: "From the disk, where the log lies", zh: 从磁盘，日志就在那里}
            why: {en: "The newest are not even there yet, and the disk has read nothing.", zh: 最新的还没落盘，磁盘也一次都没读过。}
          - text: {en: "From memory, where they were just written", zh: 从内存，刚写进去的还在}
            right: true
          - text: {en: "Straight from the shop", zh: 直接从 shop}
            why: {en: "The shop sends to the broker alone.", zh: shop 只发给 Broker。}
        hints:
          - {en: "Written a moment ago: where does the machine still have it?", zh: 刚刚写入的东西，机器还留在哪里？}
        until: {record.polled: {node: billing, record: shop/3000}}
        show: {views: [disk]}
        focus: [broker-1]
        pace: express
        reveal:
          en: "From the machine's memory, its [[page-cache]]. Readers at the end of the log cost the disk nothing."
          zh: 从机器的内存，也就是[[page-cache]]。读最新消息，不碰磁盘。
      - compare: story
        pace: express
        chart: {figure: produce.latency.p99, of: [alone, story]}
        ask:
          en: "Now a third one comes: stats reads from order 1 on. Those have long left the memory. Who notices?"
          zh: 现在多了 stats，从订单 1 读起，而这些早已不在内存里。谁会察觉？
        answers:
          - text: {en: "Only stats: it has to wait for the disk", zh: 只有 stats：它得等磁盘}
            right: {metrics: {produce.latency.p99: "< 20ms"}}
            why: {en: "It waits. But it is not the only one who uses this broker.", zh: 它是得等。但用这个 Broker 的不止它一个。}
          - text: {en: "The shop as well: its successes come later", zh: 还有 shop：成功的响应变慢了}
            right: {metrics: {produce.latency.p99: ">= 20ms"}}
          - text: {en: "Nobody: reading takes no lock", zh: 没人：读取不加锁}
            right: {metrics: {device.reads: 0}}
            why: {en: "No lock, but one disk and one memory for all.", zh: 是没有锁，但磁盘和内存是大家共用的。}
        hints:
          - {en: "What do the shop and stats share, though they read and write different orders?", zh: shop 和 stats 碰的订单不同，它们共用什么？}
        reveal:
          en: "The shop as well: behind the disk's work its orders wait. And what stats reads drives newer orders out of the memory."
          zh: 还有 shop：它的订单排在磁盘的活后面。而且 stats 读进来的旧数据，会把更新的订单挤出内存。
      - compare: [story, memory]
        pace: express
        focus: [broker-1]
        look: [produce.latency.p99, device.reads]
        ask:
          en: "The same three, but now the broker's machine has more memory than there are orders. How often is the disk read?"
          zh: 还是这三个，但现在机器的内存装得下所有订单。磁盘要读几次？
        answers:
          - text: {en: "As often as before", zh: 和刚才一样多}
            right: {metrics: {device.reads: ">= 20"}}
            why: {en: "Why read what is in memory?", zh: 内存里有，何必再读？}
          - text: {en: "Once for each order", zh: 每笔订单一次}
            right: {metrics: {device.reads: ">= 10000"}}
            why: {en: "Even a slow disk is read in large pieces.", zh: 磁盘再慢，也是一大块一大块地读。}
          - text: {en: "Never", zh: 一次也不用}
            right: {metrics: {device.reads: 0}}
        hints:
          - {en: "Where are all orders now?", zh: 现在所有订单都在哪里？}
        reveal:
          en: "Never. For whoever reads it, a log is as fast as memory, as far back as the memory reaches."
          zh: 一次也不用。内存够得着多远，日志就有多快。
      - try:
          en: "Your turn, with stats reading along: let 99 % of the shop's orders succeed within 10 ms."
          zh: 轮到你了，stats 照样在读：让 shop 99% 的订单在 10 毫秒内成功。
        in: story
        goal: {metrics: {produce.latency.p99: "<= 10ms"}}
        acts:
          set:
            'clients.shop.producer."linger.ms"': [5, 50]
            'cluster.disk.profile."page.cache"': [4MiB, 64MiB]
          at.most: 1
        hints:
          - {en: "Sending later does not make the disk quicker.", zh: 晚一点再发，磁盘也不会变快。}
          - {en: "What would spare the disk altogether?", zh: 怎样才能完全不用读磁盘？}
        solution.set: {'cluster.disk.profile."page.cache"': 64MiB}
        debrief:
          en: "Memory for as much as the slowest reader lags behind: that is the rule of thumb. A quota on the laggard is the other way."
          zh: 经验法则：最慢的消费者落后多少，内存就留多少。另一个办法是给掉队的限速。
    takeaway:
      en: "Readers at the end of the log are free. One who lags far behind costs everybody disk and memory."
      zh: 读最新消息几乎不花钱。远远落后的那一个，消耗的是大家的磁盘和内存。
    practice:
      settings: [fetch.max.bytes, consumer_byte_rate, log.retention.ms]
      signs:
        en: "Disk reads on a broker that had none; the producers' request-latency-avg grows at the hour when a batch job starts."
        zh: 原本没有磁盘读取的 Broker 开始读盘；某个批处理一启动，生产者的 request-latency-avg 就升高。
      says: [TimeoutException]
    simplified:
      en: "Scaled down: 4 MiB of memory for 15 MB of orders instead of 64 GB for terabytes, one broker, one disk with an arm."
      zh: 按比例缩小：4 MiB 内存对 15 MB 订单，而不是 64 GB 对几 TB；只有一个 Broker 和一块机械硬盘。
    notes:
      en: "Usual wrong idea: “Kafka keeps messages in memory.” It keeps them in files; the system keeps the newest pages of files in memory. Ask: what happens after a restart of the machine, when every reader is a laggard?"
      zh: 常见误解：“Kafka 把消息放在内存里。”消息在文件里，是操作系统把文件最新的页留在内存里。可以追问：机器重启之后，人人都成了掉队的读者，会怎样？
