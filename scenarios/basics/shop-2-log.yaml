scenario: shop-2-log
title: {en: "Five orders in a log", zh: 日志里的五笔订单}
summary:
  en: >-
    What is inside the queue? The broker appends five orders to a log, and billing reads them more slowly than they
    arrive. Reading removes nothing. Retention removes old orders, even those that billing has not read.
  zh: 队列里面是什么？Broker 把五笔订单追加到日志末尾，扣款服务读得比写入慢。读取不会删除消息；保留时间一到，旧消息就会被删除，哪怕还没有被读过。
group: basics
teaches: [topic, log, offset, lag, retention]
source: "Kafka documentation, introduction and design, 4.2"
cluster:
  brokers: 1
  config: {log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500ms}
  topics:
    orders: {partitions: 1}
clients:
  shop:
    producer: {linger.ms: 0}
    send: {topic: orders, count: 5, start: 1s, every: 1s}
  billing:
    consumer: {auto.offset.reset: earliest, max.poll.records: 1}
    assign: [orders/0]
    process: {takes: 1800ms, effect: charge}
expect: {acked: 5, processed: 5, lost-effect: 0, dup-effect: 0}
variants:
  - name: short-retention
    title: {en: "The topic keeps orders for 20 seconds", zh: 主题只保留 20 秒}
    set: {cluster.topics.orders.config: {retention.ms: 20s}}
lesson:
  id: the-log
  title: {en: "2. The log", zh: 二、日志}
  question: {en: "Where are the orders, and how long do they stay there?", zh: 订单存在哪里，能存多久？}
  minutes: 4
  needs: [why-a-queue]
  terms: [producer, consumer, record, timestamp, topic, log, offset, position, lag, retention]
  show: {views: [stage], nodes: [shop, billing], hide: [leaders, requests, watermarks, buffers, acks, score]}
  steps:
    - say:
        en: "The shop is a [[producer]]: it sends each order as a [[record]] to the topic orders. Each card is one record: a value with a [[timestamp]]."
        zh: 商店是[[producer]]：它把每笔订单作为一条[[record]]，发到主题 orders。每张卡片是一条消息，带有内容和[[timestamp]]。
      until: {record.appended: {record: shop/1}}
      focus: [shop]
      pace: express
    - say:
        en: "The broker appends each record to the end of a [[log]]. The number below it is its [[offset]], which starts at 0 and never changes."
        zh: Broker 把消息追加到[[log]]末尾。下方的数字是[[offset]]，从 0 开始，永不改变。
      until: {record.appended: {record: shop/2}}
      focus: [shop/2]
      pace: express
    - say:
        en: "Billing is a [[consumer]]. It reads the log in order, and remembers its [[position]]: the offset that it reads next."
        zh: billing 是[[consumer]]。它按顺序读日志，并记住[[position]]，即下一条要读的偏移量。
      until: {record.taken: {record: shop/2}}
      show: {layers: [positions], hide: [leaders, requests, watermarks, buffers, acks, score]}
      focus: [billing]
      pace: express
    - ask:
        en: "An order arrives every second, and a charge takes almost two. What happens to the orders that billing has no time for?"
        zh: 每秒来一笔订单，扣一次款却要将近两秒。来不及处理的订单会怎样？
      answers:
        - text: {en: "The shop has to slow down", zh: 商店只能放慢速度}
          why: {en: "The broker takes records however slow the consumer is.", zh: 不管消费者多慢，Broker 都照常接收。}
        - text: {en: "They pile up", zh: 越积越多}
          right: {acked: 5, processed: 5}
        - text: {en: "The broker drops them", zh: 被 Broker 丢弃}
          right: {lost-effect: ">= 1"}
          why: {en: "They are in the log, on the broker's disk.", zh: 它们在日志里，存放在 Broker 的磁盘上。}
      until: {record.appended: {record: shop/5}}
      pace: express
      reveal:
        en: "They pile up, and nobody has to wait for billing. This backlog is called [[lag]]."
        zh: 越积越多，但谁也不用等 billing。这些还没处理的消息叫[[lag]]。
    - ask:
        en: "Billing catches up and charges all five orders. How many records are in the log then?"
        zh: billing 赶了上来，五笔全部扣完。那时日志里还有几条消息？
      kind: number
      answer: leo(orders/0)
      hints:
        - {en: "Billing has already charged order 1. Is it still in the log?", zh: 订单 1 已经扣过款了，它还在日志里吗？}
      until: {record.processed: {record: shop/5}}
      pace: express
      reveal:
        en: "Reading removes nothing. By default, [[retention|retention]] deletes a record when its timestamp is 7 days old."
        zh: 读取不删除消息，别的消费者还能再读。时间戳超过[[retention]]（默认 7 天）的消息才会删除。
    - try:
        en: "This topic keeps records for only 20 s (retention.ms). With one action, make sure that an order is never charged."
        zh: 这个主题只保留 20 秒（retention.ms）。只操作一次，让某笔订单永远得不到扣款。
      in: short-retention
      show: {layers: [positions], hide: [leaders, requests, watermarks, buffers, acks]}
      goal: {lost-effect: {charge: ">= 1"}}
      acts: {allow: [crash, pause], on: billing, at.most: 1}
      hints:
        - {en: "Does retention wait for billing?", zh: 保留时间到了，Broker 会等 billing 吗？}
        - {en: "Press Crash, and then click billing.", zh: 先按“宕机”，再点击 billing。}
      solution:
        - {at: 1.5s, do: {pause: billing}, for: 60s}
      debrief:
        en: "Retention does not ask who has read a record. A consumer that falls too far behind loses records."
        zh: 过期删除不管消息有没有被读过。积压的时间超过保留时间，消息就丢了。
  takeaway:
    en: "A topic is stored as a log. Producers append to it, consumers read it by offset, and retention deletes old records."
    zh: 主题以日志的形式存储：生产者追加，消费者按偏移量读取，过期的消息被删除。
  practice:
    settings: [retention.ms, retention.bytes]
  simplified:
    en: "This broker looks for expired records twice a second. Kafka does so every five minutes by default, and deletes whole files."
    zh: 这里的 Broker 每秒检查两次过期消息。Kafka 默认每五分钟检查一次，并且按整个文件删除。
  notes:
    en: "Common misconception: reading a record removes it. On the board: draw five boxes and one arrow, and move only the arrow."
    zh: 常见误解：消息读完就没了。板书：画五个格子和一个箭头，只移动箭头。
