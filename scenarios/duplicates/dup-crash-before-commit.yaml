scenario: dup-crash-before-commit
title:
  en: "Consumer crash before the offset commit"
  zh: 处理完了，还没来得及提交
summary:
  en: >-
    Why is a record processed again after a crash? Billing polls five orders, charges them one at a time and commits
    the offset when all five are done. It crashes after the third charge. No offset was committed, so the next group
    member charges all five orders, and three customers pay twice.
  zh: 为什么会重复消费？重复消费怎么办？billing 一次取走五笔订单，逐笔扣款，五笔都做完才向消费者组提交。做完第三笔时它宕机了。消费者组只知道一笔都没完成，于是接手的成员把五笔全部重做：三位顾客被扣了两次款。
group: duplicates
teaches: [committed-offset, commit, effect, at-least-once]
source: "Kafka documentation, design, 4.6"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {topic: orders, count: 5, start: 5s, key: "customer-{n}", value: "order {n}"}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 5}
    subscribe: orders
    process: {takes: 10ms, effect: charge, commit: after}
faults:
  - when: {record.effect: {record: shop/3}}
    do: {crash: "owner(orders/0, billing)"}
    for: 60s
expect: {acked: 5, dup-effect: {charge: 3}, dup-delivery: 5, lost-effect: 0, reaches: [member.left]}
variants:
  - name: every-record
    title: {en: "Commit after every record", zh: 每处理一条就提交}
    set: {clients.billing.process.commit: {when: after, every: record}}
    expect: {acked: 5, dup-effect: {charge: 1}, lost-effect: 0}
  - name: tell-first
    title: {en: "Commit first, then process", zh: 先提交，再处理}
    set: {clients.billing.process.commit: before}
    expect: {acked: 5, dup-effect: 0, lost-effect: {charge: 2}}
  - name: inbox
    title: {en: "A deduplication table in the same transaction as the charge", zh: 去重表与扣款在同一个事务里}
    set: {clients.billing.process.sink: {sqlite: payments, inbox: insert-first}}
    expect: {acked: 5, dup-delivery: 5, dup-effect: {charge: 0}, lost-effect: 0, reaches: [record.recognised]}
