# The modules and lessons of the built-in course, in order. A custom course uses the same format.
course: messaging
title: {en: "Learn message queues with Kafka", zh: 以 Kafka 为例学消息队列}
modules:
  - id: story
    title: {en: "A shop's orders", zh: 一家商店的订单}
    question: {en: "New to Kafka? Follow five orders through a cluster that grows in each chapter.", zh: 初学 Kafka？跟着五笔订单，看集群一章一章长大。}
    story: true
    lessons: [why-a-queue, the-log, commit-and-crash, send-and-retry, share-the-work, a-broker-fails, why-so-fast]
  - id: first-look
    title: {en: First look, zh: 初识}
    question: {en: "What happens between sending a record and processing it?", zh: 从“发出”到“办完”，中间发生了什么？}
    lessons: [life-of-a-record, from-outside]
  - id: concepts
    title: {en: Concepts, zh: 概念}
    question: {en: "How do topics, partitions and consumer groups work?", zh: 主题、分区和消费者组是怎么工作的？}
    lessons: [where-does-it-live, who-reads-what, four-offsets, who-sets-the-pace, read-it-again]
  - id: order
    title: {en: Ordering, zh: 有序性}
    question: {en: "Why did records arrive out of order?", zh: 为什么收到的顺序变了？}
    lessons: [order-by-key, one-line-for-all, the-overtaker, many-hands]
    further: [the-topic-grew]
    labs: [lab-reorder]
  - id: duplicates
    title: {en: Duplicates, zh: 消息重复}
    question: {en: "Why did a record arrive twice?", zh: 为什么会收到两次？}
    lessons: [once-or-twice, crash-before-commit, look-before-you-write, the-sleeper, shuffle]
    further: [a-new-life, not-the-leader, as-documented, the-first-of-five, up-to-here, always-busy, one-more-handful, the-late-note, a-week-later, a-quiet-month, who-are-you]
    labs: [lab-charge-twice, lab-once-and-in-order, lab-restless-group]
  - id: loss
    title: {en: Message loss, zh: 消息丢失}
    question: {en: "Why was an acknowledged record lost?", zh: 明明说写入成功，怎么还是丢了？}
    lessons: [when-is-it-safe, nobody-read-the-answer, commit-first, store-then-ack, two-systems, the-cleaner-was-faster]
    further: [no-answer-wanted, a-planned-move, who-says-done, two-workers, from-now-on, is-it-still-there, same-name, the-wrong-letter]
    labs: [lab-lose-two, lab-wrong-totals]
  - id: copies
    title: {en: Replication and fault tolerance, zh: 副本与容错}
    question: {en: "When brokers fail, which records survive, and can producers still write?", zh: 什么能保住，还能不能写？}
    lessons: [who-is-in-sync, all-gone, what-the-controller-does]
    further: [an-error-came-back, electing-a-controller, moving-a-partition, reading-from-a-follower, two-copies-or-three, the-last-one, a-good-word, read-on]
    labs: [lab-keep-every-order, lab-slow-writes, lab-no-quorum]
  - id: transactions
    title: {en: Exactly-once, zh: 精确一次}
    question: {en: "What do transactions guarantee, and what are their limits?", zh: 事务保证什么，保证到哪里为止？}
    lessons: [all-or-none, read-work-write, the-second-email]
    labs: [lab-one-invoice]
  - id: disk
    title: {en: Persistence, zh: 持久化}
    question: {en: "Why does Kafka store records on disk, and when are they durable?", zh: 为什么放在磁盘上，放在那里安全吗？}
    lessons: [a-million-behind, find-number-4711, pull-the-plug, disk-faster-than-memory, ahead-and-behind, only-the-latest]
    further: [half-an-order, no-space-left, half-written, the-new-file, one-bit, back-after-four-days]
  - id: speed
    title: {en: Performance, zh: 为什么快}
    question: {en: "Why is Kafka fast, and how much does each technique help?", zh: 它为什么快，每一样各快多少？}
    lessons: [one-by-one-or-by-the-box, the-same-bytes, the-laggard, more-partitions, the-noisy-neighbour, one-at-a-time]
    further: [who-gets-the-most]
  - id: use
    title: {en: Use cases, zh: 用在哪里}
    question: {en: "What do you gain by putting a queue between two services?", zh: 中间放一个队列，好在哪里？}
    lessons: [answer-now, one-more-reader, the-rush, clear-the-backlog, the-full-buffer, the-poison, try-again-later]
  - id: queues
    title: {en: "Share groups", zh: "共享组"}
    question: {en: "What changes when a topic is read as a queue?", zh: "把主题当作队列来读，有什么不同？"}
    lessons: [share-groups, share-lock-expiry, share-delivery-limit]
  - id: judging
    title: {en: Test your own application, zh: 测试你的程序}
    question: {en: "Does your application lose or duplicate records?", zh: 那你自己的程序呢？会丢吗，会重复吗？}
    lessons: [your-own-client]
