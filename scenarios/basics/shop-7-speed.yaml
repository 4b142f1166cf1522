scenario: shop-7-speed
title: {en: "Five orders in one batch", zh: 五笔订单，一个批次}
summary:
  en: >-
    Why is Kafka fast? A batch shares one request among five orders. An append costs the same however long the log is.
    A hard disk reads a sequential log without seeking, and the broker passes batches on without converting them.
  zh: Kafka 为什么快？五笔订单组成一个批次，只需一个请求；不管日志多长，追加的开销都一样；顺序读写不需要寻道；Broker 原样转发批次，不做格式转换。
group: basics
teaches: [record-batch, linger, page-cache, zero-copy]
source: "Kafka documentation, design, 4.2 and 4.3"
cluster:
  brokers: 1
  disk: {profile: hdd}
  topics:
    orders: {partitions: 1}
clients:
  shop:
    producer: {linger.ms: 100, compression.type: lz4}
    send: {topic: orders, count: 5, start: 3s, every: 10ms}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
expect: {acked: 5, processed: 5, metrics: {requests.produce: 1}}
variants:
  - name: short-log
    title: {en: "A log of 10 records", zh: 日志里有 10 条}
    set:
      clients.billing: null
      clients.shop.producer: &single {linger.ms: 0}
      clients.earlier:
        producer: &bulk {batch.size: 1000000, linger.ms: 100, compression.type: lz4}
        send: {topic: orders, count: 10}
    expect: {acked: 15}
  - name: long-log
    title: {en: "A log of 100,000 records", zh: 日志里有 10 万条}
    set:
      clients.billing: null
      clients.shop.producer: *single
      clients.earlier:
        producer: *bulk
        send: {topic: orders, count: 100000}
    expect: {acked: 100005, compare: [{metric: append.latency.p50, variant: short-log, at.least: 0.9x, at.most: 1.1x}]}
  - name: sequential
    title: {en: "In one piece", zh: 连续存放}
    set:
      cluster.disk.profile: {like: hdd, page.cache: 1MiB}
      clients.shop: &month {producer: {linger.ms: 5}, send: {topic: orders, count: 4000, size: 1KB}}
      clients.billing: &late {start: 40s, consumer: {auto.offset.reset: earliest}, assign: [orders/0]}
    expect: {acked: 4000, polled: 4000}
  - name: scattered
    title: {en: "Scattered in pieces of 4 KiB", zh: 按 4 KiB 分散存放}
    set:
      cluster.disk.profile: {like: hdd, page.cache: 1MiB, pieces: 4KiB}
      clients.shop: *month
      clients.billing: *late
    expect: {acked: 4000, polled: 4000, compare: [{metric: consume.throughput, variant: sequential, at.most: 0.1x}]}