lesson:
  id: crash-before-commit
  title: {en: "A consumer crash during processing", zh: 消费者处理到一半宕机}
  minutes: 6
  needs: [life-of-a-record]
  terms: [consumer-group, committed-offset, rebalance, effect, at-least-once, inbox]
  show: {views: [stage, logs], nodes: [shop, billing-1, billing-2], hide: [replicas, acks]}
  steps:
    - say:
        en: "Two billing consumers are in the same [[consumer-group|consumer group]]. The topic has one [[partition]], so one of them is idle."
        zh: 两个 billing 程序在同一个[[consumer-group]]里。只有一个[[partition]]，所以只有一个在干活。
      until: {partition.acquired: {group: billing, partition: orders/0}}
      focus: [billing-1, billing-2]
      pace: express
    - say:
        en: "One poll returns five orders. Billing charges them one at a time and commits the offset when all five are done."
        zh: 五笔订单一次取走，逐笔扣款；五笔都做完，才向组提交。
      until: {record.processed: {record: shop/2}}
      focus: ["owner(orders/0, billing)"]
      pace: express
    - ask:
        en: "The consumer will crash right after the third charge. What will the group know about those three orders then?"
        zh: 第三位顾客一扣完款，程序就会宕机。那时组知道这三笔吗？
      answers:
        - text: {en: "Nothing at all", zh: 一无所知}
          right: true
        - text: {en: "That all three are done", zh: 知道，三笔已完成}
          why: {en: "The group never sees charges. They involve only billing and the bank.", zh: 谁告诉它呢？扣款是 billing 和银行之间的事。}
        - text: {en: "That something went wrong with order 3", zh: 知道订单 3 出了问题}
          why: {en: "The group coordinator only notices, later, that the member's heartbeats have stopped.", zh: 它只会在一段时间后发现这个成员没有声音了。}
      hints:
        - {en: "When does this consumer commit?", zh: 这个程序什么时候提交？}
      until: {node.crashed: {}}
      reveal:
        en: "Nothing. The [[committed-offset|committed offset]] is the group's only record of a consumer's progress, and there isn't one yet."
        zh: 什么都不知道。消费者留下的只有[[committed-offset]]，而现在一个也没有。
    - ask:
        en: "The other consumer takes over. With no committed offset, it starts at the earliest record. How many customers end up paying twice?"
        zh: 另一个程序接手。没有已提交的偏移量，它就从最早的开始。最后有几位顾客被扣两次款？
      kind: number
      answer: count(dup-effect, charge)
      hints:
        - {en: "This group uses auto.offset.reset=earliest. Where does a consumer start if no offset is committed?", zh: 没有提交过偏移量，它从哪里开始？这个组的 auto.offset.reset 是 earliest。}
      until: {record.processed: {record: shop/5}}
      pace: express
      reveal:
        en: "Those three charges came before any offset commit, so the new consumer repeats them. This is [[at-least-once|at-least-once]] delivery."
        zh: 组不知道那三笔。做完却没提交的都会重做，这叫“[[at-least-once]]”。
    - compare: every-record
      pace: express
      look: [processed, dup-effect, lost-effect]
      ask:
        en: "Now billing commits after every order. It crashes at the same point, right after the third charge. How many customers pay twice?"
        zh: 另一个 billing 每做完一笔就提交，也在刚给第三位扣完款时宕机。有几位被扣两次？
      answers:
        - text: {en: "None", zh: 没有}
          right: {dup-effect: {charge: 0}}
          why: {en: "There is still a gap between a charge and its commit.", zh: 扣款和提交之间仍有一个空档。}
        - text: {en: One, zh: 一位}
          right: {dup-effect: {charge: 1}}
        - text: {en: Three, zh: 三位}
          right: {dup-effect: {charge: 3}}
          why: {en: "The offsets of the first two orders are already committed.", zh: 其中两笔已经提交了。}
      reveal:
        en: "One. Committing more often narrows the gap but never closes it."
        zh: 一位。提交得越勤，空档越小，但永远不会消失。
    - compare: tell-first
      pace: express
      look: [processed, dup-effect, lost-effect]
      ask:
        en: "What if the consumer commits first, then charges, and crashes at the same point?"
        zh: 如果先提交、再扣款，又在同一刻宕机呢？
      answers:
        - text: {en: "Every customer pays once", zh: 皆大欢喜：每人付一次}
          right: {dup-effect: {charge: 0}, lost-effect: {charge: 0}}
          why: {en: "The committed offset is already past all five orders.", zh: 组以为五笔都做完了。}
        - text: {en: Some pay twice, zh: 有人付了两次}
          right: {dup-effect: {charge: ">= 1"}}
          why: {en: "The next consumer doesn't reread records before the committed offset.", zh: 没有人会回到已提交的偏移量之前。}
        - text: {en: Some never pay, zh: 有人一次也没付}
          right: {lost-effect: {charge: ">= 1"}}
      reveal:
        en: "Some are never charged. This is at-most-once delivery. The only difference is where the commit is in the code."
        zh: 有人从未被扣款：这叫“至多一次”。两种设计只差一行代码的位置。
    - try:
        en: "Your turn. Billing still commits once per poll and still crashes. Change one setting so that at most one customer pays twice."
        zh: 轮到你了。程序仍是每批提交一次，照样宕机。最多只能有一位顾客被扣两次款：只改一项配置。
      goal: {dup-effect: {charge: "<= 1"}, lost-effect: {charge: 0}}
      acts:
        set:
          'clients.billing.consumer."max.poll.records"': ["5", "1"]
          'clients.billing.consumer."session.timeout.ms"': [45s, 10s]
          'clients.billing.consumer."fetch.min.bytes"': ["1", "1000"]
        at.most: 1
      hints:
        - {en: "How many orders does billing charge between two commits?", zh: 看 billing：两次提交之间，它扣了几笔款？}
        - {en: "After a crash, all of those orders are charged again. Make each poll return fewer orders.", zh: 宕机之后，这些都会再扣一次。所以一次要少取几笔。}
        - {en: "max.poll.records limits the records per poll. Set it to 1.", zh: max.poll.records 决定一次最多取几笔：改成 1。}
      solution.set: {'clients.billing.consumer."max.poll.records"': "1"}
      debrief:
        en: "A smaller poll leaves fewer orders to reprocess. The cost is one commit per order."
        zh: 手里拿得少，重做的就少。代价是每笔订单都要提交一次。
    - try:
        en: "Now a deduplication table stores each order ID in the same transaction as the charge. Make any customer pay twice."
        zh: 现在改用去重表，订单号和扣款在同一个事务中写入。请让任意一位顾客被扣两次款。
      in: inbox
      goal: {dup-effect: {charge: ">= 1"}}
      acts: {allow: [crash, pause], at.most: 1}
      hints:
        - {en: "Crash a consumer between the charge and the offset commit. Watch the database when the order is redelivered.", zh: 在扣款和提交之间让程序宕机，看订单再来时数据库怎么做。}
        - {en: "One transaction stores the order ID and the charge. Can one exist without the other?", zh: 订单号和扣款在同一个事务中写入：会不会只有其中一个生效？}
      impossible:
        en: "It can't be done. The order is redelivered, but the database already has its ID and rejects the second charge."
        zh: 做不到：订单会再来，扣款不会再有。数据库认得这个号。
    - try:
        en: "Back to five orders per poll, with no deduplication table. Make a customer pay three times with one more action."
        zh: 回到一次取五笔：再操作一次，让一位顾客被扣三次款。
      goal: {processed: ">= 9"}
      acts: {allow: [crash, pause], at.most: 1}
      hints:
        - {en: "When does the second consumer commit after it takes over?", zh: 看接手之后的第二个程序：它什么时候提交？}
        - {en: "Until then, the group has no committed offset, so the next consumer starts at order 1 again.", zh: 在那之前，组什么都不知道：下一个接手的又从订单 1 开始。}
        - {en: "Play to about 50 s, when billing-2 has charged some orders. Crash it before it commits.", zh: 播放到 50 秒之后，等 billing-2 扣了几笔、还没提交时，让它宕机。}
      solution:
        - when: {record.effect: {record: shop/1}, nth: 2}
          do: {crash: "owner(orders/0, billing)"}
          for: 1s
      debrief:
        en: "At-least-once delivery has no upper limit: each crash can add another charge."
        zh: “至少一次”没有上限：每宕机一次，都可能多扣一次。
  takeaway:
    en: "After a crash, records after the last commit are processed again. Make the side effect idempotent, or store the ID in the same transaction."
    zh: 宕机后，上次提交之后的消息会被重新处理。要么让业务操作幂等，要么在同一个事务中记录消息 ID。
  practice:
    settings: [enable.auto.commit, max.poll.records, session.timeout.ms, max.poll.interval.ms]
    signs:
      en: "Duplicate business IDs right after a rebalance or a consumer restart."
      zh: 重平衡或消费者重启之后，紧接着出现重复的业务 ID。
    says: [CommitFailedException, REBALANCE_IN_PROGRESS]
  simplified:
    en: "One poll returns five orders, and each takes the same time to process. A real application has more threads, and more points at which a crash can interrupt it."
    zh: 一次取五笔，每笔用时固定；真实程序线程更多，空档也更多。
  notes:
    en: "Common misconception: reading a record removes it from the queue. On the board: draw a timeline with two events, the charge and the offset commit. A crash between them causes a duplicate. If you swap them, it causes a loss. Ask: how can a database transaction make the two atomic?"
    zh: 常见误解：读过的消息就不在队列里了。板书：画出“已扣款”和“已提交”两个时刻；先扣款后提交，中间宕机会重复；反过来就会丢。可以追问：数据库事务怎样把两个时刻合成一个？
