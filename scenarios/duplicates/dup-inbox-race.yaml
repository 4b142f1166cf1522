scenario: dup-inbox-race
title:
  en: "Race condition in check-then-write deduplication"
  zh: 先查了，还是写了两次
summary:
  en: >-
    Is it enough to check for duplicates before each charge? Billing looks up an order in its deduplication table
    (inbox) and does not find it. Then the consumer pauses for a long time, and the group reassigns the partition. The
    new owner does not find the order either, and charges the customer. The first consumer resumes and charges again.
    A unique key, inserted in the same transaction as the charge, prevents the duplicate.
  zh: 去重时先查再写，够吗？扣款之前，billing 先查去重表（inbox）里有没有这笔订单：没有。随后它卡住很久，分区交给了另一个成员，对方也查不到，于是扣了款；第一个成员醒来，又扣了一次。只有把唯一键和扣款放进同一个事务，第二次才会被拒绝。
group: duplicates
teaches: [inbox, effect, consumer-group]
source: "Inbox pattern, textbook; Kafka documentation, design, consumer failures"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {topic: orders, count: 3, start: 5s, key: "customer-{n}", value: "order {n}"}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1}
    subscribe: orders
    process: {takes: 10ms, effect: charge, commit: after, sink: {sqlite: payments, inbox: check-first}}
faults:
  - when: {record.taken: {record: shop/1}}
    do: {pause: "owner(orders/0, billing)"}
    for: 60s
expect: {acked: 3, dup-effect: {charge: 1}, lost-effect: 0}
variants:
  - name: insert-first
    title: {en: "With a unique key", zh: 使用唯一键}
    set: {clients.billing.process.sink.inbox: insert-first}
    expect: {acked: 3, dup-effect: {charge: 0}, lost-effect: 0, reaches: [record.recognised]}
