# The modules and lessons of the built-in course, in order. A custom course uses the same format.
course: messaging
title: {en: "Learn message queues with Kafka", zh: 以 Kafka 为例学消息队列}
modules:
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
  - id: duplicates
    title: {en: Duplicates, zh: 消息重复}
    question: {en: "Why did a record arrive twice?", zh: 为什么会收到两次？}
    lessons: [once-or-twice, crash-before-commit, look-before-you-write, the-sleeper, shuffle]
    further: [an-error-came-back, a-new-life, not-the-leader, as-documented, the-first-of-five, up-to-here, always-busy, one-more-handful, the-late-note, a-week-later, a-quiet-month, who-are-you]
  - id: loss
    title: {en: Message loss, zh: 消息丢失}
    question: {en: "Why was an acknowledged record lost?", zh: 明明说写入成功，怎么还是丢了？}
    lessons: [when-is-it-safe, nobody-read-the-answer, commit-first, store-then-ack, two-systems, the-cleaner-was-faster]
    further: [no-answer-wanted, a-planned-move, who-says-done, two-workers, from-now-on, is-it-still-there, same-name, the-wrong-letter]
  - id: copies
    title: {en: Replication and fault tolerance, zh: 副本与容错}
    question: {en: "When brokers fail, which records survive, and can producers still write?", zh: 什么能保住，还能不能写？}
    lessons: [who-is-in-sync, all-gone, what-the-controller-does]
    further: [electing-a-controller, moving-a-partition, reading-from-a-follower, two-copies-or-three, the-last-one, a-good-word, read-on]
  - id: transactions
    title: {en: Exactly-once, zh: 精确一次}
    question: {en: "What do transactions guarantee, and what are their limits?", zh: 事务保证什么，保证到哪里为止？}
    lessons: [all-or-none, read-work-write, the-second-email]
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
  - id: judging
    title: {en: Test your own application, zh: 测试你的程序}
    question: {en: "Does your application lose or duplicate records?", zh: 那你自己的程序呢？会丢吗，会重复吗？}
    lessons: [your-own-client]
