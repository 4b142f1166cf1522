scenario: perf-backlog-o1
title:
  en: "O(1) appends and tail reads with a large backlog"
  zh: 积压再多，末尾的读写都是 O(1)
summary:
  en: >-
    Does Kafka slow down when a million records pile up? An overnight sale has left a backlog of unprocessed orders. The
    shop keeps writing, and a display shows each new order. Appending to the log and reading at its end are O(1): they
    take the same time with a backlog of a thousand orders or a million. A consumer that resumes from an old offset
    still has to read the whole backlog.
  zh: 积压一百万条消息，Kafka 会变慢吗？夜里的大促留下一堆没处理的订单，商店照常写入，显示屏显示每一笔新订单。在日志末尾写和读都是 O(1)：积压一千条还是一百万条，用时都一样。但从旧偏移量接着读的消费者，仍得读完全部积压。
group: disk
teaches: [log, offset, lag]
source: ["Kafka documentation, design, 4.2 persistence, constant time suffices"]
cluster:
  brokers: 1
  topics:
    orders: {partitions: 1}
clients:
  sale:
    producer: {acks: all, enable.idempotence: false, linger.ms: 5, batch.size: 1000000, buffer.memory: 200000000}
    send: {topic: orders, count: 1000, size: 100B}
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 200, every: 5ms, start: 3s, size: 100B}
  display:
    instances: 0
    consumer: {auto.offset.reset: latest}
    assign: [orders/0]
    seek: end
  audit:
    instances: 0
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
faults:
  - {at: 2.9s, do: {scale: {client: display, instances: 1}}}
expect:
  lost-delivery: 1000
  waiting: 1200
  acked: 1200
  polled: 200
  metrics: {page.cache.misses: 0}
  compare:
    - {metric: append.latency.p50, variant: million, at.least: 0.9x, at.most: 1.1x}
    - {metric: consume.latency.p50, variant: million, at.least: 0.9x, at.most: 1.1x}
variants:
  - name: thousand
    title: {en: "Backlog of 1,000 orders", zh: 前面积压 1 000 笔}
  - name: ten-thousand
    title: {en: "10,000", zh: 10 000 笔}
    set: {clients.sale.send.count: 10000}
    expect: {acked: 10200, polled: 200, lost-delivery: 10000, waiting: 10200, metrics: {page.cache.misses: 0}}
  - name: hundred-thousand
    title: {en: "100,000", zh: 100 000 笔}
    set: {clients.sale.send.count: 100000}
    expect: {acked: 100200, polled: 200, lost-delivery: 100000, waiting: 100200, metrics: {page.cache.misses: 0}}
  - name: million
    title: {en: "1,000,000", zh: 一百万笔}
    set: {clients.sale.send.count: 1000000}
    expect: {acked: 1000200, polled: 200, lost-delivery: 1000000, waiting: 1000200, metrics: {page.cache.misses: 0}}
  - name: catching-up
    title: {en: "Plus a consumer with a lag of 1,000,000", zh: 再加一个落后一百万笔的消费者}
    set: {clients.sale.send.count: 1000000}
    faults:
      - {at: 2.9s, do: {scale: {client: display, instances: 1}}}
      - {at: 3.2s, do: {scale: {client: audit, instances: 1}}}
    expect:
      lost-delivery: 1000000
      acked: 1000200
      polled: 1000400
      metrics: {page.cache.misses: 0}
      compare: [{metric: append.latency.p50, variant: million, at.most: 1.2x}]
