scenario: group-rolling-restart
title:
  en: "A rolling restart causes repeated rebalances"
  zh: "滚动重启引起多次重平衡"
summary:
  en: >-
    How do you restart consumers without stopping the whole group? A new version is rolled out one member at a time.
    Every time a member leaves or joins, an eager rebalance reassigns all partitions, and every member stops. A static
    member triggers a rebalance only if it stays away longer than its session timeout.
  zh: 怎样滚动重启消费者，又不让全组停下来？滚动发布新版本，一次重启一个成员。每一次离开、每一次加入都要重新分配分区，全组都得停下来。给成员起个固定的名字，只要很快回来，就没有人会被打扰。
group: groups
teaches: [consumer-group, rebalance, static-membership]
source: [KIP-345, KIP-429, KIP-848]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 6, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {topic: orders, count: 500, every: 100ms, start: 1s, key: "customer-{n % 30}", value: "order {n}"}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: range}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: after}
faults:
  - {at: 10s, do: {shutdown: billing-1}, for: 6s}
  - {at: 25s, do: {shutdown: billing-2}, for: 6s}
  - {at: 40s, do: {shutdown: billing-3}, for: 6s}
expect: {acked: 500, rebalances: 7, dup-effect: 0, lost-effect: 0}
variants:
  - name: static
    title: {en: "Static membership", zh: 给成员起固定的名字}
    set: {'clients.billing.consumer."group.instance.id"': desk}
    expect: {acked: 500, rebalances: 1, dup-effect: 0, lost-effect: 0}
  - name: cooperative
    title: {en: "Cooperative rebalancing", zh: 只有换手的分区停下来}
    set: {'clients.billing.consumer."partition.assignment.strategy"': cooperative-sticky}
    expect: {acked: 500, rebalances: ">= 7", dup-effect: 0, lost-effect: 0}
  - name: consumer-protocol
    title: {en: "The consumer protocol (KIP-848)", zh: "消费者协议（KIP-848）"}
    set: {clients.billing.consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}}
    expect: {acked: 500, dup-effect: 0, lost-effect: 0}