tracks:
  - id: taste
    title: {en: "A first taste", zh: "快速体验"}
    summary: {en: "The first three chapters of the shop's story, up to a lost order and a duplicate.", zh: "商店故事的前三章，讲到一次丢失和一次重复。"}
    formerly: [order-by-key, crash-before-commit, commit-first]
    modules:
      - id: opening
        title: {en: "A shop's orders", zh: "一家商店的订单"}
        question: {en: "Why use a queue, and what can go wrong?", zh: "为什么要用队列，又会出什么错？"}
        lessons: [why-a-queue, the-log, commit-and-crash]
  - id: class
    title: {en: "One class", zh: "一堂课"}
    summary: {en: "The shop's story, with time to vote and discuss. The homework is the manual's three programming exercises, and five labs.", zh: "完整的商店故事，留有投票和讨论的时间。作业是手册里的三道编程练习和五个实验。"}
    formerly: [answer-now, where-does-it-live, life-of-a-record, who-reads-what, when-is-it-safe, once-or-twice, crash-before-commit, order-by-key, the-overtaker, one-at-a-time]
    modules:
      - id: why
        title: {en: "Why a queue", zh: "为什么用队列"}
        question: {en: "What do you gain by putting a queue between two services?", zh: "中间放一个队列，好在哪里？"}
        lessons: [why-a-queue]
        discuss: {en: "Which steps of an app that you use could happen later? Which could not?", zh: "你常用的应用里，哪些步骤可以稍后再做？哪些不行？"}
        discuss.minutes: 8
      - id: log
        title: {en: "The log", zh: "日志"}
        question: {en: "Where is a record stored, and for how long?", zh: "消息存在哪里，能存多久？"}
        lessons: [the-log]
        discuss: {en: "Billing may be down over a weekend. How long must the topic keep its records?", zh: "扣款服务可能停一个周末。主题至少要保留多久？"}
        discuss.minutes: 6
      - id: commits
        title: {en: "Offset commits", zh: "提交偏移量"}
        question: {en: "Why does a crash lose or repeat work?", zh: "宕机为什么会造成丢失或重复？"}
        lessons: [commit-and-crash]
        labs: [lab-charge-twice, lab-wrong-totals]
        discuss: {en: "Which is worse for a payment: a loss or a duplicate?", zh: "对一笔付款来说，丢失和重复哪个更糟？"}
        discuss.minutes: 10
      - id: sends
        title: {en: "Failed sends", zh: "发送失败"}
        question: {en: "What does a missing response mean?", zh: "没有响应意味着什么？"}
        lessons: [send-and-retry]
        discuss: {en: "The retries are used up, and the send has failed. What should the shop tell its customer?", zh: "重试用完，发送还是失败了。商店该怎么告诉顾客？"}
        discuss.minutes: 7
      - id: order
        title: {en: "Partitions and order", zh: "分区与顺序"}
        question: {en: "How do you work in parallel and keep the order?", zh: "怎样既并行处理，又保持顺序？"}
        lessons: [share-the-work]
        labs: [lab-reorder]
        discuss: {en: "Which key would you choose for transfers between two bank accounts?", zh: "两个银行账户之间的转账，该用什么作键？"}
        discuss.minutes: 6
      - id: replicas
        title: {en: "Replicas", zh: "副本"}
        question: {en: "Why was an acknowledged record lost?", zh: "明明说写入成功，怎么还是丢了？"}
        lessons: [a-broker-fails]
        labs: [lab-lose-two, lab-keep-every-order]
        discuss: {en: "For which data would you accept acks=1? How would you notice a loss?", zh: "什么样的数据可以接受 acks=1？丢了又怎么发现？"}
        discuss.minutes: 7
      - id: speed
        title: {en: "Why Kafka is fast", zh: "Kafka 为什么快"}
        question: {en: "Which techniques matter most?", zh: "哪些手段最重要？"}
        lessons: [why-so-fast]
        discuss: {en: "Which of these techniques trade latency or durability for throughput?", zh: "这些手段里，哪些是用延迟或持久性换吞吐量？"}
        discuss.minutes: 6
  - id: full
    title: {en: "The full course", zh: "完整课程"}
    summary: {en: "Every module, with its optional lessons and labs.", zh: "全部模块，含选学课和实验。"}
  - id: on-call
    title: {en: "On call", zh: "值班"}
    summary: {en: "From an alert to its cause, for engineers who run Kafka.", zh: "写给运维 Kafka 的工程师：从告警找到原因。"}
    modules:
      - id: basics
        title: {en: "Refresher", zh: "温习"}
        question: {en: "What do the numbers on a dashboard mean?", zh: "监控面板上的数字是什么意思？"}
        lessons: [life-of-a-record, from-outside, who-reads-what, four-offsets, order-by-key, read-it-again]
      - id: brokers
        title: {en: "A broker is down", zh: "Broker 宕机了"}
        question: {en: "Can producers still write, and is anything lost?", zh: "还能写吗？丢东西了吗？"}
        lessons: [when-is-it-safe, who-is-in-sync, all-gone, what-the-controller-does, no-space-left]
        labs: [lab-slow-writes, lab-no-quorum, lab-keep-every-order]
      - id: groups
        title: {en: "A group keeps rebalancing", zh: "消费者组不停地重平衡"}
        question: {en: "Why do members leave?", zh: "成员为什么离开？"}
        lessons: [crash-before-commit, shuffle, always-busy]
        labs: [lab-restless-group]
      - id: lag
        title: {en: "Lag is growing", zh: "积压在增长"}
        question: {en: "How do you catch up before records expire?", zh: "怎样在消息过期之前赶上？"}
        lessons: [the-poison, clear-the-backlog, the-cleaner-was-faster]
        labs: [lab-wrong-totals]
