scenario: flow-retry-topic
title:
  en: Delayed messages and retry topics
  zh: 延迟消息与重试主题
summary:
  en: >-
    How do you process a record later? Orders 1 and 2 fail, so billing writes them to a retry topic and continues. That
    topic's consumer waits until each record is due, because Kafka has no delayed delivery: order 4 has a timestamp 30
    minutes in the future and is consumed immediately. Later orders overtake the failed ones, and a record with a long
    delay blocks shorter delays in the same partition.
  zh: 怎样让一条消息晚些再处理？订单 1 和 2 处理失败，billing 把它们写进重试主题，自己继续。重试主题的消费者等消息到期再处理，因为 Kafka 没有延迟投递：订单 4 的时间戳在 30 分钟之后，却马上被消费。后来的订单会超过失败的订单；同一个分区里，延迟长的消息会挡住延迟短的。
group: patterns
teaches: [timestamp, dead-letter-queue, retry]
source: "Non-blocking retries, as in Spring for Apache Kafka"
cluster:
  brokers: 1
  config: {group.initial.rebalance.delay.ms: 200}
  topics:
    orders: {partitions: 1}
    retry-5s: {partitions: 1}
clients:
  shop:
    producer: {acks: all, linger.ms: 0}
    send:
      - {topic: orders, count: 3, start: 2s, every: 200ms, key: "customer-{2 - n % 2}", value: "order {n}"}
      - {topic: orders, count: 1, start: 8s, key: customer-3, value: "order 4", timestamp: now + 30min}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process:
      takes: 1ms
      fails: [{record: shop/1, until: 6s}, {record: shop/2, until: 6s}]
      on.error: {dead-letter: retry-5s}
      effect: charge
      commit: after
  # It shares billing's group.id, so that the checks count their charges together.
  retrier:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6s}
    subscribe: [retry-5s]
    process:
      # The wait until a record is due. Order 2 failed 200 ms after order 1.
      takes: [{record: shop/1, is: 5s}, {is: 200ms}]
      effect: charge
      commit: after
expect: {lost-effect: 0, dup-effect: 0, order-key: 1, reaches: [record.derived]}
variants:
  - name: in-place
    title: {en: "Retry in place", zh: 原地重试}
    set: {'clients.billing.process."on.error"': retry}
    expect: {acked: 4, lost-effect: 0, dup-effect: 0, order-key: 0, guarantee: {retry-5s: none}}
  - name: mixed-delays
    title: {en: "Two delays in one topic", zh: 两种延迟放在同一个主题}
    set: {clients.retrier.process.takes: [{record: shop/1, is: 20s}, {is: 1ms}]}
    expect: {lost-effect: 0, dup-effect: 0, order-key: 1}
