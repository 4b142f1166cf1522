scenario: retention-replay
title:
  en: Topic retention and replay
  zh: 主题保存什么，保存多久
summary:
  en: >-
    How long does Kafka keep messages? One order arrives per day, and the topic retains orders for a week. Billing
    reads them as they arrive. The stats group starts on day five, reads them all and then replays them. By day ten,
    the first three have been deleted, read or not, so audit starts at the fourth.
  zh: Kafka 的消息会保存多久？每天来一笔订单，主题保存一周。billing 随到随读；stats 第五天才来，照样从头读，还能再读一遍。到第十天，最早的三笔已被删除，不管有没有人读过；这时才来的 audit 只能从第四笔读起。
group: basics
teaches: [log, consumer-group, log-start-offset]
source: ["Kafka documentation, design, 4.5 offline data load", "Kafka documentation, topic configs, retention.ms"]
cluster:
  brokers: 1
  # One second stands for a day, so a week is 7 s. Each order gets its own segment.
  config: {group.initial.rebalance.delay.ms: 0, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 100ms}
  topics:
    orders: {partitions: 1, config: {retention.ms: 7s, segment.ms: 500ms}}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 10, every: 1s, key: "customer-{n % 3}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 1ms, commit: after}
  stats:
    instances: 0
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 1ms, commit: after}
  audit:
    instances: 0
    consumer: {group.id: audit, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 1ms, commit: after}
faults:
  - {at: 4.2s, do: {scale: {client: stats, instances: 1}}}
  - {at: 4.5s, do: {shutdown: stats}, for: 200ms}
  - {at: 4.6s, do: {reset-offsets: {group: stats, topic: orders, to: earliest}}}
  - {at: 9.5s, do: {scale: {client: audit, instances: 1}}}
expect: {acked: 10, polled: 32, dup-delivery: 5, dup-effect: 5, lost-acked: 0, lost-delivery: 0, lost-effect: 3}
variants:
  - name: unread
    title: {en: No consumer until day ten, zh: 前九天没有人读}
    set: {clients.billing: null, clients.stats: null}
    faults:
      - {at: 9.5s, do: {scale: {client: audit, instances: 1}}}
    expect: {acked: 10, polled: 7, lost-acked: 0, lost-delivery: 0, lost-effect: 3}
  - name: a-month
    title: {en: One month of retention, zh: 主题保存一个月}
    set: {'cluster.topics.orders.config."retention.ms"': 30s}
    expect: {acked: 10, polled: 35, dup-delivery: 5, dup-effect: 5}