lesson:
  id: why-so-fast
  title: {en: "7. Why it is fast", zh: 七、为什么快}
  question: {en: "How can a queue on a disk be fast?", zh: 存在磁盘上的队列，为什么还能这么快？}
  minutes: 6
  needs: [a-broker-fails]
  terms: [record-batch, linger, page-cache, zero-copy, write-behind, read-ahead]
  show: {views: [stage], nodes: [shop], layers: [producer-code, batches], hide: [leaders, requests, watermarks, acks]}
  steps:
    - say:
        en: "The shop takes an order every 10 ms. With [[linger|linger.ms]]=100, the producer waits up to 100 ms for more before it sends."
        zh: 商店每 10 毫秒接一笔订单。[[linger|linger.ms]]=100 表示生产者最多等 100 毫秒再发送。
      until: {record.sent: {record: shop/5}}
      pace: express
    - ask:
        en: "How many requests does it take to bring these five orders to the broker?"
        zh: 把这五笔订单送到 Broker，需要几个请求？
      answers:
        - text: {en: "One", zh: 一个}
          right: {metrics: {requests.produce: 1}}
        - text: {en: "Five", zh: 五个}
          right: {metrics: {requests.produce: 5}}
          why: {en: "All five are in the buffer when the wait ends.", zh: 等待结束时，五笔都已在缓冲区里。}
      until: {record.appended: {record: shop/5}}
      recap: true
      pace: express
      reveal:
        en: "One. The five form a [[record-batch]], which is compressed, sent and written as a whole. The price is the wait."
        zh: 一个。五笔组成一个[[record-batch]]，整批压缩、发送、写入。代价是多等了一会儿。
    - say:
        en: "Producer, log and consumer share one binary format. The broker stores the batch as it came, and only billing decodes it."
        zh: 生产者、日志和消费者使用同一种二进制格式。Broker 原样存储批次，到 billing 才解码。
      until: {record.processed: {record: shop/5}}
      pace: express
    - say:
        en: "So the broker can send the bytes from the [[page-cache]], the system's memory for files, straight to the network: [[zero-copy]]."
        zh: 因此 Broker 可以把字节从操作系统的[[page-cache]]直接送往网卡，这就是[[zero-copy]]。
      show: {layers: [copies], hide: [leaders]}
    - ask:
        en: "The same five orders go to a log of 10 records, and to one of 100,000. How much longer does an append to the long log take?"
        zh: 同样五笔订单，分别写入有 10 条和 10 万条消息的日志。往长日志追加要慢多少？
      answers:
        - text: {en: "No longer", zh: 一样快}
          right: true
        - text: {en: "About five times, as in a search tree", zh: 大约五倍，像查找树那样}
          why: {en: "The broker searches for nothing: it knows where the log ends.", zh: Broker 不需要查找，它知道日志的末尾在哪里。}
        - text: {en: "10,000 times", zh: 一万倍}
          why: {en: "An append does not touch the earlier records.", zh: 追加不会碰前面的消息。}
      chart: {figure: append.latency.p50, of: [short-log, long-log]}
      reveal:
        en: "An append only writes at the end, so it takes O(1) time. A backlog does not slow the shop down."
        zh: 追加只写末尾，时间复杂度是 O(1)。积压再多，也不会拖慢商店。
    - ask:
        en: "Billing reads 4,000 old orders from a hard disk, on which a seek takes 8 ms. How much slower is that if the log is scattered?"
        zh: billing 从机械硬盘读 4000 笔旧订单，每次寻道 8 毫秒。如果日志分散存放，会慢多少？
      answers:
        - text: {en: "Not at all: the bytes are the same", zh: 不会变慢，字节数一样}
          why: {en: "The disk seeks before every piece.", zh: 每读一块之前，磁盘都要寻道。}
        - text: {en: "About two times", zh: 大约两倍}
          why: {en: "A seek takes as long as reading a megabyte.", zh: 寻道一次的时间，足够顺序读一兆字节。}
        - text: {en: "More than ten times", zh: 十倍以上}
          right: true
      chart: {figure: consume.throughput, of: [sequential, scattered]}
      reveal:
        en: "Sequential I/O needs almost no seeks: the system writes appends later, in chunks ([[write-behind]]), and reads early ([[read-ahead]])."
        zh: 顺序 I/O 几乎不用寻道：系统成块写入（[[write-behind]]），提前读取（[[read-ahead]]）。
    - try:
        en: "Now make it slow. Change one setting so that the five orders need five requests."
        zh: 现在来让它变慢。只改一项配置，让五笔订单需要五个请求。
      show: {layers: [producer-code, batches], hide: [leaders, requests, watermarks, acks]}
      goal: {metrics: {requests.produce: ">= 5"}}
      acts:
        set:
          'clients.shop.producer."compression.type"': [lz4, none]
          'clients.shop.producer."linger.ms"': ["100", "0"]
          clients.shop.producer.acks: [all, "1"]
        at.most: 1
      hints:
        - {en: "Which setting makes the producer wait for more orders?", zh: 哪项配置让生产者等待更多订单？}
      solution.set: {'clients.shop.producer."linger.ms"': "0"}
      debrief:
        en: "Each order now leaves at once, and pays for a whole request. Batches trade a little latency for throughput."
        zh: 每笔订单立刻发出，各自承担一个请求的开销。批量发送是用一点延迟换吞吐量。
  takeaway:
    en: "Kafka is fast because it appends in O(1), uses sequential I/O, works in batches and never converts their binary format."
    zh: Kafka 快在四点：O(1) 的追加、顺序 I/O、批量处理、统一的二进制格式。
  practice:
    settings: [linger.ms, batch.size, compression.type]
  simplified:
    en: "Times come from a model of a hard disk and a CPU. On an SSD, sequential I/O gains much less. A broker does convert batches if the topic sets another compression.type, and TLS rules out zero-copy."
    zh: 时间来自机械硬盘和 CPU 的模型，在 SSD 上顺序 I/O 的优势小得多。如果主题设置了不同的 compression.type，Broker 仍要转换批次；启用 TLS 则无法使用零拷贝。
  notes:
    en: "Common misconception: a disk is always slower than a network. Ask: which of these techniques cost latency, and which are free?"
    zh: 常见误解：磁盘总比网络慢。可以追问：这些手段里，哪些要付出延迟的代价，哪些是白得的？