lesson:
  id: a-million-behind
  title: {en: "Does a backlog slow Kafka down?", zh: 积压会拖慢 Kafka 吗}
  question: {en: "Does Kafka slow down when a million records pile up?", zh: 积压一百万条消息，Kafka 会变慢吗？}
  variant: thousand
  minutes: 5
  needs: [read-it-again]
  terms: [log, offset, lag, page-cache, retention]
  show: {views: [stage], nodes: [shop, broker-1, display], metrics: [append.latency.p50, consume.latency.p50]}
  steps:
    - say:
        en: "An overnight sale has left a backlog of 1,000 unprocessed orders. The shop keeps writing, and a display shows each new order."
        zh: 夜里的大促留下一千笔没人处理的订单。商店（shop）照常写入，显示屏（display）显示每一笔新订单。
      until: {record.polled: {node: display}, nth: 10}
      focus: [shop, broker-1, display]
      pace: express
    - ask:
        en: "Suppose the backlog were a million orders, a thousand times as many. How much longer would it take to write a new order?"
        zh: 假如积压的不是一千笔，而是一百万笔。写入一笔新订单，要多花多少时间？
      answers:
        - text: {en: "A thousand times as long", zh: 一千倍}
          right: {compare: [{metric: append.latency.p50, variant: million, at.most: 0.01x}]}
          why: {en: "The broker doesn't read old orders to append a new one.", zh: 写新订单时，谁也不用去看旧的。}
        - text: {en: "About ten times as long, to find the right position", zh: 十倍左右：得先找到该放的位置}
          right: {compare: [{metric: append.latency.p50, variant: million, at.least: 0.02x, at.most: 0.5x}]}
          why: {en: "A B-tree has to search for the position. A log always appends at the end.", zh: 树才需要找位置。日志的位置是现成的：末尾。}
        - text: {en: "No extra time", zh: 一点也不多}
          right: {compare: [{metric: append.latency.p50, variant: million, at.least: 0.9x, at.most: 1.1x}]}
      hints:
        - {en: "Where in the log does a new order go?", zh: 新订单写在日志的哪里？}
      chart: {figure: append.latency.p50, of: [thousand, ten-thousand, hundred-thousand, million]}
      reveal:
        en: "No extra time. An append is O(1): the broker knows where the log ends, and writes the new order there."
        zh: 一点也不多。追加是 O(1)：新订单就写在最后一笔后面，而末尾在哪里，Broker 一直知道。
    - ask:
        en: "The display reads from the end of the log. With a backlog of a million orders, when does it get a new order?"
        zh: 显示屏从日志末尾读起。前面积压了一百万笔，它什么时候能拿到新订单？
      answers:
        - text: {en: "After it reads the whole backlog", zh: 先读完那一百万笔}
          why: {en: "Each consumer chooses its own starting offset. This one started at the end.", zh: 每个消费者从哪里读起由自己定，它是从末尾开始的。}
        - text: {en: "Just as quickly as before", zh: 和以前一样快}
          right: {compare: [{metric: consume.latency.p50, variant: million, at.least: 0.9x, at.most: 1.1x}]}
        - text: {en: "Never: the old orders must be processed first", zh: 拿不到：旧的得先处理完}
          right: {polled: 0}
          why: {en: "Some queues work that way. In a log, each consumer has its own position.", zh: 有些队列是这样。在日志里，谁也不挡谁的路。}
      hints:
        - {en: "Which offset does the display read from?", zh: 显示屏从哪个偏移量读？}
      chart: {figure: consume.latency.p50, of: [thousand, ten-thousand, hundred-thousand, million]}
      reveal:
        en: "Just as quickly: it skips the backlog and reads from the page cache. A group resuming from an old committed offset must read it all."
        zh: 一样快：它跳过了积压，只读页缓存里的新订单。从已提交的旧偏移量接着读的组，则得读完全部积压。
    - ask:
        en: "A million orders have piled up, and no consumer is processing them. What does that cost?"
        zh: 积压了一百万笔，没人处理。代价是什么？
      kind: several
      answers:
        - text: {en: "Disk space", zh: 占磁盘空间}
          right: true
        - text: {en: "Delay: those orders are processed late", zh: 时间：积压的订单办得晚}
          right: true
        - text: {en: "Slower writes for new orders", zh: 新订单写得慢}
          why: {en: "The bars are all the same length.", zh: 刚才看过那几条横条，都一样长。}
        - text: {en: "Lost orders, if the backlog outlasts retention", zh: 拖过保留时间，订单会丢}
          right: true
      hints:
        - {en: "How long does a topic keep its records?", zh: 主题会把消息保留多久？}
      reveal:
        en: "It costs disk space and delay, and eventually orders. When the [[retention|retention]] period ends, records are deleted, read or not."
        zh: "空间、时间，最后是订单本身：过了[[retention|保留时间]]，不管读没读过都会删掉。"
    - compare: [million, catching-up]
      pace: express
      chart: {figure: append.latency.p50, of: [million, catching-up]}
      ask:
        en: "Now an audit consumer starts at order 1, with a lag of a million, and reads at full speed. Who has to wait because of it?"
        zh: 现在来了个审计（audit），落后一百万笔，从第 1 笔全速读起。谁得等它？
      answers:
        - text: {en: "The shop: a read locks the log", zh: 商店：有人在读，日志就锁着}
          right: {compare: [{metric: append.latency.p50, variant: million, at.least: 2x}]}
          why: {en: "Records never change after they are written, so a read doesn't need to lock the log.", zh: 写好的内容不会再变，用不着上锁。}
        - text: {en: "Nobody", zh: 谁也不用等}
          right: {compare: [{metric: append.latency.p50, variant: million, at.most: 1.2x}]}
        - text: {en: "The audit itself: new orders have priority", zh: 审计自己：新订单优先}
          right: {polled: "< 1000400"}
          why: {en: "New orders have no priority. The audit reads as fast as it can.", zh: 没有谁优先，它能读多快就读多快。}
      hints:
        - {en: "Does an order change after it is written?", zh: 订单写入之后还会变吗？}
      show: {keep: [sale/1]}
      reveal:
        en: "Nobody, here: reads don't block writes, and this backlog fits in the page cache. Reading it from disk could slow other clients."
        zh: 这里谁也不用等：读写不互相上锁，积压也都在页缓存里。如果得从磁盘读，就可能拖慢别的客户端。
    - try:
        en: "Your turn: make the display wait more than 100 ms for new orders. Change one setting."
        zh: 轮到你了：让显示屏等 100 毫秒以上才拿到新订单。只改一项配置。
      goal: {metrics: {consume.latency.p50: ">= 100ms"}}
      acts:
        set:
          clients.sale.send.count: [1000, 100000]
          'clients.display.consumer."fetch.min.bytes"': [1, 100000]
        at.most: 1
      hints:
        - {en: "You have already seen the effect of a backlog 100 times as large.", zh: 积压增加一百倍会怎样，你已经知道了。}
        - {en: "With fetch.min.bytes, the broker delays its response until it has that many bytes to return.", zh: fetch.min.bytes：攒够这么多字节，Broker 才回复。}
      solution.set: {'clients.display.consumer."fetch.min.bytes"': 100000}
      debrief:
        en: "The display asked the broker to wait for 100 KB or half a second, whichever comes first. The backlog has nothing to do with it."
        zh: 它在等，是因为自己要求攒够 100 KB 或者等满半秒。这和积压无关。
  takeaway:
    en: "Appends and reads at the end of a log are O(1). A backlog costs disk space and delay, and can slow other clients if it is read from disk."
    zh: 在日志末尾写和读都是 O(1)。积压花的是空间和时间；要从磁盘读它时，才可能拖慢别的客户端。
  practice:
    settings: [retention.ms, retention.bytes, fetch.min.bytes, fetch.max.wait.ms]
    signs:
      en: "Consumer lag is in the millions, but producer request latency is unchanged. Alert when lag approaches the retention limit, not on lag alone."
      zh: 消费者落后几百万条，而生产者的请求延迟和平时一样。告警要看落后量离保留时间还有多远，而不只看落后量本身。
  simplified:
    en: "Virtual time covers requests, the network and disks, but not the broker's CPU instructions. Here, all million orders fit in the page cache. If they didn't, a consumer of old records would cause disk reads, which can slow other clients."
    zh: 虚拟时间只计请求、网络和磁盘，不计 Broker 的每条指令。这里内存放得下全部一百万笔；放不下时，读旧消息的人会让磁盘忙起来，别人也会受影响。
  notes:
    en: "Common misconception: a full queue is a slow queue. That is true of brokers that track the state of each message, and of indexed tables. On the board: draw a notebook in which you only ever write on the last page, so its thickness doesn't matter. Ask: what would change if consumers deleted the records that they read?"
    zh: 常见误解：队列满了就慢。逐条记录消息状态的 Broker，以及带索引的表，确实如此。板书：一个只往最后一页写的本子，有多厚并不要紧。可以追问：如果消费者读完就删，会有什么不同？