lesson:
  id: try-again-later
  title: {en: Delayed messages and retry topics, zh: 延迟消息与重试主题}
  question: {en: "How do you process a record later, without blocking the others?", zh: 怎样让一条消息晚些处理，又不挡住别的消息？}
  minutes: 6
  needs: [the-poison]
  terms: [timestamp, dead-letter-queue, key, at-least-once, max-poll-interval]
  show: {views: [stage], nodes: [shop, broker-1, billing, retrier], layers: [keys], hide: [replicas, watermarks, acks]}
  steps:
    - say:
        en: "Order 1's payment fails for now. Billing writes the order to a retry topic, retry-5s, to have it tried again in five seconds."
        zh: 订单 1 暂时扣款失败。billing 把它写进重试主题 retry-5s，打算五秒后再试。
      until: {record.appended: {partition: retry-5s/0, node: broker-1}}
      focus: [billing, retry-5s/0]
      pace: express
    - ask:
        en: "Order 3 is from the same customer as order 1. When is it charged?"
        zh: 订单 3 和订单 1 是同一位顾客的。它什么时候扣款？
      answers:
        - text: {en: "After order 1: they have the same key", zh: 在订单 1 之后：它们的键相同}
          right: {record.effect: {partition: retry-5s/0, offset: 0}}
          why: {en: "Kafka orders records only within a partition, and order 1 now waits in another topic.", zh: 顺序只在一个分区内成立，而订单 1 正在另一个主题里等。}
        - text: {en: "Immediately, before order 1", zh: 马上，赶在订单 1 前面}
          right: {record.effect: {record: shop/3}}
      hints:
        - {en: "Is billing still working on order 1?", zh: billing 还在处理订单 1 吗？}
      until: {record.effect: {record: shop/3}}
      focus: [billing]
      pace: express
      reveal:
        en: "A retry topic keeps the partition moving, but it gives up the ordering of records with the same [[key]]."
        zh: 重试主题让分区不被堵住，代价是[[key|键]]相同的消息不再有序。
    - say:
        en: "Order 2 failed too. The retry topic's consumer, retrier, waited until each order was due, and has now charged both."
        zh: 订单 2 也失败了。重试主题的消费者 retrier 等每笔订单到期再处理，现在两笔都已扣款。
      until: {record.effect: {partition: retry-5s/0, offset: 1}}
      recap: true
      focus: [retrier]
      pace: express
    - say:
        en: "Could the broker do the waiting? The shop wants order 4 charged in 30 minutes, and sets its [[timestamp]] to that time."
        zh: 能让 Broker 来等吗？shop 想让订单 4 在 30 分钟后扣款，于是把[[timestamp]]设成那个时刻。
      until: {record.appended: {record: shop/4, node: broker-1}}
      focus: [shop/4]
      pace: express
    - ask:
        en: "The broker has appended order 4 with that timestamp. When does billing receive it?"
        zh: Broker 已经写入订单 4。billing 什么时候收到它？
      answers:
        - text: {en: "In 30 minutes", zh: 30 分钟后}
          why: {en: "A broker uses timestamps for retention and lookups, never to hold a record back.", zh: Broker 用时间戳来清理和查找，从不用它扣住消息。}
        - text: {en: "Immediately", zh: 马上}
          right: {record.effect: {record: shop/4}}
      hints:
        - {en: "A consumer fetches by offset. What does the broker check before it responds?", zh: 消费者按偏移量拉取。Broker 响应之前会检查什么？}
      until: {record.processed: {record: shop/4}}
      focus: [billing]
      reveal:
        en: "Order 4 is already charged. Kafka has no delayed delivery, so the application has to do the waiting."
        zh: 订单 4 已经扣款了。Kafka 没有延迟投递，等待只能由应用自己来做。
    - compare: mixed-delays
      show: {views: [metrics]}
      pace: express
      ask:
        en: "Now order 1 must wait 20 seconds and order 2 only five. Both are in the same partition. When is order 2 retried?"
        zh: 现在订单 1 要等 20 秒，订单 2 只要等 5 秒，两者在同一个分区里。订单 2 什么时候重试？
      answers:
        - text: {en: "After five seconds, when it is due", zh: 5 秒后，一到期就重试}
          why: {en: "A partition is sorted by offset, not by due time.", zh: 分区按偏移量排列，不按到期时间。}
        - text: {en: "After 20 seconds, following order 1", zh: 20 秒后，排在订单 1 后面}
          right: {record.effect: {partition: retry-5s/0, offset: 0}}
      hints:
        - {en: "Which record does the retrier reach first?", zh: retrier 先读到哪一条？}
      until: {record.effect: {partition: retry-5s/0, offset: 1}}
      reveal:
        en: "The long delay blocks the short one. Use one topic per delay, such as 5 s, 1 min and 10 min: then the oldest record is always due first."
        zh: 长延迟挡住了短延迟。每种延迟各用一个主题（如 5 秒、1 分钟、10 分钟），最旧的消息就总是最先到期。
    - compare: in-place
      show: {views: [stage]}
      until: {record.effect: {record: shop/3}}
      pace: express
      look: [order-key, lost-effect]
      ask:
        en: "Now billing has no retry topic. It retries order 1 in place until the payment succeeds. What changes?"
        zh: 现在 billing 不用重试主题，而是原地重试订单 1，直到扣款成功。有什么不同？
      answers:
        - text: {en: "Ordering is kept, but later orders wait", zh: 顺序保住了，但后面的订单都得等}
          right: {order-key: 0, metrics: {consume.latency.max: ">= 1s"}}
        - text: {en: "Order 1 is lost", zh: 订单 1 丢了}
          right: {lost-effect: {charge: ">= 1"}}
          why: {en: "Billing does not move past order 1 until it is charged.", zh: 订单 1 没扣款，billing 就不会往后走。}
        - text: {en: "Nothing: order 3 is still charged first", zh: 没有不同：还是订单 3 先扣款}
          right: {order-key: ">= 1"}
          why: {en: "Billing has one thread, and it is busy with order 1.", zh: billing 只有一个线程，正忙着订单 1。}
      hints:
        - {en: "What happens to orders 2 and 3 while billing retries?", zh: billing 重试期间，订单 2 和 3 会怎样？}
      reveal:
        en: "Retry in place when ordering matters. Otherwise use retry topics, with a [[dead-letter-queue|dead letter queue]] after the last one."
        zh: 在乎顺序就原地重试；否则用重试主题，最后一级之后接[[dead-letter-queue]]。
    - try:
        en: "Back to the retry topic. With one action on the retrier, make a customer pay twice."
        zh: 回到重试主题。只对 retrier 操作一次，让一位顾客被扣两次款。
      goal: {dup-effect: {charge: ">= 1"}}
      acts: {allow: [crash], on: retrier, at.most: 1}
      hints:
        - {en: "The retrier charges first and commits its offset afterward.", zh: retrier 先扣款，后提交偏移量。}
        - {en: "Crash it right after a charge, before it commits.", zh: 让它刚扣完款、还没提交就宕机。}
      solution: [{when: {record.effect: {partition: retry-5s/0, offset: 0}}, do: {crash: retrier}, for: 1s}]
      debrief:
        en: "A retry topic is [[at-least-once|at-least-once]], like any other topic. The charge must be safe to repeat."
        zh: 重试主题和别的主题一样，是[[at-least-once]]的。扣款必须经得起重复。
  takeaway:
    en: "Kafka cannot delay a record. Use one topic per delay, with a consumer that waits until each record is due. This gives up ordering."
    zh: Kafka 不会延迟投递。每种延迟用一个主题，由消费者等消息到期再处理；代价是顺序。
  practice:
    settings: [max.poll.interval.ms, retention.ms]
    signs:
      en: "A consumer that sleeps longer than max.poll.interval.ms leaves its group. Instead, pause() the partition, keep polling, and resume() it when the record is due. Spring for Apache Kafka does this for @RetryableTopic. For arbitrary delays, store the due times in a database and send each record when it is due."
      zh: 消费者休眠超过 max.poll.interval.ms 就会离开消费者组。应当先 pause() 这个分区并继续 poll()，到期再 resume()；Spring for Apache Kafka 的 @RetryableTopic 就是这样做的。要支持任意延迟，就把到期时间存进数据库，到期再发送。
  simplified:
    en: "The retrier's wait is modeled as processing time. A real one computes it from a timestamp or a header. Real retry consumers usually have their own group. There is only one retry topic here, and the retry always succeeds."
    zh: 这里把 retrier 的等待当作处理时间来模拟；真实的消费者根据时间戳或消息头算出要等多久。真实的重试消费者通常自成一组。这里只有一级重试主题，而且重试总会成功。
  notes:
    en: "Common misconceptions: a future timestamp or linger.ms schedules a record; retry topics preserve ordering. On the board: orders → retry-5s → retry-1m → dead letters. Ask: how would you cancel an order that is still unpaid after 30 minutes?"
    zh: 常见误解：把时间戳设到未来或调大 linger.ms 就能定时投递；重试主题不影响顺序。板书：orders → retry-5s → retry-1m → 死信。可以追问：订单 30 分钟未支付就取消，该怎么实现？