lesson:
  id: read-it-again
  title: {en: "Retention and replay", zh: 消息保留与重放}
  question: {en: "How long does a topic keep its records?", zh: 消息会保存多久？}
  minutes: 6
  needs: [four-offsets]
  terms: [log, retention, consumer-group, committed-offset, auto-offset-reset, log-start-offset]
  show: {views: [stage], nodes: [shop, broker-1, billing, stats], hide: [acks, score]}
  steps:
    - say:
        en: "One second represents a day. One order arrives per day, and billing reads it immediately. The topic's [[retention]] is one week."
        zh: 这里一秒就是一天。每天来一笔订单，billing 马上读取；主题把订单保存一周（[[retention|retention]]）。
      until: {record.processed: {node: billing, record: shop/5}}
      focus: [orders/0, billing]
      pace: express
    - say:
        en: "On day five, a new [[consumer-group|group]] named stats starts adding up sales. It reads all five orders."
        zh: 第五天来了 stats，一个统计销量的新[[consumer-group]]。它从第一笔开始，五笔都读了。
      until: {offsets.committed: {group: stats, offset: 5}}
      focus: [orders/0, stats]
      pace: express
    - ask:
        en: "A bug made its totals wrong. The bug is now fixed. How can stats get the five orders again?"
        zh: 统计结果错了：程序有毛病，现在修好了。它怎样才能再拿到这五笔订单？
      answers:
        - text: {en: "The shop has to send them again", zh: 让 shop 重新发一遍}
          right: {record.sent: {record: shop/11}}
          why: {en: "They are still in the log, so there is no need to resend them.", zh: 它们还在日志里，谁也不用重发。}
        - text: {en: "It can't: it has already read them", zh: 拿不到了：已经读过了}
          why: {en: "Two groups have read the log, and every order is still there.", zh: 看日志：两个组都读过了，一笔也没少。}
        - text: {en: "Reset its group's offset to the first order", zh: 把它的组的位置调回第一笔}
          right: {position.reset: {node: stats, policy: committed, to: 0}}
      hints:
        - {en: "Has reading changed the log so far?", zh: 到目前为止，读取让日志少了什么吗？}
        - {en: "What determines where stats resumes: the log, or an offset stored for its group?", zh: stats 从哪里接着读，是日志说了算，还是它的组记下的一个数？}
      until: {position.reset: {node: stats, policy: committed, to: 0}}
      focus: [orders/0, stats]
      pace: express
      reveal:
        en: "Reset the offset. An operator stopped stats and changed its [[committed-offset]], so it now starts again at offset {position(stats, orders/0)}."
        zh: 调回去。[[committed-offset]]只是一个数：先停下 stats，改掉这个数，现在它又从 {position(stats, orders/0)} 读起。
    - ask:
        en: "Orders keep arriving, and both groups read them immediately. Which orders are in the log at the end of day ten?"
        zh: 订单每天照来，两个组都是随到随读。第十天晚上，日志里有哪些订单？
      answers:
        - text: {en: "None: both groups have read them", zh: 没有：大家都读过了}
          why: {en: "Retention doesn't depend on what consumers have read.", zh: 谁读过什么，日志根本不看。}
        - text: {en: "All ten", zh: 全部十笔}
          why: {en: "The topic retains orders for only seven days.", zh: 主题只保存一周，而十天比一周长。}
        - text: {en: "The orders from the last seven days", zh: 最近七天的}
          right: {log.start.advanced: {partition: orders/0, log_start_offset: 3}}
      hints:
        - {en: "Reading deletes nothing. What did the first step say about this topic's retention?", zh: 读取不删除任何东西。一开始还说了这个主题的什么？}
      until: {log.start.advanced: {partition: orders/0, log_start_offset: 3}}
      focus: [broker-1]
      pace: express
      reveal:
        en: "The last seven. The broker deletes segments older than retention.ms, here one per day. The log now starts at offset {offset(shop/4)}."
        zh: 最近七天的。超过 retention.ms 的会被删掉，一天删一笔；现在日志从偏移量 {offset(shop/4)} 开始。
    - ask:
        en: "A third group, audit, also uses auto.offset.reset=earliest. At which offset does it start?"
        zh: 这时第三个组 audit 来了，同样设了 auto.offset.reset=earliest。它从哪个偏移量读起？
      kind: number
      answer: position(audit, orders/0)
      hints:
        - {en: "Earliest means the oldest record that is still in the log.", zh: earliest 指的是：现存最早的那条。}
        - {en: "Look at the small offset numbers on the orders in the log.", zh: 看日志里订单旁边的小数字。}
      show: {layers: [positions], hide: [acks, score, watermarks]}
      until: {position.reset: {node: audit, partition: orders/0}}
      focus: [broker-1]
      reveal:
        en: "That is the [[log-start-offset]]. The remaining records keep their offsets, and a new group gets no error about the deleted ones."
        zh: 这就是[[log-start-offset]]。留下的消息编号不变；来晚了也不会报错。
    - compare: unread
      pace: express
      ask:
        en: "This time, no consumer runs until audit starts on day ten. How many orders does it find?"
        zh: 同样十天，但一直没有人读。第十天 audit 才来，是头一个。它能读到几笔？
      answers:
        - text: {en: "All ten: unread orders are kept", zh: 十笔：它们一直等着有人来读}
          right: {polled: 10}
          why: {en: "Retention applies whether or not a record has been read.", zh: 一周就是一周，Kafka 不管有没有人读过。}
        - text: {en: "Seven, as before", zh: 七笔，和刚才一样}
          right: {polled: 7}
        - text: {en: "None", zh: 一笔也没有}
          right: {polled: 0}
          why: {en: "The orders from the last seven days are still there.", zh: 最近七天的订单还在。}
      hints:
        - {en: "What caused orders to be deleted in the previous run?", zh: 刚才是什么决定了订单该删？}
      reveal:
        en: "Seven. Expired records are deleted, read or not. Three orders were deleted before any consumer saw them."
        zh: 七笔。不管读没读过，太旧就删。有三笔订单，谁都没看过就没了。
    - try:
        en: "The first consumer is still audit, on day ten. Change one setting so that it finds all ten orders."
        zh: 轮到你了：还是第十天才有 audit 来读。只改一项配置，让它十笔都读到。
      in: unread
      goal: {polled: 10}
      acts:
        set:
          'clients.audit.consumer."auto.offset.reset"': [earliest, latest]
          'cluster.topics.orders.config."retention.ms"': [7s, 30s]
          clients.shop.producer.acks: [all, "1"]
        at.most: 1
      hints:
        - {en: "Does the consumer need to change, or the topic?", zh: 该改的是消费者，还是日志？}
        - {en: "The topic must retain orders for more than ten days. One second represents a day.", zh: 订单得留十天以上。一天就是一秒。}
      solution.set: {'cluster.topics.orders.config."retention.ms"': 30s}
      debrief:
        en: "The topic now retains a month of orders. That takes more disk space, but it doesn't slow down consumers at the end of the log."
        zh: 现在主题保存一个月。代价是磁盘，不是速度：读最新消息的消费者感觉不到。
  takeaway:
    en: "Reading deletes nothing, so any group can replay a log. Retention deletes records by age or log size, whether or not they were read."
    zh: 读取不删除任何东西，所以谁都能重读。保留策略按时间或日志大小删除，不看有没有人读过。
  practice:
    settings: [retention.ms, log.retention.hours, retention.bytes, segment.ms, auto.offset.reset]
    signs:
      en: "If kafka-get-offsets --time earliest prints more than 0, earlier records have been deleted. kafka-consumer-groups --reset-offsets --to-earliest --execute rewinds a group, but only while it has no active members."
      zh: kafka-get-offsets --time earliest 的结果大于 0：更早的已被删除。kafka-consumer-groups --reset-offsets --to-earliest --execute 可把消费者组调回最早，但组内不能有成员在运行。
    says: ["due to log retention time 604800000ms breach", "Assignments can only be reset if the group 'stats' is inactive"]
  simplified:
    en: "One second represents a day, there is one replica, and each order has its own segment. Kafka deletes whole segments, which by default hold up to 1 GiB or one week, so a quiet topic can keep a record for two weeks. Only retention.ms applies here. Records can also be removed by retention.bytes, [[log-compaction]] and DeleteRecords."
    zh: 这里一秒当一天，只有一个副本，每笔订单各占一个日志段。Kafka 按整段删除，一段默认最多 1 GiB 或一周：冷清的主题里，最旧的订单可能留上两周。这里只有 retention.ms 起作用；retention.bytes、[[log-compaction]]和 DeleteRecords 也会删除消息。
  notes:
    en: "Common misconceptions: reading a message removes it, as in many other queues; unread records are always kept; earliest means offset 0. On the board: a row of ten boxes and a seven-box window that slides by one each day, regardless of the groups' offsets. Ask: how much retention do you need if your consumers might be down for a long weekend?"
    zh: 常见误解：消息读过就没了（很多别的队列是这样）；没人读过的会一直留着；earliest 就是偏移量 0。板书：一排十个格子，上面一个能框住七格的窗口，每天右移一格；消费者组的箭头推不动它。可以追问：如果你们的程序可能停上一个长假，主题至少要保存多久？
