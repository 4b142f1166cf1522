scenario: loss-retention-overtakes
title:
  en: "Retention deletes unread records"
  zh: 还没读就被删了
summary:
  en: >-
    What if a consumer is offline for longer than the retention period? Billing is down for eight days, and the topic
    retains orders for three. When billing restarts, its committed offset is out of range, so auto.offset.reset
    applies: latest skips eight orders, earliest skips five, and the value none stops the consumer with an error.
  zh: 消费者停得太久，消息过期了怎么办？billing 停了八天，而订单只保存三天。等它回来，该接着读的那笔已经没了，只能由 auto.offset.reset 决定：latest 漏掉八笔，earliest 漏掉五笔，none 则报错停下。
group: loss
teaches: [committed-offset, auto-offset-reset, log-start-offset]
source: ["Kafka documentation, consumer configs, auto.offset.reset", "FetchCollector.handleInitializeErrors"]
cluster:
  brokers: 1
  # One second represents a day, and each order has its own segment.
  config: {group.initial.rebalance.delay.ms: 0, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 100ms}
  topics:
    orders: {partitions: 1, config: {retention.ms: 3s, segment.ms: 500ms}}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 11, every: 1s, key: "customer-{n}", value: "order {n}"}
  billing:
    instances: 0
    consumer: {group.id: billing, auto.offset.reset: latest}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: after}
faults:
  # With `none`, even the initial offset of a group must be set manually.
  - {at: 100ms, do: {reset-offsets: {group: billing, topic: orders, to: earliest}}}
  - {at: 500ms, do: {scale: {client: billing, instances: 1}}}
  - {at: 1.5s, do: {shutdown: billing}, for: 8s}
expect: {acked: 11, processed: 3, lost-acked: 0, lost-delivery: 8, lost-effect: 8, lost-silent: 8, dup-effect: 0}
variants:
  - name: latest
    title: {en: auto.offset.reset=latest, zh: auto.offset.reset=latest}
  - name: earliest
    title: {en: auto.offset.reset=earliest, zh: auto.offset.reset=earliest}
    set: {'clients.billing.consumer."auto.offset.reset"': earliest}
    expect: {acked: 11, processed: 6, lost-acked: 0, lost-delivery: 5, lost-effect: 5, lost-silent: 5, dup-effect: 0}
  - name: none
    title: {en: auto.offset.reset=none, zh: auto.offset.reset=none}
    set: {'clients.billing.consumer."auto.offset.reset"': none}
    expect: {acked: 11, processed: 2, lost-acked: 0, lost-delivery: 0, lost-effect: 6, lost-silent: 0, waiting: 3, reaches: [application.stopped]}
  - name: two-weeks
    title: {en: "Two weeks of retention", zh: 主题保存两周}
    set: {'cluster.topics.orders.config."retention.ms"': 14s}
    expect: {acked: 11, processed: 11, lost-acked: 0, lost-delivery: 0, lost-effect: 0, dup-effect: 0}
