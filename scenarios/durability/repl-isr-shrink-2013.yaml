scenario: repl-isr-shrink-2013
title:
  en: "The ISR shrinks to the leader alone"
  zh: 只剩自己的同步副本集合
summary:
  en: >-
    Why is a record lost despite acks=all? Unclean leader election is enabled, as it was in 2013, and
    min.insync.replicas is 1, which is still the default. The leader is isolated from its followers, shrinks the ISR
    to itself, keeps acknowledging writes with acks=all, and crashes. The controller elects a follower, and seven
    acknowledged records are lost.
  zh: "用了 acks=all，为什么还会丢消息？像 2013 年那样允许不干净选举，而 min.insync.replicas 为 1：这至今仍是默认值。Leader 与 Follower 断开，把同步副本集合缩到只剩自己，仍以 acks=all 继续确认，然后宕机。控制器从 Follower 中选出新 Leader，七条已确认的消息消失。"
group: durability
teaches: [isr, min-isr, unclean-election, acks]
source: ["aphyr.com, Jepsen: Kafka (2013)", KAFKA-1555, KAFKA-1028, KIP-106]
cluster:
  brokers: 3
  config: {min.insync.replicas: 1, unclean.leader.election.enable: true, replica.lag.time.max.ms: 1s, replica.socket.timeout.ms: 1s}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false, max.in.flight.requests.per.connection: 1, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 10, every: 10ms, key: customer-1, value: "order {n}"}
faults:
  - when: {batch.acknowledged: {node: shop, record: shop/3}}
    do: {cut: [broker-1, [broker-2, broker-3]]}
    for: ever
  - when: {batch.acknowledged: {node: shop, record: shop/10}}
    do: {crash: broker-1}
    for: ever
expect:
  sent: 10
  acked: 10
  failed: 0
  alarms: 0
  lost-acked: 7
  lost-silent: 7
  reaches: [isr.shrunk, leader.elected]
variants:
  - name: min-isr-2
    title: {en: "min.insync.replicas=2, request.timeout.ms=3s", zh: "min.insync.replicas=2，request.timeout.ms=3s"}
    set:
      'cluster.config."min.insync.replicas"': 2
      'cluster.config."unclean.leader.election.enable"': false
      clients.shop.producer.retries: 0
      'clients.shop.producer."request.timeout.ms"': 3s
    faults:
      - when: {batch.acknowledged: {node: shop, record: shop/3}}
        do: {cut: [broker-1, [broker-2, broker-3]]}
        for: ever
      - when: {batch.failed: {node: shop, record: shop/10}}
        do: {crash: broker-1}
        for: ever
    expect: {sent: 10, acked: 3, failed: 6, unknown: 1, alarms: 7, lost-acked: 0, reaches: [isr.shrunk, leader.elected]}
  - name: patient
    title: {en: "min.insync.replicas=2, with retries", zh: "min.insync.replicas=2，并持续重试"}
    set:
      'cluster.config."min.insync.replicas"': 2
      'cluster.config."unclean.leader.election.enable"': false
      'clients.shop.producer."enable.idempotence"': true
      'clients.shop.producer."request.timeout.ms"': 3s
    faults:
      - when: {batch.acknowledged: {node: shop, record: shop/3}}
        do: {cut: [broker-1, [broker-2, broker-3]]}
        for: 10s
      - when: {batch.acknowledged: {node: shop, record: shop/10}}
        do: {crash: broker-1}
        for: ever
    expect: {sent: 10, acked: 10, failed: 0, alarms: 0, lost-acked: 0, reaches: [isr.shrunk, isr.expanded, leader.elected]}
