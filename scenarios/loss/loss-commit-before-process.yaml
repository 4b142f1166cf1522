scenario: loss-commit-before-process
title:
  en: "Offsets committed before processing"
  zh: 已经提交，其实还没处理
summary:
  en: >-
    Why was a record never processed? Billing polls five orders, commits their offsets and then starts charging. It
    crashes after the second charge. The next group member resumes after all five, so three orders are never charged
    and no error is reported.
  zh: 消费者为什么会漏消息？该先提交还是先处理？billing 先向消费者组提交五笔订单，再开始扣款。做完第二笔时它宕机了。接手的成员从第五笔之后开始：有三笔订单永远不会扣款，也没有人知道。
group: loss
teaches: [committed-offset, commit, effect, at-most-once]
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
    process: {takes: 10ms, effect: charge, commit: before}
faults:
  - when: {record.effect: {record: shop/2}}
    do: {crash: "owner(orders/0, billing)"}
expect: {acked: 5, lost-effect: {charge: 3}, lost-silent: 3, dup-effect: 0}
variants:
  - name: after
    title: {en: "Process first, then commit", zh: 先处理，再提交}
    set: {clients.billing.process.commit: after}
    expect: {acked: 5, lost-effect: 0, dup-effect: {charge: 2}}
lesson:
  id: commit-first
  title: {en: "Committing offsets before processing", zh: 先提交，后处理}
  minutes: 6
  needs: [crash-before-commit]
  terms: [commit, committed-offset, lag, effect, at-most-once, at-least-once]
  show: {views: [stage], nodes: [shop, billing-1, billing-2], metrics: [lost-effect], hide: [replicas, acks]}
  steps:
    - say:
        en: "This billing consumer polls five orders and immediately commits their offsets. Only then does it start charging."
        zh: 这个 billing 程序一取到五笔订单就提交，然后才开始扣款。
      until: {offsets.committed: {group: billing}}
      focus: ["owner(orders/0, billing)"]
      pace: express
    - say:
        en: "Billing has charged order 1. The other four orders are waiting in its memory."
        zh: billing 扣完了订单 1 的款，其余四笔还在它的内存里等着。
      until: {record.processed: {record: shop/1}}
      pace: express
    - ask:
        en: "After two charges, the consumer crashes, and the other consumer takes over. Which order does it start with?"
        zh: 扣完两位顾客的款，程序宕机了，另一个程序接手。它从哪一笔开始？
      answers:
        - text: {en: "Order 1: no offset is committed", zh: 订单 1：什么都没提交}
          right: {dup-delivery: ">= 1"}
          why: {en: "That happened in “A consumer crash during processing.” Here, the commit came first.", zh: “消费者处理到一半宕机”那一课是这样。这里先提交了。}
        - text: {en: "Order 3, the first one not charged", zh: 订单 3：第一笔没扣款的}
          right: {lost-effect: {charge: 0}}
          why: {en: "The group tracks committed offsets, not charges.", zh: 组不知道扣款，只知道提交。}
        - text: {en: "Order 6, the next one to arrive", zh: 订单 6：下一笔新来的}
          right: {lost-effect: {charge: ">= 1"}}
      hints:
        - {en: "Look at the consumer group. What is its committed offset?", zh: 看消费者组：已提交的偏移量是多少？}
      until: {position.reset: {partition: orders/0}, nth: 2}
      pace: express
      reveal:
        en: "The next one to arrive. The group's [[committed-offset|committed offset]] is past all five orders, so no member reads them again."
        zh: 下一笔新来的。[[committed-offset]]告诉组：五笔都做完了，没有人会回头再看。
    - say:
        en: "{count(lost-effect, charge)} customers are never charged. They got their goods for free, and no application reports an error."
        zh: "{count(lost-effect, charge)} 位顾客永远不会被扣款。货发了，款没收，而没有一个程序报错。"
      until: end
      pace: express
    - ask:
        en: "How could you detect the missing charges?"
        zh: 从哪里能看出少了东西？
      answers:
        - text: {en: "By reconciling orders with charges", zh: 拿订单和扣款逐一对账}
          right: true
        - text: {en: "From an error in the second consumer's log", zh: 第二个程序日志里的错误}
          why: {en: "That consumer did nothing wrong. It had nothing to read.", zh: 它没做错任何事，只是没有东西可读。}
        - text: {en: "From the group's lag", zh: 消费者组的积压（lag）}
          why: {en: "The lag is zero, because all offsets are committed.", zh: 积压是零：全都提交过了。}
      reveal:
        en: "Only reconciliation finds them. [[lag|Lag]] counts the records after the committed offset, not the unprocessed ones."
        zh: 只有对账。[[lag]]数的是没提交的，不是没做完的。
    - compare: after
      pace: express
      look: [processed, lost-effect, dup-effect]
      ask:
        en: "Now the consumer charges first and commits afterward. It crashes after two charges, as before. What happens?"
        zh: 同样在扣完两笔后宕机，但这次先扣款、后提交。结果呢？
      answers:
        - text: {en: "Every customer pays once", zh: 每位顾客付一次}
          right: {dup-effect: {charge: 0}, lost-effect: {charge: 0}}
          why: {en: "Two orders were charged, but their offsets were not committed.", zh: 有两笔扣了款却没提交。}
        - text: {en: "Some pay twice, and none are skipped", zh: 有人付两次，没人漏掉}
          right: {dup-effect: {charge: ">= 1"}, lost-effect: {charge: 0}}
        - text: {en: "Some never pay, as before", zh: 和刚才一样，有人一次没付}
          right: {lost-effect: {charge: ">= 1"}}
          why: {en: "The next consumer rereads everything after the last commit.", zh: 没提交的会重新读到。}
      reveal:
        en: "Some pay twice. Moving one line of code turned [[at-most-once|at-most-once]] delivery into [[at-least-once|at-least-once]] delivery."
        zh: 有人付两次。只挪了一行代码，“[[at-most-once]]”就变成了“[[at-least-once]]”。
    - ask:
        en: "For which of these is it acceptable to commit first?"
        zh: 下面哪些，先提交也没什么害处？
      kind: several
      answers:
        - text: {en: "A delivery van's location, sent every second", zh: 送货车的位置，每秒发一次}
          right: true
        - text: {en: "A patient monitor's alarm", zh: 病人的告警}
          why: {en: "A missed alarm can cost a life. A duplicate only costs a trip to the bedside.", zh: 漏一次可能要命，多一次只是白跑一趟。}
        - text: {en: "A text message: “20% off today”", zh: 短信：“今日八折”}
          right: true
        - text: {en: "A deposit to a bank account", zh: 给账户入账}
          why: {en: "Neither loss nor duplicates are acceptable. Process first, and deduplicate.", zh: 漏了不行，重了也不行：先处理，并识别重复。}
      hints:
        - {en: "Which is worse here: a lost record or a duplicate?", zh: 哪个更糟：少一次，还是多一次？}
      reveal:
        en: "Commit first when a duplicate is worse than a loss, or when the next value soon replaces this one."
        zh: 漏了无妨、重复才烦人的，或者下一个值马上就来的。
    - try:
        en: "Your turn. Billing still commits first and still crashes. Change one setting so that at most one customer is skipped."
        zh: 轮到你了。仍然先提交、照样宕机，但最多只能漏掉一位顾客：改一项配置。
      goal: {lost-effect: {charge: "<= 1"}, dup-effect: 0}
      acts:
        set:
          'clients.billing.consumer."max.poll.records"': ["5", "1"]
          'clients.billing.consumer."session.timeout.ms"': [45s, 10s]
          'clients.billing.consumer."auto.offset.reset"': [earliest, latest]
        at.most: 1
      hints:
        - {en: "How many orders does one of billing's commits cover?", zh: 看 billing：提交一次，管几笔订单？}
        - {en: "A crash skips every order that the commit covered but billing hadn't charged. Make each poll return fewer orders.", zh: 已提交却没做的，宕机之后再没人做。所以一次要少取几笔。}
        - {en: "max.poll.records limits the records per poll. Set it to 1.", zh: max.poll.records 决定一次最多取几笔：改成 1。}
      solution.set: {'clients.billing.consumer."max.poll.records"': "1"}
      debrief:
        en: "A smaller poll puts fewer orders at risk. The cost is one commit per order."
        zh: 一次少取几笔，风险就小；代价是每笔订单都要提交一次。
    - try:
        en: "Billing still commits first. Make any customer pay twice with one action."
        zh: 还是先提交：只操作一次，让任意一位顾客被扣两次款。
      goal: {dup-effect: {charge: ">= 1"}}
      acts: {allow: [crash, lose], at.most: 1}
      hints:
        - {en: "Billing commits, then charges. Which consumer could charge an order a second time?", zh: 看两件事的先后：先提交，后扣款。谁还会再扣一次？}
        - {en: "Crash billing between the commit and the charge, and see which order is read next.", zh: 在两者之间让 billing 宕机，看接下来读到哪笔订单。}
      impossible:
        en: "It can't be done. An order's offset is committed before the charge, so no consumer reads that order again."
        zh: 做不到：扣款之前必定已经提交，没有人会再读到它。
  takeaway:
    en: "If a consumer commits before processing, a crash can skip records. If it commits after processing, a crash can duplicate them."
    zh: 先提交，宕机时可能漏做；先处理，宕机时可能重做。问题都出在两步之间。
  practice:
    settings: [enable.auto.commit, auto.commit.interval.ms, max.poll.records]
    signs:
      en: "Lag is zero and there are no errors, but some records were never processed. Look for a manual or automatic commit that runs before processing."
      zh: 积压为零，哪里都没有报错，却有消息没生效：检查处理之前是不是先提交了，自动提交也算。
  simplified:
    en: "The consumer waits for the commit response before it charges. With an asynchronous commit, an order can be either skipped or charged twice. Auto-commit, Kafka's default, commits during a later poll() the offsets of records that earlier polls returned. If you process records in your own threads, that can also commit before processing."
    zh: 这里程序等提交得到响应后才扣款。如果异步提交，漏做和重做都可能发生。Kafka 默认的自动提交，会在下一次 poll() 时提交之前交出的消息：如果处理放在自己的线程里，那也等于先提交、后处理。
  notes:
    en: "Common misconception: a committed offset means that the records were processed. It only means that the group will not read them again. On the board: draw a timeline with poll, commit, charge, charge, charge. Have the class place a crash in each gap and say what is lost. Then move the commit after the charges. Ask: if you hand the orders to a thread pool and commit after the loop, which case is that?"
    zh: 常见误解：“已提交”就是做完了。它的意思其实是：别再给我看这条。板书：画一条线，标上拉取、提交、扣款、扣款、扣款，让学生在每个空档放一次宕机，说出丢了什么；再把提交和扣款对调。可以追问：把订单交给线程池，循环结束就提交，这算哪一种？
