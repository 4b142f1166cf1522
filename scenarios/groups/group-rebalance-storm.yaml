scenario: group-rebalance-storm
title:
  en: "A rebalance storm caused by slow processing"
  zh: "处理太慢引起的重平衡风暴"
summary:
  en: >-
    Why does a consumer group keep rebalancing? Five orders take half a second to process, but a member must poll
    again within 300 ms. It drops out of the group while it is processing, its commit fails, and the partition's next
    owner starts over with the same five orders. The group is always busy and charges every order repeatedly, but it
    makes no progress.
  zh: 为什么一直在重平衡？处理太慢会怎样？五笔订单要处理半秒，而成员必须在 300 毫秒内再次拉取。它干到一半就被踢出组，提交被拒绝，谁接着拿到分区，谁又从这五笔重新开始。组里一直在忙，顾客一遍遍被扣款，进度却始终是零。
group: groups
teaches: [consumer-group, rebalance, max-poll-interval]
source: [KIP-62]
duration: 12s
settle: none
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {topic: orders, count: 5, start: 5s, key: "customer-{n}", value: "order {n}"}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 300}
    subscribe: orders
    process: {takes: 100ms, effect: charge, commit: after}
expect: {acked: 5, dup-effect: {charge: 5}, dup-delivery: ">= 10", rebalances: ">= 4"}
variants:
  - name: smaller-bites
    title: {en: "Two orders per poll", zh: 每次只取两笔}
    set: {'clients.billing.consumer."max.poll.records"': 2}
    expect: {acked: 5, processed: 5, dup-effect: 0, lost-effect: 0}
  - name: more-time
    title: {en: "A longer max.poll.interval.ms", zh: 放宽时限}
    set: {'clients.billing.consumer."max.poll.interval.ms"': 300000}
    expect: {acked: 5, processed: 5, dup-effect: 0, lost-effect: 0}
lesson:
  id: always-busy
  title: {en: "Slow processing and max.poll.interval.ms", zh: "处理太慢与 max.poll.interval.ms"}
  minutes: 4
  needs: [crash-before-commit]
  terms: [max-poll-interval, rebalance, generation, commit]
  show: {views: [stage], nodes: [billing-1, billing-2], metrics: [rebalances, dup-effect], hide: [replicas, acks]}
  steps:
    - say:
        en: "A billing consumer polls five orders, which take half a second to process. It is configured to poll again within 300 ms."
        zh: 一个 billing 程序取走五笔订单，处理完要半秒。而按配置，它必须在 300 毫秒内再次拉取。
      until: {record.processed: {record: shop/2}}
      focus: ["owner(orders/0, billing)"]
      pace: express
    - ask:
        en: "The consumer is running and still processing. What does its group see after 300 ms?"
        zh: 它活着，也在干活。300 毫秒之后，组会怎么看它？
      answers:
        - text: {en: "A busy member that still sends heartbeats", zh: 一个正忙的成员：它还在发心跳}
          why: {en: "Heartbeats show that the process is alive, not that it is making progress.", zh: 心跳只说明进程还活着，不说明工作有进展。}
        - text: {en: "A member that leaves the group on its own", zh: 一个要走的成员：它自己退出}
          right: {member.left: {group: billing}}
        - text: {en: "Progress: two orders are done", zh: 有进展：已做完两笔}
          right: {offsets.committed: {group: billing}}
          why: {en: "It commits only after all five are done.", zh: 它要五笔都做完才提交。}
      hints:
        - {en: "What is max.poll.interval.ms for?", zh: max.poll.interval.ms 是做什么用的？}
      until: {member.left: {group: billing}}
      pace: express
      reveal:
        en: "It leaves, because it exceeded [[max-poll-interval|max.poll.interval.ms]] and looks stuck. The charges go through, but its commit will fail."
        zh: 它退组了：客户端以为它卡住了（[[max-poll-interval]]）。款已经扣了，提交却会被拒绝。
    - ask:
        en: "The group rebalances, and the same five orders are delivered again with the same settings. What happens next?"
        zh: 组重新分配，又发出这五笔订单，配置没变。结局会怎样？
      answers:
        - text: {en: "This time they finish, and the group stabilizes", zh: 这次做完了，恢复平静}
          right: {offsets.committed: {group: billing}}
          why: {en: "They still take half a second, and the limit is still 300 ms.", zh: 还是要半秒，而时限还是 300 毫秒。}
        - text: {en: "The orders are skipped", zh: 这几笔订单被跳过}
          right: {lost-effect: {charge: ">= 1"}}
          why: {en: "No offset was committed, so nothing is skipped.", zh: 什么都没提交，也就不会跳过。}
        - text: {en: "Each new owner drops out after 300 ms, over and over", zh: 谁拿到谁又出局，如此循环}
          right: {rebalances: ">= 4"}
      until: end
      pace: express
      reveal:
        en: "The cycle repeats: {count(rebalances)} rebalances, {count(dup-effect, charge)} orders charged again and again, and no progress."
        zh: 周而复始：重平衡 {count(rebalances)} 次，{count(dup-effect, charge)} 笔订单被反复扣款，进度为零。
    - try:
        en: "Your turn. Change one setting to stop the rebalance storm, so that each customer is charged once."
        zh: 轮到你了：平息这场风暴，让每位顾客只付一次款。只改一项配置。
      goal: {dup-effect: {charge: 0}, processed: 5}
      acts:
        set:
          'clients.billing.consumer."max.poll.interval.ms"': ["300", "300000"]
          'clients.billing.consumer."session.timeout.ms"': [45s, 2min]
          'clients.billing.consumer."max.poll.records"': ["500", "2"]
        at.most: 1
      hints:
        - {en: "Allow more time between polls, or return fewer records per poll.", zh: 两次拉取之间多给些时间，或者少给些活。}
      solution.set: {'clients.billing.consumer."max.poll.records"': "2"}
      debrief:
        en: "Lowering max.poll.records or raising max.poll.interval.ms stops the storm. Adding members does not."
        zh: 一次少取一点，或者时间放宽一点，都行。加成员没有用。
  takeaway:
    en: "Call poll() within max.poll.interval.ms. If processing is slow, poll fewer records, or pause() and process them in another thread."
    zh: 要及时再次 poll()：少取一点，或先 pause()，把活交给别的线程。否则一直在忙，却什么也做不完。
  practice:
    settings: [max.poll.interval.ms, max.poll.records, session.timeout.ms]
    signs: {en: "Lag grows while all consumers are busy. Their logs say that the time between calls to poll() was too long.", zh: 消费者全都在忙，积压却在涨；日志里说两次 poll() 之间的时间过长。}
    says: [UNKNOWN_MEMBER_ID, CommitFailedException, REBALANCE_IN_PROGRESS]
  simplified: {en: "The limit here is 300 ms, and Kafka's default is five minutes. With a slow database, 500 records can exceed that too.", zh: 这里是 300 毫秒，Kafka 默认五分钟；数据库一慢，五百条消息也会变成这样。}
  notes: {en: "The root cause is often elsewhere. A database slows down, each batch takes longer to process, and the storm adds duplicate work to the load. Ask: what would adding ten members do?", zh: 起因往往在别处：数据库变慢，每批处理时间变长，风暴又把重复的活加到负载上。可以追问：再加十个成员会怎样？}
