scenario: perf-backlog-o1
title:
  en: A backlog makes nothing slower
  zh: 积压再多，也不会变慢
summary:
  en: >-
    Does Kafka get slower when a million messages pile up? A sale in the night has left orders that nobody has worked off.
    The shop writes on, and a display shows each new order. Whether a thousand lie before it or a million: to write at
    the end of the log and to read there take the same time.
  zh: 积压一百万条消息，Kafka 会变慢吗？夜里的大促留下一堆没处理的订单，商店照常写入，显示屏显示每一笔新订单。前面积压一千条也好，一百万条也好，在日志末尾写和读，用时都一样。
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
  acked: 1200
  polled: 200
  metrics: {page.cache.misses: 0}
  compare:
    - {metric: append.latency.p50, variant: million, at.least: 0.9x, at.most: 1.1x}
    - {metric: consume.latency.p50, variant: million, at.least: 0.9x, at.most: 1.1x}
variants:
  - name: thousand
    title: {en: "1 000 orders before it", zh: 前面积压 1 000 笔}
  - name: ten-thousand
    title: {en: "10 000", zh: 10 000 笔}
    set: {clients.sale.send.count: 10000}
    expect: {acked: 10200, polled: 200, metrics: {page.cache.misses: 0}}
  - name: hundred-thousand
    title: {en: "100 000", zh: 100 000 笔}
    set: {clients.sale.send.count: 100000}
    expect: {acked: 100200, polled: 200, metrics: {page.cache.misses: 0}}
  - name: million
    title: {en: "A million", zh: 一百万笔}
    set: {clients.sale.send.count: 1000000}
    expect: {acked: 1000200, polled: 200, metrics: {page.cache.misses: 0}}
  - name: catching-up
    title: {en: "And a reader that is a million behind", zh: 再加一个落后一百万笔的消费者}
    set: {clients.sale.send.count: 1000000}
    faults:
      - {at: 2.9s, do: {scale: {client: display, instances: 1}}}
      - {at: 3.2s, do: {scale: {client: audit, instances: 1}}}
    expect:
      acked: 1000200
      polled: 1000400
      metrics: {page.cache.misses: 0}
      compare: [{metric: append.latency.p50, variant: million, at.most: 1.2x}]