lesson:
  id: who-is-in-sync
  title: {en: "acks=all, the ISR and min.insync.replicas", zh: acks=all 等的是谁}
  minutes: 7
  needs: [when-is-it-safe]
  terms: [acks, isr, min-isr, high-watermark, committed-record, replication-factor, controller, unclean-election, acknowledged]
  show: {views: [stage, logs], nodes: [shop, broker-1, broker-2, broker-3, controller-1], metrics: [lost-acked]}
  steps:
    - say:
        en: "The shop sends with [[acks]]=all. {count(acked)} orders are acknowledged, and the in-sync replicas are {isr(orders/0)}."
        zh: shop 使用 [[acks]]=all。{count(acked)} 笔订单已确认，同步副本是 {isr(orders/0)}。
      until: {batch.acknowledged: {record: shop/3}}
      focus: [orders/0]
      pace: express
    - say:
        en: "A network failure separates the leader from its followers. The shop can still reach the leader, which receives order 4."
        zh: 有人拔了一根网线：Leader 连不上两个 Follower 了，shop 仍能连上 Leader。订单 4 到了。
      until: {record.appended: {record: shop/4, node: broker-1}}
      focus: [broker-1, shop]
    - ask:
        en: "The shop uses acks=all, and two of the three replicas are unreachable. Will order 4 be acknowledged?"
        zh: acks=all，三个副本有两个够不着。订单 4 会得到确认吗？
      answers:
        - text: {en: "No: it times out", zh: 不会：超时失败}
          right: {batch.failed: {node: shop}}
          why: {en: "The leader doesn't wait forever for followers that stop fetching.", zh: Leader 不会永远等下去。}
        - text: {en: "Yes, as soon as the leader has it", zh: 会，Leader 一写入就确认}
          right: {batch.acknowledged: {record: shop/10}}
          why: {en: "That would be acks=1.", zh: 那是 acks=1。}
        - text: {en: "Yes, once the leader stops waiting for the others", zh: 会，等另外两个不再算数}
          right: {isr.shrunk: {partition: orders/0}, nth: 2}
      hints:
        - {en: "Which replicas does “all” refer to?", zh: “全部”指的是哪些？}
        - {en: "replica.lag.time.max.ms limits how long a follower can lag behind.", zh: replica.lag.time.max.ms 规定 Follower 最多能落后多久。}
      until: {batch.acknowledged: {record: shop/4}}
      recap: true
      focus: [broker-1, controller-1]
      pace: express
      reveal:
        en: "Yes. The followers were removed from the ISR, which is now just {isr(orders/0)}. “All” means all [[isr|in-sync replicas]]."
        zh: 会。失联的副本被移出集合，同步副本只剩 {isr(orders/0)}。“全部”指的是[[isr]]。
    - ask:
        en: "Order 4 is acknowledged. Click a broker that has it."
        zh: 订单 4 已确认。请指出一个存有它的 Broker。
      kind: point
      answer: broker-1
      hints:
        - {en: "Compare where the logs end.", zh: 比较各份日志到哪里为止。}
      until: {batch.acknowledged: {record: shop/10}}
      focus: [orders/0]
      reveal:
        en: "Only the leader has it, and the orders after it. Its log ends at {leo(broker-1, orders/0)}, while the followers' logs still end at {leo(broker-2, orders/0)}."
        zh: 只有 Leader 有，之后也一样：它的日志到 {leo(broker-1, orders/0)}，另外两份停在 {leo(broker-2, orders/0)}。
    - ask:
        en: "Now the leader fails permanently. This cluster allows [[unclean-election|unclean leader election]]. What happens to orders/0?"
        zh: 现在 Leader 彻底宕机了。这个集群允许[[unclean-election]]。orders/0 会怎样？
      answers:
        - text: {en: "A follower becomes leader with the log it has", zh: 由一个 Follower 带着自己的日志当 Leader}
          right: {leader.elected: {partition: orders/0, leader: broker-2}}
        - text: {en: It has no leader until broker-1 is back, zh: 一直没有 Leader，直到 broker-1 回来}
          why: {en: "That happens only when unclean leader election is disabled.", zh: 禁止不干净选举时才会这样。}
        - text: {en: "A follower fetches the rest, then becomes leader", zh: Follower 先补齐再当 Leader}
          right: {record.appended: {record: shop/10, node: broker-2}}
          why: {en: "No running broker has the missing records.", zh: 找谁补？别人都没有。}
      hints:
        - {en: "No in-sync replica is running.", zh: 没有一个同步副本还活着。}
      until: {leader.elected: {partition: orders/0, leader: 2}}
      focus: [controller-1]
      pace: express
      reveal:
        en: "{leader(orders/0)} is elected leader even though it is behind. The partition is available again, but at a cost."
        zh: "{leader(orders/0)} 虽然落后，还是当上了 Leader：分区恢复可用，但有代价。"
    - ask:
        en: "The shop received acks for {count(acked)} orders. How many of them are in the new leader's log?"
        zh: shop 得知 {count(acked)} 笔订单成功。其中还有几笔在 Leader 的日志里？
      kind: number
      answer: leo(orders/0)
      hints:
        - {en: "Where did the new leader's log end?", zh: 新 Leader 的日志到哪里为止？}
      until: {follower.started: {node: broker-3, partition: orders/0}}
      focus: [orders/0]
      reveal:
        en: "The rest were acknowledged with acks=all and lost anyway, because the ISR had shrunk to one replica."
        zh: 其余的经过 acks=all 确认，也丢了：同步副本集合早已缩到只剩一个。
    - compare: min-isr-2
      from: {record.appended: {record: shop/4, node: broker-1}}
      pace: express
      look: [acked, failed, unknown, alarms, lost-acked]
      ask:
        en: "Same failure, but with [[min-isr|min.insync.replicas]]=2, retries=0 and unclean.leader.election.enable=false. What response do orders 5 to 10 get?"
        zh: 同样断网，但 min.insync.replicas=2，禁止不干净选举，也不重试。订单 5 到 10 结果如何？
      answers:
        - text: {en: "An ack, as before", zh: 和刚才一样：成功}
          right: {acked: 10}
          why: {en: "Only one replica is in sync, and two are required.", zh: 同步副本只剩一个，不足两个。}
        - text: {en: "An ack, and then they are lost", zh: 成功，然后丢失}
          right: {lost-acked: ">= 1"}
          why: {en: "The leader rejects these writes while it is the only in-sync replica.", zh: 只剩自己同步时，Leader 什么都不写。}
        - text: {en: An error, zh: 错误}
          right: {failed: ">= 1", lost-acked: 0}
      hints:
        - {en: "The leader checks the size of the ISR before it appends.", zh: Leader 写入之前，会先数同步副本。}
      reveal:
        en: "NOT_ENOUGH_REPLICAS: they are not written. {leader(orders/0)} left the ISR, but is safely elected as an [[elr|eligible leader replica]] (KIP-966)."
        zh: "NOT_ENOUGH_REPLICAS，没有写入。{leader(orders/0)} 作为 [[elr|ELR]] 安全当选（KIP-966）。"
    - compare: [min-isr-2, patient]
      pace: express
      look: [acked, retries, failed, lost-acked]
      ask:
        en: "min.insync.replicas is still 2. Now the shop retries, with enable.idempotence=true, and the network recovers. Which orders are acked?"
        zh: 仍是 min.insync.replicas=2，但 shop 开启幂等并一直重试，随后网络恢复。哪些订单得到确认？
      answers:
        - text: {en: "All ten, and none are lost", zh: 十笔全部确认，而且都在}
          right: {acked: 10, lost-acked: 0}
        - text: {en: Only the first three, zh: 只有前三笔}
          right: {acked: 3}
          why: {en: "NOT_ENOUGH_REPLICAS is a retriable error, so the producer retries.", zh: 拒绝是临时错误，本来就该重试。}
        - text: {en: "All ten, but some are lost", zh: 十笔全部确认，但丢了一些}
          right: {lost-acked: ">= 1"}
          why: {en: "Here an ack means that at least two replicas have the order.", zh: 在这里，一个响应意味着至少两份拷贝。}
      reveal:
        en: "All ten. The acks wait until two replicas are in sync. Durability costs latency, and an order fails only after two minutes."
        zh: 十笔全部确认：同步副本不到两个就不确认。安全的代价是等待；超过两分钟，订单才会失败。
    - try:
        en: "Back to the first cluster. With one action, get all ten orders acknowledged and lose none of them."
        zh: 回到第一个集群。只操作一次，保住十笔订单：已确认的一笔也不能丢。
      goal: {lost-acked: 0, acked: 10}
      acts: {allow: [crash, pause, isolate], at.most: 1}
      hints:
        - {en: "Watch the leader after the network fails. Which other broker has the orders that it acknowledges?", zh: 看断线之后的 Leader：它确认的订单，还有谁手里有？}
        - {en: "None does. But while the followers are still in the ISR, one of them can take over without data loss.", zh: 没有了。趁另外两个还算同步副本，由它们接任就不会丢。}
        - {en: "Crash broker-1 as soon as the network fails, before order 4 is acknowledged.", zh: 线一断，趁订单 4 还没确认，马上让 broker-1 宕机。}
      solution:
        - when: {fault.fired: {fault: 0}}
          do: {crash: broker-1}
      debrief:
        en: "A leader that crashes immediately does less harm than an isolated leader that keeps acknowledging writes."
        zh: "立刻宕机的 Leader，比被隔离后还继续确认写入的 Leader 危害小。"
    - try:
        en: "Now min.insync.replicas is 2. With one more action, cause the loss of an acknowledged order."
        zh: 换成 min.insync.replicas=2：再操作一次，弄丢一笔已确认的订单。
      in: min-isr-2
      goal: {lost-acked: ">= 1"}
      acts: {allow: [lose, crash], at.most: 1}
      hints:
        - {en: "How many replicas have an order by the time it is acknowledged?", zh: 看现在每个响应背后有几份拷贝。}
        - {en: "Crash one of those brokers. Does the next leader have the order?", zh: 让其中一个 Broker 宕机：下一任 Leader 有这笔订单吗？}
      impossible:
        en: "It can't be done. Every acknowledged order is on at least two replicas, and a replica that might be missing one can't become leader."
        zh: 做不到：每个响应背后至少有两份拷贝，可能缺消息的副本也当不上 Leader。
  takeaway:
    en: "acks=all waits for all in-sync replicas, which may be just the leader. min.insync.replicas sets the minimum, and it defaults to 1."
    zh: acks=all 等的是全部同步副本，那可能只有一个。min.insync.replicas 规定最少几个，默认是 1。
  practice:
    settings: [acks, min.insync.replicas, unclean.leader.election.enable, replica.lag.time.max.ms, default.replication.factor]
    signs:
      en: "UnderMinIsrPartitionCount and UnderReplicatedPartitions are above zero. Also watch UncleanLeaderElectionsPerSec and IsrShrinksPerSec."
      zh: UnderMinIsrPartitionCount、UnderReplicatedPartitions 大于零；关注 UncleanLeaderElectionsPerSec、IsrShrinksPerSec。
    says: [NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND, "Shrinking ISR from 1,2,3 to 1"]
  simplified:
    en: "Only unclean leader election is a 2013 default. min.insync.replicas and default.replication.factor still default to 1, so acks=all alone may mean a single disk. Here a follower is removed from the ISR after one second; the default is 30 seconds. Without KIP-966, as in Kafka 3.9, the partition with min.insync.replicas=2 has no leader until broker-1 returns."
    zh: 只有不干净选举是 2013 年的默认：min.insync.replicas=1 至今仍是默认值，新主题默认也只有一份副本，所以光有 acks=all 可能只等于一块盘。这里 Follower 落后一秒就被移出，默认是三十秒。没有 KIP-966 时（如 Kafka 3.9），min.insync.replicas=2 的分区在 broker-1 回来之前没有 Leader。
  notes:
    en: "Common misconceptions: “all” means all replicas, and min.insync.replicas is the number of replicas that the leader waits for. The leader waits for the whole ISR; the setting only determines when it rejects writes. On the board: replication factor 3, with an ISR of 3, 2 and 1. Which replicas must have the record, are writes accepted, and how many failures can the data survive? Ask: with three replicas and min.insync.replicas=3, what happens every time a broker restarts?"
    zh: 常见误解：all 就是全部副本；min.insync.replicas 是 Leader 要等的个数（它等的是全部同步副本，这个配置只规定何时拒绝）。板书：三副本，同步副本为 3、2、1 时，谁必须写入、能否写入、能扛住什么。可以追问：三副本配 min.insync.replicas=3，每次重启一个 Broker 会怎样？