lesson:
  id: the-cleaner-was-faster
  title: {en: "Offset out of range and auto.offset.reset", zh: 偏移量越界与 auto.offset.reset}
  question: {en: "What if a consumer is offline for longer than the retention period?", zh: 消费者停得太久，消息过期了怎么办？}
  variant: latest
  minutes: 6
  needs: [read-it-again]
  terms: [committed-offset, log-start-offset, auto-offset-reset, lag]
  show: {views: [stage], nodes: [shop, broker-1, billing], metrics: [lost-effect], layers: [positions], hide: [acks]}
  steps:
    - say:
        en: "One second represents a day here. Billing has charged two orders, and its group's [[committed-offset|committed offset]] is {committed(billing, orders/0)}."
        zh: 这里一秒就是一天。billing 扣了两笔款，[[committed-offset]]是 {committed(billing, orders/0)}：下次从这里继续。
      until: {offsets.committed: {group: billing, offset: 2}}
      focus: [billing, broker-1]
      pace: express
    - ask:
        en: "Billing goes offline for eight days. One order arrives per day, and retention is three days. Which orders are in the log when it returns?"
        zh: 接着 billing 停了八天。订单每天来一笔，而这个主题只保存三天。等它回来，日志里有哪些订单？
      answers:
        - text: {en: "3 to 10: all the unread ones", zh: 3 到 10：它没读过的都在}
          why: {en: "Retention doesn't depend on what a group has read.", zh: 到期就删，不看消费者组读到了哪里。}
        - text: {en: "8 to 10: the last three days' orders", zh: 8 到 10：最近三天的}
          right: {log.start.advanced: {partition: orders/0, log_start_offset: 7}}
        - text: {en: "1 to 10: nothing was deleted", zh: 1 到 10：没有人删过}
          why: {en: "Brokers delete expired segments automatically.", zh: Broker 会自己按时间删。}
      hints:
        - {en: "Does deletion depend on a record's age, or on whether it was consumed?", zh: 删不删由谁决定：消费者，还是时间？}
      until: {log.start.advanced: {partition: orders/0, log_start_offset: 7}}
      focus: [billing, broker-1]
      pace: express
      reveal:
        en: "8 to 10. Orders 3 to 7 were deleted unread. The committed offset is still {committed(billing, orders/0)}, but the log start offset is {offset(shop/8)}."
        zh: 8 到 10。3 到 7 还没扣款就没了。组的位置还是 {committed(billing, orders/0)}，日志却从 {offset(shop/8)} 开始。
    - ask:
        en: "Billing restarts and fetches offset 2. It uses the default, [[auto-offset-reset|auto.offset.reset]]=latest. Which order does it charge next?"
        zh: billing 回来了，要读偏移量 2。[[auto-offset-reset|auto.offset.reset]] 是默认的 latest。接着给哪笔扣款？
      answers:
        - text: {en: "Order 3: it is next in line", zh: 订单 3：轮到它了}
          right: {record.processed: {node: billing, record: shop/3}}
          why: {en: "Order 3 has been deleted. No broker has it.", zh: 它已经没了，哪个 Broker 上都没有。}
        - text: {en: "Order 8, the oldest one left", zh: 订单 8：现存最早的}
          right: {record.processed: {node: billing, record: shop/8}}
          why: {en: "That happens with auto.offset.reset=earliest.", zh: 那是 earliest 的做法。}
        - text: {en: "Order 11, which arrives tomorrow", zh: 订单 11：明天才来}
          right: {position.reset: {node: billing, policy: latest}}
        - text: {en: "None: it stops with an error", zh: 都不扣：它报错停下}
          right: {application.stopped: {node: billing}}
          why: {en: "That happens with auto.offset.reset=none.", zh: 那是 none 的做法。}
      hints:
        - {en: "The setting applies whenever the offset is missing or out of range, not only on the first start.", zh: 只要位置无效就看这项配置，不只是第一次启动。}
        - {en: "The value latest means the end of the log.", zh: latest 指的是日志末端。}
      show: {keep: [shop/1, shop/2, shop/11]}
      until: {record.processed: {node: billing, record: shop/11}}
      focus: [billing, broker-1]
      pace: express
      reveal:
        en: "Order 11. Billing reset to the end of the log, skipping three orders that were still there. The client logs this but throws no exception."
        zh: "订单 11。它跳到日志末端，连还在的三笔也漏了。客户端不抛异常，只记一行 INFO 日志。"
    - compare: earliest
      recap: true
      from: {log.start.advanced: {partition: orders/0, log_start_offset: 7}}
      pace: express
      look: [processed, lost-effect]
      ask:
        en: "Billing is offline for the same eight days, but with auto.offset.reset=earliest. How many orders are never charged?"
        zh: 同样停八天，换成 auto.offset.reset=earliest。这次有几笔永远没扣款？
      answers:
        - text: {en: "None", zh: 没有}
          right: {lost-effect: 0}
          why: {en: "The value earliest means the oldest record still in the log, not the first one ever written.", zh: earliest 是现存的第一笔，不是有史以来的第一笔。}
        - text: {en: "Five", zh: 五笔}
          right: {lost-effect: 5}
        - text: {en: "Eight, as with latest", zh: 八笔，和 latest 一样}
          right: {lost-effect: 8}
          why: {en: "Billing reads the orders that are still in the log.", zh: 还在日志里的，它都会拿到。}
      hints:
        - {en: "Which orders are in the log when billing restarts?", zh: billing 回来时，日志里有哪几笔？}
      until: {record.processed: {node: billing, record: shop/11}}
      reveal:
        en: "Five. Billing reads the orders that are left. Again there is no exception, only an INFO log message about the offset reset."
        zh: "五笔：剩下的它都拿了。同样不抛异常，只有一行重置偏移量的 INFO 日志。"
    - compare: none
      until: {application.stopped: {node: billing}}
      from: {log.start.advanced: {partition: orders/0, log_start_offset: 7}}
      pace: express
      ask:
        en: "What does billing do with auto.offset.reset=none?"
        zh: 如果是 auto.offset.reset=none 呢？
      answers:
        - text: {en: "It stops with an error and charges no one", zh: 报错停下，谁也不扣}
          right: {application.stopped: {node: billing}}
        - text: {en: "It waits for the missing orders to come back", zh: 一直等到缺的订单回来}
          why: {en: "Records deleted by retention never come back.", zh: 过期删掉的，不会再回来。}
        - text: {en: "It resumes at the oldest order left", zh: 从现存的第一笔继续}
          right: {record.processed: {node: billing, record: shop/8}}
          why: {en: "The value none turns off the automatic reset.", zh: none 的意思是：别替我选位置。}
      hints:
        - {en: "No offset lets billing resume without a gap. Who should decide what to do?", zh: 没有合适的位置可以继续。该由谁来决定？}
      reveal:
        en: "It stops with an exception. The other two values hide the gap. Now an operator notices and can recover the five orders elsewhere."
        zh: 它停下了。前两种只是掩盖缺口；这一种会惊动人，好去别处补回那五笔。
    - try:
        en: "Your turn. Billing is offline for the same eight days. Change one setting so that all eleven orders are charged."
        zh: 轮到你了：billing 同样停八天。只改一项配置，让十一笔订单都扣到款。
      goal: {processed: 11, lost-effect: 0}
      acts:
        set:
          'clients.billing.consumer."auto.offset.reset"': [latest, earliest, none]
          'cluster.topics.orders.config."retention.ms"': [3s, 14s]
        at.most: 1
      hints:
        - {en: "Can any value of auto.offset.reset bring back deleted records?", zh: 三种取值里，有哪种能找回删掉的订单吗？}
        - {en: "The orders must still be in the log when billing restarts. One second represents a day.", zh: 得让订单留到 billing 回来。一天就是一秒。}
      solution.set: {'cluster.topics.orders.config."retention.ms"': 14s}
      debrief:
        en: "Retention is now longer than the outage. Every order is still in the log, so auto.offset.reset never applies."
        zh: 保存时间比停机时间长，订单就都在，auto.offset.reset 根本用不上。
  takeaway:
    en: "Set retention longer than your longest consumer outage. Otherwise, earliest and latest skip the gap, and only none throws an exception."
    zh: 保存时间要长过最长的停机时间。万一不够，earliest 和 latest 都若无其事，只有 none 会停下。
  practice:
    settings: [retention.ms, retention.bytes, auto.offset.reset, offsets.retention.minutes]
    signs:
      en: "A group's committed offset is lower than the offset that kafka-get-offsets --time earliest prints, or kafka-consumer-groups shows more than a day's worth of lag. Alert on lag while the records are still in the log."
      zh: 消费者组已提交的偏移量，小于 kafka-get-offsets --time earliest 的结果；kafka-consumer-groups 显示的积压超过一天的量。要在消息还没删的时候就对积压报警。
    says: ["Fetch position FetchPosition{offset=2, …} is out of range for partition orders-0, resetting offset", OffsetOutOfRangeException, OFFSET_OUT_OF_RANGE]
  simplified:
    en: "One second represents a day, the replication factor is 1, and each order has its own segment. By default, Kafka retains records for a week, and a segment can span up to a week."
    zh: 这里一秒当一天，只有一个副本，每笔订单各占一个日志段。Kafka 默认保存一周，一段也可能跨一周。
  notes:
    en: "Common misconceptions: Kafka keeps unread records; auto.offset.reset matters only on the first start; earliest never loses anything. With none, a new group also fails until you set its initial offsets manually. The same setting applies when a committed offset expires (offsets.retention.minutes, one week by default). In that case, earliest reprocesses everything still in the log. On the board: draw the log as a sliding window that moves past a fixed committed offset. Ask: which is worse, a gap or a stopped consumer? Answer for billing, then for a chart of yesterday's sales."
    zh: 常见误解：没人读过的会一直留着；auto.offset.reset 只在第一次启动时有用；earliest 什么也不漏。设成 none 时，新的组一样会停下：起始位置得手工设定。已提交的偏移量自己过期（offsets.retention.minutes，一周）也会走到同样的岔路口，那时 earliest 会把日志里还在的重做一遍。板书：日志是一个不断右移的窗口，已提交的偏移量是钉在原地的钉子。可以追问：缺一段，还是程序停下来？对扣款程序和昨日销量图，哪个更糟？
