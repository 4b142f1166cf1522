scenario: group-basics
title:
  en: Consumer groups and partition assignment
  zh: 一个组，几个成员分着干
summary:
  en: >-
    How do the consumers in a group share the work? Orders go to four partitions. With one member, the billing group
    assigns it all four. A second member takes over two of them. With five members, one is idle. A second group,
    audit, reads all the orders independently.
  zh: 消费者组怎么分工？偏移量为什么有好几种？订单进入四个分区。billing 只有一个成员时全归它；来了第二个，分走两个分区；有五个成员时，就有一个闲着。另一个消费者组 audit 自己再完整读一遍。
group: basics
teaches: [consumer, consumer-group, rebalance]
source: "Kafka documentation, design, 4.5"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 4, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 3, 2]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {topic: orders, count: 100, every: 200ms, key: "customer-{n % 20}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
  audit:
    instances: 0
    consumer: {group.id: audit, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 1ms, effect: entry, commit: after}
faults:
  - {at: 6s, do: {scale: {client: billing, instances: 2}}}
  - {at: 12s, do: {scale: {client: billing, instances: 5}}}
  - {at: 16s, do: {scale: {client: audit, instances: 1}}}
expect: {acked: 100, processed: 200, lost-effect: 0, dup-effect: 0, rebalances: ">= 4", reaches: [partition.revoked]}
variants:
  - name: slow
    title: {en: "Slow processing, with a crash", zh: 处理很慢，中途宕机}
    set: &one_partition
      cluster.topics.orders: {partitions: 1, replicas: [[1, 2, 3]]}
      clients.shop.send: {topic: orders, count: 10, start: 500ms, key: "customer-{n}", value: "order {n}"}
      clients.billing.process.takes: 100ms
      'clients.billing.consumer."max.poll.records"': 4
    faults:
      - {when: {record.effect: {node: billing}, nth: 6}, do: {crash: billing}, for: 1s}
    expect: {acked: 10, lost-effect: 0, dup-effect: {charge: 2}, waiting: 10}
  - name: undisturbed
    title: {en: "Slow processing, with no faults", zh: 处理很慢，只有你制造的宕机}
    set: *one_partition
    faults: []
    expect: {acked: 10, lost-effect: 0, dup-effect: 0, waiting: 10}
  - name: another-group
    title: {en: A consumer in another group starts, zh: 来的是另一个组的程序}
    set: *one_partition
    faults:
      - {when: {record.effect: {node: billing}, nth: 6}, do: {crash: billing}}
      - {after: {node.crashed: {node: billing}, by: 1s}, do: {scale: {client: audit, instances: 1}}}
    expect: {acked: 10, lost-effect: 0}
lesson:
  - id: who-reads-what
    title: {en: "Consumer groups: who reads which partition?", zh: 消费者组：谁读哪个分区}
    minutes: 6
    needs: [life-of-a-record]
    terms: [consumer-group, partition, rebalance, committed-offset]
    show: {views: [ownership], nodes: [shop, billing, billing-2]}
    steps:
      - say:
          en: "Orders go to four [[partition|partitions]]. One billing consumer is the only member of its [[consumer-group]], so it reads all four."
          zh: 订单进入四个[[partition]]。billing 只有一个程序，独自在一个[[consumer-group]]里：四个都归它读。
        until: {partition.acquired: {group: billing}, nth: 4}
        pace: express
      - ask:
          en: "A second billing consumer joins the same group. How are the partitions assigned?"
          zh: 第二个 billing 程序启动，加入同一个组。之后谁读什么？
        answers:
          - text: {en: Both read all four, zh: 两个都读全部四个}
            why: {en: "A group assigns each partition to only one member.", zh: 一个组里，每个分区只交给一个成员。}
          - text: {en: "Each gets two", zh: 平分：一人两个}
            right: {group.rebalanced: {group: billing, members: 2}}
          - text: {en: "The second is idle until the first fails", zh: 第二个待命，等第一个出故障}
            why: {en: "A member is idle only if there are more members than partitions.", zh: 只有分区不够分时才会这样。}
        hints:
          - {en: "How many partitions does the first consumer read on its own?", zh: "看 billing：它一个人要干多少活？"}
          - {en: "A group spreads the work across its members.", zh: "组就是为了把活分给成员。"}
          - {en: "There are four partitions and two members. How many does each get?", zh: "四个分区，两个成员：每人几个？"}
        until: {partition.acquired: {group: billing, generation: 2}, nth: 4}
        pace: express
        reveal:
          en: "Each gets two. The group pauses briefly to reassign the partitions. This is called a [[rebalance]]."
          zh: 平分。为了重新分配，整个组要停一下：这叫[[rebalance]]。
      - ask:
          en: "Three more billing consumers start, so there are five members and four partitions. How many members will be idle?"
          zh: 再启动三个 billing 程序：共五个程序，四个分区。会有几个没事干？
        answers:
          - text: {en: "None: they take turns", zh: 没有：轮流干}
            why: {en: "A partition stays with one member until the next rebalance.", zh: 到下次重平衡之前，一个分区在组内只有一个消费者。}
          - text: {en: One, zh: 一个}
            right: {group.rebalanced: {group: billing, members: 5}}
          - text: {en: "Four: one member reads everything", zh: 四个：一个包办}
            why: {en: "Partitions are assigned as evenly as possible.", zh: 工作会尽量平均分。}
        hints:
          - {en: "Count the partitions and the consumers.", zh: "数一数分区，再数一数程序。"}
          - {en: "Within a group, a partition has one consumer at a time. It can't be split.", zh: "组内一个分区同时只有一个消费者，不能再切开。"}
          - {en: "Four partitions can keep at most four consumers busy.", zh: "四个分区只够四个程序忙。"}
        until: {partition.acquired: {group: billing, generation: 3}, nth: 4}
        pace: express
        reveal:
          en: "One. Four members get one partition each, and one member gets none."
          zh: 一个。四个分区只够四个成员，剩下一个没有分区可读。
      - ask:
          en: "A consumer in another group, audit, starts with auto.offset.reset=earliest. Which orders will it get?"
          zh: 现在另一个组 audit 的程序启动了，它设了 auto.offset.reset=earliest。它会得到哪些订单？
        answers:
          - text: {en: "The ones that billing hasn't read", zh: billing 剩下的}
            why: {en: "Groups are independent. Each has its own offset for every partition.", zh: 不同的组不分工：每个组在每个分区都有自己的位置。}
          - text: {en: "All of them, starting with the first", zh: 全部，从第一笔开始}
            right: {record.polled: {node: audit}}
          - text: {en: "None: they have already been read", zh: 没有：都被读过了}
            why: {en: "Reading removes nothing.", zh: 读取不会删除任何东西。}
        hints:
          - {en: "Billing has read these orders. Are they still in the logs?", zh: "看日志：这些订单 billing 都读过了。它们消失了吗？"}
          - {en: "Each group has its own committed offset for every partition. The audit group has none yet.", zh: "每个组在每个分区都有自己的书签，audit 还没有。"}
          - {en: "With no committed offset, auto.offset.reset applies, and earliest means the start of the log.", zh: "没有书签时由配置决定，earliest 的意思是：从最早的开始。"}
        until: {record.processed: {node: audit, partition: orders/0}, nth: 3}
        show: {views: [stage], hide: [replicas, acks], keep: [orders/0]}
        focus: [orders/0]
        pace: express
        reveal:
          en: "All of them, because it uses earliest. With the default, latest, a new group gets only new records."
          zh: 全部，因为它要的是 earliest。默认是 latest，那样新的组只能读到新来的。
      - try:
          en: "With one action, trigger another rebalance in the billing group."
          zh: 轮到你了：只操作一次，让 billing 组再重新分配一次。
        show: {views: [stage]}
        goal: {rebalances: ">= 5"}
        acts: {allow: [crash, shutdown, pause], at.most: 1}
        hints:
          - {en: "What happened just before each of the earlier rebalances?", zh: "回头看：每次分区换消费者之前，发生了什么？"}
          - {en: "A consumer joined. A consumer that leaves also triggers a rebalance.", zh: "有程序加入。有程序离开时也一样。"}
          - {en: "Play until all five consumers are running. Then use Other action to shut one down.", zh: "到五个程序都在运行的时候，用“其他操作”关闭一个 billing 消费者。"}
        solution:
          - at: 14s
            do: {shutdown: billing-2}
        debrief:
          en: "A group rebalances whenever a member joins or leaves. By default, all members stop consuming during a rebalance."
          zh: 无论谁来谁走，组都得重新分配。默认情况下，全组都要为此停下。
    takeaway:
      en: "Within a group, each partition has one consumer, so members beyond the partition count are idle. Different groups read independently."
      zh: 组内每个分区只有一个消费者，组与组互不相干。成员比分区多，多出来的帮不上忙。
    practice:
      settings: [group.id, partition.assignment.strategy, session.timeout.ms, group.instance.id]
      signs:
        en: "kafka-consumer-groups --describe --members shows a member with no partitions. Lag doesn't drop when you add members."
        zh: kafka-consumer-groups --describe --members 里有成员没有分区；加了成员，积压却不降。
      says: [REBALANCE_IN_PROGRESS, UNKNOWN_MEMBER_ID]
    simplified:
      en: "The keys are evenly distributed here. In a real cluster, one hot key can overload one member while the others are idle."
      zh: 这里各个键分布均匀；真实集群里，一个热点键就能让一个成员忙死、其他成员闲着。
    notes:
      en: "Common misconceptions: more consumers are always faster; a second group takes records away from the first. On the board: a table of partitions and members, updated after each change. Ask: what happens with four partitions and 12 consumers on 12 machines?"
      zh: 常见误解：消费者越多越快；第二个组会抢走消息。板书：画一张分区与成员的表，每次变化后重新填。可以追问：四个分区、12 台机器上跑 12 个程序，会怎样？
  - id: four-offsets
    title: {en: "Offsets: log end, position and committed offset", zh: 四个“偏移量”}
    question: {en: "Which offsets do a log and its consumers keep track of?", zh: 日志和消费者各有哪些“偏移量”？}
    variant: slow
    minutes: 6
    needs: [from-outside, who-reads-what]
    terms: [offset, log-end-offset, position, committed-offset, consumer-group, at-least-once]
    show: {views: [stage], nodes: [broker-1, billing], metrics: [dup-effect], layers: [watermarks, positions, effects], hide: [replicas, acks]}
    steps:
      - say:
          en: "The orders have [[offset]]s 0 to {leo(orders/0) - 1}. The next order will get {leo(orders/0)}, the [[log-end-offset|log end offset]]. Those are the first two of four kinds of offset."
          zh: 订单占着偏移量 0 到 {leo(orders/0) - 1}。下一笔会得到 {leo(orders/0)}，这就是[[log-end-offset|日志末端]]。四个数已见到两个。
        until: {batch.acknowledged: {record: shop/10}}
        focus: [orders/0]
        pace: express
      - ask:
          en: "Billing starts at the first record, and one poll returns four orders. Which offset will it read next?"
          zh: billing 从头开始读，一次取走四笔。下一次它会从哪个偏移量读起？
        kind: number
        answer: position(billing, orders/0)
        hints:
          - {en: "Count the records that it has polled, starting at 0.", zh: 从 0 开始，数一数它取走了哪些。}
        until: {record.polled: {node: billing, record: shop/4}}
        focus: [billing, orders/0]
        pace: express
        reveal:
          en: "That is its [[position]], the third kind of offset. It exists only in billing's memory."
          zh: 这是它的[[position]]，第三个数。它只存在于 billing 的内存里。
      - say:
          en: "Billing charges all four and commits {committed(billing, orders/0)}. The [[group-coordinator]] stores this [[committed-offset]], the fourth kind, in __consumer_offsets."
          zh: "扣完款，提交 {committed(billing, orders/0)}。第四个数：[[committed-offset]]，由[[group-coordinator]]存入 __consumer_offsets。"
        until: {offsets.committed: {group: billing, partition: orders/0}}
        focus: [billing, orders/0]
        pace: express
      - say:
          en: "Billing has polled four more orders and charged two. Its position is {position(billing, orders/0)}, the committed offset is {committed(billing, orders/0)}, and the log end offset is {leo(orders/0)}."
          zh: 它又取走四笔，其中两笔已扣款。消费位置 {position(billing, orders/0)}，已提交 {committed(billing, orders/0)}，日志末端 {leo(orders/0)}。
        until: {record.processed: {node: billing}, nth: 6}
        focus: [billing, orders/0]
      - ask:
          en: "Now billing crashes. Which of the four offsets survive?"
          zh: 就在这时 billing 宕机了。四个数里，哪些还在？
        kind: several
        answers:
          - text: {en: "The offset of each order", zh: 每笔订单的偏移量}
            right: true
          - text: {en: "The log end offset", zh: 日志末端}
            right: true
          - text: {en: "Billing's position", zh: billing 的消费位置}
            why: {en: "The position was only in the memory of the crashed process.", zh: 它在进程的内存里，进程已经没了。}
          - text: {en: "The committed offset", zh: 已提交的偏移量}
            right: true
        hints:
          - {en: "Which offsets do brokers store, and which one does only billing know?", zh: 哪些由 Broker 保存，哪些只有 billing 自己知道？}
        until: {node.crashed: {node: billing}}
        focus: [billing]
        reveal:
          en: "All but the position. Brokers store the other three. The position was in the consumer's memory, so the crash erased it."
          zh: 除了消费位置都还在。Broker 保存的，比消费者活得久；消费者自己记的，随它一起消失。
      - ask:
          en: "Billing restarts. It had polled {count(polled)} orders and charged two of the last four. At which offset does it resume?"
          zh: billing 重新启动。宕机前它取走了 {count(polled)} 笔，最后四笔里扣了两笔。现在从哪个偏移量开始？
        kind: number
        answer: committed(billing, orders/0)
        hints:
          - {en: "Look at the log. Which of billing's markers is still there?", zh: "看日志：billing 的哪个标记还在？"}
          - {en: "Only one of billing's offsets was stored on a broker.", zh: 只有一个数是为它记下来的。}
        until: {position.reset: {node: billing, partition: orders/0}, nth: 2}
        recap: true
        focus: [billing, orders/0]
        pace: express
        reveal:
          en: "Billing gets the committed offset from the group coordinator. Orders charged since that commit will be charged again."
          zh: billing 从组协调者那里取回已提交的偏移量。在它之后扣过的款，会再扣一次。
      - compare: another-group
        pace: express
        ask:
          en: "This time, billing stays down. A new group, audit, starts with auto.offset.reset=earliest. Where does it start reading?"
          zh: 这次 billing 没回来，另一个组 audit 来了，设了 earliest（最早）。它从哪笔订单开始？
        answers:
          - text: {en: "At billing's committed offset", zh: billing 组停下的地方}
            why: {en: "A committed offset belongs to one group.", zh: 已提交的偏移量只属于一个组。}
          - text: {en: "At the end of the log", zh: 日志末端}
            right: {polled: "< 18"}
            why: {en: "That is the default (latest), but audit uses earliest.", zh: 默认（latest）是这样，但它要的是 earliest。}
          - text: {en: "At the first order", zh: 第一笔}
            right: {record.polled: {node: audit, record: shop/1}}
        hints:
          - {en: "Has the audit group ever committed an offset?", zh: 有谁为 audit 的组提交过吗？}
        until: {record.processed: {node: audit}}
        reveal:
          en: "At the first order. Committed offsets are per group and partition. The audit group has none yet, so earliest applies."
          zh: 第一笔。每个组在每个分区都有自己的提交记录；audit 还没有，就由 earliest 决定。
      - try:
          en: "Two customers were charged twice. Crash billing at a worse time, so that at least three are charged twice."
          zh: 轮到你了：刚才两位顾客付了两次。让 billing 在更糟的时刻宕机，使至少三位付两次。
        in: undisturbed
        goal: {dup-effect: {charge: ">= 3"}}
        acts: {allow: [crash], at.most: 1}
        hints:
          - {en: "Watch billing. It charges four orders, then commits once.", zh: "跟着 billing 看：它先扣四笔款，再提交一次。"}
          - {en: "Every order charged since the last commit will be charged again.", zh: "上次提交之后扣的款，都会再扣一次。"}
          - {en: "Go back to the first four orders. Crash billing after the third or fourth charge, before it commits.", zh: "回到最初的四笔订单：扣了三四笔、一笔都没提交时，让 billing 宕机。"}
        solution:
          - when: {record.effect: {node: billing}, nth: 3}
            do: {crash: billing}
            for: 1s
        debrief:
          en: "Records processed since the last commit are processed again. With a commit after each poll, max.poll.records limits how many."
          zh: 上次提交之后做完的都要重做。每次 poll 后都提交时，最多重做 max.poll.records 条。
    takeaway:
      en: "Record offset, log end offset, position and committed offset are different things. A restarted consumer resumes at the committed offset."
      zh: 消息的偏移量、日志末端、消费位置、已提交的偏移量，是四回事。重启的消费者从已提交的那个继续。
    practice:
      settings: [max.poll.records, enable.auto.commit, auto.offset.reset, auto.commit.interval.ms]
      signs:
        en: "kafka-consumer-groups --describe prints CURRENT-OFFSET (the committed offset), LOG-END-OFFSET and LAG. It can't show the position, which only the consumer knows."
        zh: kafka-consumer-groups --describe 显示 CURRENT-OFFSET（即已提交的）、LOG-END-OFFSET 和 LAG。消费位置不在表里，只有程序自己知道。
      says: [OFFSET_OUT_OF_RANGE, UNKNOWN_MEMBER_ID]
    simplified:
      en: "All orders arrive before billing starts reading, so the log end offset doesn't change. A fifth offset, the high watermark, equals the log end offset here. The restarted consumer waits 45 s, until the crashed member's session times out."
      zh: 读取开始前订单就已到齐，所以末端不动。其实还有第五个数：高水位，在这里它等于末端。重启后的程序要等 45 秒，直到组放弃那个死去的成员。
    notes:
      en: "Common misconceptions: Kafka knows which records I have processed; reading advances the committed offset; offsets are global; the partition's leader stores committed offsets (the group coordinator does, in the internal topic __consumer_offsets). On the board: a row of boxes with four arrows, which the class moves step by step. Ask: which arrows can be ahead of which, and which never can?"
      zh: 常见误解：Kafka 知道我处理到哪里；读取会推动已提交的偏移量；偏移量是全局的；已提交的偏移量存在分区的 Leader 上（其实由组协调者存入内部主题 __consumer_offsets）。板书：一排格子加四个箭头，边讲边移动。可以追问：哪个箭头可以在哪个前面，哪个永远不行？