lesson:
  id: a-million-behind
  title: {en: A million behind, zh: 积压一百万}
  question: {en: "Does Kafka get slower when a million messages pile up?", zh: 积压一百万条消息，Kafka 会变慢吗？}
  variant: thousand
  minutes: 5
  needs: [read-it-again]
  terms: [log, offset, lag, page-cache, retention]
  show: {views: [stage], nodes: [shop, broker-1, display], metrics: [append.latency.p50, consume.latency.p50]}
  steps:
    - say:
        en: "A sale in the night has left a thousand orders that nobody has worked off. The shop writes on; a display shows each new order."
        zh: 夜里的大促留下一千笔没人处理的订单。商店（shop）照常写入，显示屏（display）显示每一笔新订单。
      until: {record.polled: {node: display}, nth: 10}
      focus: [shop, broker-1, display]
      pace: express
    - ask:
        en: "Suppose that a million had piled up, a thousand times as many. How much longer would it take to write a new order?"
        zh: 假如积压的不是一千笔，而是一百万笔。写入一笔新订单，要多花多少时间？
      answers:
        - text: {en: "A thousand times as long", zh: 一千倍}
          right: {compare: [{metric: append.latency.p50, variant: million, at.most: 0.01x}]}
          why: {en: "Nobody looks at the old orders to write a new one.", zh: 写新订单时，谁也不用去看旧的。}
        - text: {en: "Some ten times: the right place has to be found", zh: 十倍左右：得先找到该放的位置}
          right: {compare: [{metric: append.latency.p50, variant: million, at.least: 0.02x, at.most: 0.5x}]}
          why: {en: "A tree would have to look. In a log the place is known: the end.", zh: 树才需要找位置。日志的位置是现成的：末尾。}
        - text: {en: "No longer at all", zh: 一点也不多}
          right: {compare: [{metric: append.latency.p50, variant: million, at.least: 0.9x, at.most: 1.1x}]}
      hints:
        - {en: "Where in the log does a new order go?", zh: 新订单写在日志的哪里？}
      chart: {figure: append.latency.p50, of: [thousand, ten-thousand, hundred-thousand, million]}
      reveal:
        en: "No longer. A new order is written behind the last one, and where that lies the broker knows."
        zh: 一点也不多。新订单就写在最后一笔后面，而末尾在哪里，Broker 一直知道。
    - ask:
        en: "And the display at the other side: with a million before it, when does it get a new order?"
        zh: 那么另一头的显示屏呢？前面积压了一百万笔，它什么时候能拿到新订单？
      answers:
        - text: {en: "After it has read the million", zh: 先读完那一百万笔}
          why: {en: "Each reader begins where it wants. This one began at the end.", zh: 每个消费者从哪里读起由自己定，它是从末尾开始的。}
        - text: {en: "As soon as before", zh: 和以前一样快}
          right: {compare: [{metric: consume.latency.p50, variant: million, at.least: 0.9x, at.most: 1.1x}]}
        - text: {en: "Never: the old ones have to be done first", zh: 拿不到：旧的得先处理完}
          right: {polled: 0}
          why: {en: "In some queues, yes. In a log nothing stands in anybody's way.", zh: 有些队列是这样。在日志里，谁也不挡谁的路。}
      hints:
        - {en: "At which offset does the display read?", zh: 显示屏从哪个偏移量读？}
      chart: {figure: consume.latency.p50, of: [thousand, ten-thousand, hundred-thousand, million]}
      reveal:
        en: "As soon as before. Reading at the end never meets what lies before it, and touches no disk: it is in memory."
        zh: 一样快。在末尾读，碰不到前面的积压，也不用读磁盘：新写的还在内存里。
    - ask:
        en: "A million orders have piled up, and nobody works them off. What does that cost?"
        zh: 积压了一百万笔，没人处理。代价是什么？
      kind: several
      chart: {figure: append.latency.p50, of: [thousand, million]}
      answers:
        - text: {en: "Room on the disk", zh: 占磁盘空间}
          right: true
        - text: {en: "Time: its orders are done late", zh: 时间：积压的订单办得晚}
          right: true
        - text: {en: "Speed, when new orders are written", zh: 新订单写得慢}
          why: {en: "You have seen the bars: they are all of one length.", zh: 刚才看过那几条横条，都一样长。}
        - text: {en: "Orders, if it lasts longer than the retention time", zh: 拖过保留时间，订单会丢}
          right: true
      hints:
        - {en: "How long does a topic keep its records?", zh: 主题会把消息保留多久？}
      reveal:
        en: "Room, patience and in the end orders: after the [[retention]] time they are deleted, read or not."
        zh: 空间、耐心，最后是订单本身：过了[[retention]]时间，不管读没读过都会删掉。
    - compare: [million, catching-up]
      pace: express
      chart: {figure: append.latency.p50, of: [million, catching-up]}
      ask:
        en: "Now an audit begins with order 1, a million behind, and reads at full speed. Who has to wait for it?"
        zh: 现在来了个审计（audit），落后一百万笔，从第 1 笔全速读起。谁得等它？
      answers:
        - text: {en: "The shop: who reads keeps the log closed", zh: 商店：有人在读，日志就锁着}
          right: {compare: [{metric: append.latency.p50, variant: million, at.least: 2x}]}
          why: {en: "What is written never changes, so nothing has to be closed.", zh: 写好的内容不会再变，用不着上锁。}
        - text: {en: "Nobody", zh: 谁也不用等}
          right: {compare: [{metric: append.latency.p50, variant: million, at.most: 1.2x}]}
        - text: {en: "The audit itself: new orders go first", zh: 审计自己：新订单优先}
          right: {polled: "< 1000400"}
          why: {en: "There is no first. It reads as fast as it can.", zh: 没有谁优先，它能读多快就读多快。}
      hints:
        - {en: "Does an order change after it was written?", zh: 订单写入之后还会变吗？}
      reveal:
        en: "Nobody. Old orders never change, so reader and writer need no lock. They share memory and disk, though."
        zh: 谁也不用等。旧订单不会变，读和写不用互相上锁。不过内存和磁盘是共用的。
    - try:
        en: "Your turn: let the display wait for more than 100 ms for its new orders. Change one setting."
        zh: 轮到你了：让显示屏等 100 毫秒以上才拿到新订单。只改一项配置。
      goal: {metrics: {consume.latency.p50: ">= 100ms"}}
      acts:
        set:
          clients.sale.send.count: [1000, 100000]
          'clients.display.consumer."fetch.min.bytes"': [1, 100000]
        at.most: 1
      hints:
        - {en: "You know already what a hundred times the backlog does.", zh: 积压增加一百倍会怎样，你已经知道了。}
        - {en: "fetch.min.bytes: an answer waits until there is so much to tell.", zh: fetch.min.bytes：攒够这么多字节，Broker 才回复。}
      solution.set: {'clients.display.consumer."fetch.min.bytes"': 100000}
      debrief:
        en: "It waits because it asked to: for 100 KB, or half a second. The backlog has nothing to do with it."
        zh: 它在等，是因为自己要求攒够 100 KB 或者等满半秒。这和积压无关。
  takeaway:
    en: "To write at the end and to read there take the same time in every log, short or long. A backlog costs room and patience, not speed."
    zh: 日志再长，在末尾写和读的用时都不变。积压花的是空间和耐心，不是速度。
  practice:
    settings: [retention.ms, retention.bytes, fetch.min.bytes, fetch.max.wait.ms]
    signs:
      en: "Consumer lag in the millions beside producers whose request latency is what it always was. Alarm on lag against the retention time, not on lag alone."
      zh: 消费者落后几百万条，而生产者的请求延迟和平时一样。告警要看落后量离保留时间还有多远，而不只看落后量本身。
  simplified:
    en: "Virtual time counts requests, network and disk, not each instruction of the broker. Memory holds all million orders here: if it does not, who reads old ones makes the disk work, and others feel it."
    zh: 虚拟时间只计请求、网络和磁盘，不计 Broker 的每条指令。这里内存放得下全部一百万笔；放不下时，读旧消息的人会让磁盘忙起来，别人也会受影响。
  notes:
    en: "Usual wrong idea: a full queue is a slow queue. It is true of brokers that keep track of each message, and of tables with an index. On the board: a book in which only the last page is written; how thick it is does not matter. Ask: what would change if consumers deleted what they have read?"
    zh: 常见误解：队列满了就慢。逐条记录消息状态的 Broker，以及带索引的表，确实如此。板书：一个只往最后一页写的本子，有多厚并不要紧。可以追问：如果消费者读完就删，会有什么不同？