lesson:
  id: shuffle
  title: {en: Rolling restarts and rebalances, zh: 滚动重启与重平衡}
  minutes: 8
  needs: [who-reads-what]
  terms: [consumer-group, partition, rebalance, generation, session-timeout, static-membership]
  show: {views: [ownership], nodes: [billing-1, billing-2, billing-3], metrics: [rebalances]}
  steps:
    - say:
        en: "Three billing consumers share six [[partition|partitions]], two each. Today all three are upgraded, one at a time."
        zh: 三个 billing 程序分六个[[partition]]，一人两个。今天要给它们逐个换上新版本。
      until: {offsets.committed: {group: billing}, nth: 25}
      pace: express
    - ask:
        en: "The first consumer leaves the group and shuts down. What do the other two do with their own partitions?"
        zh: 第一个程序退组后停下。另外两个会怎么处理自己手里的分区？
      answers:
        - text: {en: "They keep them, and take one more each", zh: 留着，再各接手一个}
          why: {en: "That is cooperative rebalancing, which comes later. This group uses eager rebalancing.", zh: 那是另一种分法，稍后会看到。这里是从头再分。}
        - text: {en: "They give them up, and all six are reassigned", zh: 全部放下，六个分区重新分}
          right: {partition.revoked: {group: billing}, nth: 3}
        - text: {en: "They keep them, and its two partitions wait for it", zh: 留着；空出的两个等第一个回来}
          why: {en: "It has left the group, so the group doesn't wait for it.", zh: 它已经退组，没有人会等它。}
      hints:
        - {en: "Watch the “orders/…” lines of the two remaining consumers.", zh: 注意留下的两个程序里“orders/…”那几行。}
      until: {partition.acquired: {group: billing}, nth: 12}
      pace: express
      reveal:
        en: "They give up all their partitions and get a new assignment. This is an eager [[rebalance]]: the whole group stops until it completes."
        zh: 全部放下，重新分配：这就是[[rebalance]]。分完之前，整个组都停着。
    - ask:
        en: "The new version starts. The rebalance count is {count(rebalances)} so far. What will it be when all three consumers are upgraded?"
        zh: 新版本启动了。到现在已重平衡 {count(rebalances)} 次。三个程序都更新完，一共几次？
      kind: number
      answer: count(rebalances)
      hints:
        - {en: "A member that joins triggers a rebalance, just like one that leaves.", zh: 有人来和有人走一样，都会改变这个组。}
        - {en: "The first rebalance happened when the group formed.", zh: 第一次是组刚成立的时候。}
      until: {partition.acquired: {group: billing}, nth: 42}
      pace: express
      reveal:
        en: "The group rebalances once when it forms, then twice per restart: when the member leaves and when it rejoins."
        zh: 最初一次，之后每次重启两次，走一次、来一次。
    - compare: cooperative
      pace: express
      look: [rebalances, processed, dup-effect]
      ask:
        en: "With cooperative rebalancing, each member gives up only the partitions that move. How many rebalances are there now?"
        zh: 换一种分法：各自留着手里的，只交出要换手的。现在重平衡几次？
      answers:
        - text: {en: "Fewer", zh: 变少了}
          right: {rebalances: "< 7"}
          why: {en: "Members still leave and join, and each change needs a new assignment.", zh: 成员照样来来去去，每次都得重新商定。}
        - text: {en: "The same number or more", zh: 一样多，甚至更多}
          right: {rebalances: ">= 7"}
        - text: {en: "None", zh: 一次也没有}
          right: {rebalances: 0}
          why: {en: "Another member must take over the partitions of the one that leaves.", zh: 走掉的那个留下的分区，总得有人接手。}
      hints:
        - {en: "A partition must be revoked before it can be reassigned. That takes two rounds.", zh: 分区要先交出来，别人才能接。这得分两轮。}
      reveal:
        en: "More: a partition that moves waits for two rounds, so its pause is longer. But partitions that don't move never pause."
        zh: 更多：换手的分区要等两轮，暂停得更久。但没换手的分区一直有人在处理。
    - compare: static
      pace: express
      look: [rebalances, processed, dup-effect]
      ask:
        en: "Now each consumer has a fixed group.instance.id and rejoins with it within seconds. How many rebalances are there?"
        zh: 现在每个程序都有固定的名字，几秒后又以同名回来。重平衡几次？
      answers:
        - text: {en: "Two for each restart, as before", zh: 和刚才一样，每次重启两次}
          right: {rebalances: 7}
          why: {en: "The coordinator recognizes the ID and keeps the member's assignment.", zh: 组认得这个名字，给它留着位置。}
        - text: {en: "One for each restart, when the member rejoins", zh: 每次重启一次，在它回来的时候}
          right: {rebalances: 4}
          why: {en: "It gets its old partitions back, so there is nothing to reassign.", zh: 它拿回原来的分区，没有什么要重新分。}
        - text: {en: "Only the first one, when the group forms", zh: 只有最初那一次}
          right: {rebalances: 1}
      hints:
        - {en: "Does the coordinator need a new assignment when a known ID returns?", zh: "熟悉的 ID 回来时，协调者还需要重新分配吗？"}
      reveal:
        en: "One. A [[static-membership|static member]] doesn't leave the group when it shuts down. It keeps its partitions until its session times out."
        zh: 一次。[[static-membership]]停下时不退组，座位一直留到会话超时。
    - ask:
        en: "What is the cost of static membership?"
        zh: 固定名字的代价是什么？
      answers:
        - text: {en: "Its partitions aren't consumed while it is down", zh: 它不在时，它的分区没人处理}
          right: true
        - text: {en: "Orders are processed twice after a restart", zh: 重启后订单会重复处理}
          why: {en: "It resumes from the committed offset, like any other member.", zh: 它和别人一样，从已提交的偏移量继续。}
        - text: {en: "There is none", zh: 没有代价}
          why: {en: "Which consumer reads its partitions while it is down?", zh: "它不在的时候，谁来读它的分区？"}
      reveal:
        en: "Its orders wait until it is back. Set the [[session-timeout|session timeout]] a little longer than a restart takes."
        zh: 订单要等它回来。所以[[session-timeout]]要比一次重启长，但别长太多。
    - try:
        en: "Your turn. The members are static. With one action, make the group rebalance anyway."
        zh: 轮到你了（成员有固定名字）：只操作一次，照样让这个组重新分配。
      in: static
      show: {views: [stage]}
      goal: {rebalances: ">= 2"}
      acts: {allow: [crash, pause, isolate], at.most: 1}
      hints:
        - {en: "Watch a restart. How long does the group keep a member's partitions for it?", zh: 看一次重启：程序的座位会留多久？}
        - {en: "Until the session times out. After that, the partitions are reassigned.", zh: 留到会话超时。回来得更晚，座位就给了别人。}
        - {en: "Use Other action to pause a billing consumer for 60 s.", zh: 用“其他操作”让一个 billing 消费者暂停 60 秒。}
      solution:
        - at: 7s
          do: {pause: billing-2}
          for: 60s
      debrief:
        en: "Static membership avoids a rebalance only if the member returns before its session times out."
        zh: 名字只帮得了及时回来的。离开太久，座位照样没了。
    - compare: consumer-protocol
      show: {views: [ownership]}
      pace: express
      look: [processed, dup-effect]
      ask: {en: "Kafka 4.0 has a new group protocol (KIP-848), in which the broker assigns the partitions. Who stops when a member leaves?", zh: "Kafka 4.0 的新消费者组协议（KIP-848）由 Broker 分配分区。有成员离开时谁会停下？"}
      answers:
        - text: {en: "Every member, until all have rejoined", zh: "所有成员，直到全部重新加入"}
          why: {en: "This protocol has no round that all members must join.", zh: "这个协议没有需要全体成员参加的回合。"}
        - text: {en: "No other member: only the freed partitions wait", zh: "其他成员都不停，只有空出的分区在等"}
          right: true
        - text: {en: "The group leader, to compute the assignment", zh: "组长，因为它要计算分配方案"}
          why: {en: "There is no group leader. The coordinator computes the assignment.", zh: "这里没有组长，分配方案由协调者计算。"}
      hints:
        - {en: "Each member learns its assignment from its own heartbeat response.", zh: "每个成员从自己的心跳响应里得知分配结果。"}
      reveal: {en: "No other member. With group.protocol=consumer, each gets its new partitions in a heartbeat response, and keeps consuming its old ones.", zh: "其他成员都不停。group.protocol=consumer 时，新分区随心跳响应送到，原有分区照常消费。"}
  takeaway:
    en: "Joining or leaving triggers a rebalance. Cooperative rebalancing pauses only partitions that move; static members can restart without one."
    zh: "成员加入或离开都会触发重平衡。协作式重平衡只暂停要换手的分区；静态成员短暂重启不触发重平衡。"
  practice:
    settings: [group.instance.id, session.timeout.ms, partition.assignment.strategy, group.protocol]
    signs:
      en: "On every deployment, lag spikes on all partitions, and the consumers repeatedly log “(Re-)joining group”. A few records are processed twice each time, unless an application that commits manually also commits in onPartitionsRevoked()."
      zh: 每次发布时，所有分区的积压同时跳升，消费者日志里反复出现“(Re-)joining group”。每次都有几条消息重复处理：自己提交偏移量的程序，在 onPartitionsRevoked() 里也要提交一次。
    says: [REBALANCE_IN_PROGRESS, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID]
  simplified:
    en: "Here each consumer gives up its partitions in a few milliseconds. Real consumers may need seconds to finish their current records, and the whole group waits for the slowest."
    zh: 这里每个程序放下工作只要几毫秒。真实程序可能要几秒才做完手里的活，其他成员都得等最慢的那个。
  notes:
    en: "Common misconception: “A restart affects only the consumer that restarts.” Act it out with three students and six sheets of paper. Whenever a student leaves or joins, everyone puts their sheets back on the table. Then put names on the chairs and repeat. Ask: what changes if a consumer takes two minutes to start? With group.protocol=consumer, the coordinator computes the assignment, and members give up only the partitions that move."
    zh: 常见误解：“重启只影响重启的那个程序。”可以请三个学生拿六张纸来演：每有人离开或加入，所有人都把纸放回桌上重新分；然后在椅子上写名字，再来一遍。可以追问：如果程序启动要两分钟呢？新版客户端可以由协调者来分配（group.protocol=consumer），那时只需放下要换手的分区。