lesson:
  id: look-before-you-write
  title: {en: "Consumer deduplication: check, then write?", zh: 消费端去重：先查再写够吗}
  minutes: 6
  needs: [crash-before-commit]
  terms: [consumer-group, session-timeout, effect, inbox, at-least-once, exactly-once]
  show: {views: [stage], nodes: [shop, billing-1, billing-2], metrics: [dup-delivery, dup-effect], hide: [replicas, acks]}
  steps:
    - say:
        en: "Billing now keeps a table of the orders it has charged, and checks that table before every charge."
        zh: billing 学乖了：它有一张“已扣款订单”表，每次扣款前先查一查。
      until: {record.polled: {record: shop/1}}
      pace: express
    - say:
        en: "Order 1 is not in the table, so billing can charge it. Just before the charge, the consumer stalls in a long GC pause."
        zh: 表里没有订单 1，可以扣款。就在扣款之前，程序卡住了：一次很长的垃圾回收。
      until: {node.paused: {}}
      focus: ["owner(orders/0, billing)"]
    - ask:
        en: "Its session times out, and the other consumer takes over. That consumer also looks up order 1. What does it find?"
        zh: 它沉默太久，另一个程序接手了，也去表里查订单 1。查到了什么？
      answers:
        - text: {en: "Nothing, so it charges", zh: 没查到，于是扣款}
          right: {record.effect: {record: shop/1}}
        - text: {en: "Order 1, marked as in progress", zh: 查到了：有人正在处理订单 1}
          right: {record.recognised: {record: shop/1}}
          why: {en: "The first consumer only read the table. It wrote nothing.", zh: 第一个程序只是查了，什么也没写。}
        - text: {en: "A lock, so it waits for the first consumer", zh: 一把锁：得等第一个程序}
          why: {en: "A plain read doesn't hold a lock.", zh: 查一下不会留下锁。}
      hints:
        - {en: "What did the first consumer write to the table?", zh: 第一个程序在表里留下了什么？}
      until: {record.effect: {record: shop/1}}
      pace: express
      reveal:
        en: "Nothing. It charges customer 1, and only then is order 1 added to the table."
        zh: 什么也没有。它扣了 1 号顾客的款，这时才把订单 1 记进表里。
    - ask:
        en: "Now the first consumer resumes. What does it do with order 1?"
        zh: 现在第一个程序醒了。它会怎么处理订单 1？
      answers:
        - text: {en: "It checks again and finds the order", zh: 再查一次，发现已经有了}
          right: {record.recognised: {record: shop/1}}
          why: {en: "It has already checked. Its next line of code is the charge.", zh: 它查过了，代码的下一行就是扣款。}
        - text: {en: "It asks the group whether it still owns the partition", zh: 先问消费者组：还轮得到我吗}
          why: {en: "It finds that out at its next commit, after the charge.", zh: 要到下次提交时它才知道，那时款已经扣了。}
        - text: {en: "It charges the customer", zh: 给顾客扣款}
          right: {record.effect: {record: shop/1}, nth: 2}
      hints:
        - {en: "Does the consumer's code know that it was paused?", zh: 在它自己看来，睡了多久？}
      until: {record.effect: {record: shop/1}, nth: 2}
      pace: express
      reveal:
        en: "It charges the customer, based on a check that is now out of date. Customers who paid twice: {count(dup-effect, charge)}."
        zh: 扣款。在它看来，刚刚才查过。被扣两次款的顾客：{count(dup-effect, charge)} 位。
    - ask:
        en: "Suppose it checked again right before the charge. Would that be enough?"
        zh: 假如在扣款前一刻再查一次，就够了吗？
      answers:
        - text: {en: "No: the gap gets smaller but remains", zh: 不够：空档变小，但还在}
          right: true
        - text: {en: "Yes: every charged order is in the table", zh: 够了：扣过款的都在表里}
          why: {en: "It can also pause after the second check.", zh: 第二次查完之后，它照样可能卡住。}
        - text: {en: "No: it would make no difference", zh: 不够：毫无作用}
          why: {en: "It would have helped in this run.", zh: 这一次倒是能避免。}
      reveal:
        en: "There is always a gap between the check and the charge, and a check doesn't block other consumers."
        zh: 查和扣之间总有空档，而且“查一下”挡不住别人。
    - compare: insert-first
      pace: express
      look: [dup-delivery, dup-effect, lost-effect]
      ask:
        en: "Now billing skips the check. It inserts the order ID as a unique key, in the same transaction as the charge. What happens?"
        zh: 不再先查。表里每个订单号只能写入一次，并与扣款在同一个事务里。现在呢？
      answers:
        - text: {en: "Two charges, as before", zh: 还是扣两次}
          right: {dup-effect: {charge: ">= 1"}}
          why: {en: "The whole second transaction is rolled back, including its charge.", zh: 第二个事务整个被拒绝，扣款也在其中。}
        - text: {en: "One charge: the second is rejected", zh: 扣一次：第二次不生效}
          right: {dup-effect: {charge: 0}, lost-effect: {charge: 0}}
        - text: {en: "No charge: the two consumers block each other", zh: 一次也没有：两个程序互相卡住}
          right: {lost-effect: {charge: ">= 1"}}
          why: {en: "One transaction commits first, and it succeeds.", zh: 总有一个事务先提交，它会成功。}
      hints:
        - {en: "What detects the duplicate now: the consumer or the database?", zh: 现在由谁决定：程序，还是数据库？}
      reveal:
        en: "One charge. Both consumers got the order, but its [[effect|side effect]] happened once. This is a [[inbox|deduplication table]], or inbox."
        zh: 扣一次。两个程序仍然都收到了订单，但只[[effect|生效]]一次。这种表叫[[inbox]]。
    - try:
        en: "Your turn. Billing is back to checking before it writes. Make a second customer pay twice with one action."
        zh: 轮到你了，回到“先查再写”：只操作一次，让第二位顾客也被扣两次款。
      goal: {dup-effect: {charge: ">= 2"}}
      acts: {allow: [pause, crash], at.most: 1}
      hints:
        - {en: "Which consumer processes orders while the first one is paused?", zh: 看第一个程序睡着时，是谁在干活。}
        - {en: "That consumer also checks first and charges a moment later. It can pause in between too.", zh: 它也是先查，过一会儿才扣款。这中间它也可能睡着。}
        - {en: "Pause it for 60 s after it starts processing order 2 and before it charges.", zh: 等它取了订单 2、还没扣款时，让它暂停 60 秒。}
      solution:
        - when: {record.taken: {record: shop/2}}
          do: {pause: "owner(orders/0, billing)"}
          for: 60s
      debrief:
        en: "Any order can be charged twice if its consumer loses the partition between the check and the charge."
        zh: 查过、卡住、被别人抢先：每笔订单都可能掉进这个空档。
    - try:
        en: "Now the deduplication table has a unique key. Make any customer pay twice."
        zh: 换成去重表：让任意一位顾客被扣两次款。
      in: insert-first
      goal: {dup-effect: {charge: ">= 1"}}
      acts: {allow: [pause, crash], at.most: 1}
      hints:
        - {en: "Pause a consumer just before it charges. Watch how the database responds when the consumer resumes.", zh: 在扣款前一刻让程序暂停，看它醒来时数据库怎么说。}
        - {en: "The database accepts each order ID only once, from any consumer.", zh: 同一个号，无论谁拿来，数据库只收一次。}
      impossible:
        en: "It can't be done. The order ID and the charge are written atomically, and the database accepts each ID only once."
        zh: 做不到：订单号和扣款要么一起写入，要么都不写，而一个号只收一次。
  takeaway:
    en: "Checking before writing is a race condition. Insert a unique ID in the same transaction as the side effect, so duplicates are rejected."
    zh: 查一下不等于锁住。让数据库来拒绝重复：唯一 ID，与业务效果写在同一个事务里。
  practice:
    settings: [session.timeout.ms, max.poll.interval.ms]
    signs:
      en: "Two rows have the same business ID. Two instances wrote them about a minute apart, with a rebalance in between."
      zh: 两行数据业务 ID 相同，由两个实例先后写入，相隔约一分钟，中间发生过一次重平衡。
    says: ["duplicate key value violates unique constraint", UNKNOWN_MEMBER_ID, CommitFailedException]
  simplified:
    en: "Here, the charge is a row in the same database. A real bank is not part of your transaction. Send it the order ID as an idempotency key, so that it can reject duplicates."
    zh: 这里的扣款只是同一个数据库里的一行。真正的银行不在你的事务里：要把订单号作为幂等键发过去，由银行来拒绝重复。
  notes:
    en: "Common misconceptions: “We check first, so nothing can happen twice”; “SELECT and INSERT are in one transaction, so it's safe” (at common isolation levels, both consumers can find nothing). On the board: draw a column for each consumer, with its check and its charge. Then move the second consumer's two steps between the first one's. Ask: how long must the deduplication table keep an order ID?"
    zh: 常见误解：“我们先查过，不会重复”；“SELECT 和 INSERT 在同一个事务里就够了”（常用隔离级别下，两边可能都查不到）。板书：画两列，每列标出“查”和“扣”，再把第二列的两个点挪到第一列的两点之间。可以追问：去重表要把订单号记多久？
