scenario: flow-decouple-async
title:
  en: Adding a consumer without changing the producer
  zh: 谁也没料到的消费者
summary:
  en: >-
    Can you add a consumer without changing the producer? The shop writes orders to a topic, and the mail service
    consumes them. Four seconds later, a stats service also needs every order, from the first one. It joins as a
    separate consumer group, with no change to the shop or to mail. When mail crashes, the other two are unaffected.
  zh: 新增一个消费者，要改发送方吗？shop 把订单写进主题，邮件服务读取。四秒后统计也想要这些订单，而且要从第一笔开始。它自成一组加入，shop 和邮件服务都不用改。邮件服务宕机时，另外两个毫无察觉。
group: patterns
teaches: [decoupling, consumer-group, auto-offset-reset]
source: "Publish and subscribe, cloud design patterns"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 40, every: 250ms, start: 4s, key: "customer-{n % 5}", value: "order {n}"}
  mail:
    consumer: {group.id: mail, auto.offset.reset: earliest, session.timeout.ms: 6000}
    subscribe: orders
    process: {takes: 20ms, effect: mail, commit: after}
  stats:
    instances: 0
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 2ms, effect: entry, commit: after}
faults:
  - {at: 8s, do: {scale: {client: stats, instances: 1}}}
  - {at: 12500ms, do: {crash: mail}, for: 1s}
expect: {acked: 40, failed: 0, processed: 80, lost-effect: 0}
variants:
  - name: latest
    title: {en: Stats starts from the latest offset, zh: 统计只从新订单开始}
    set: {'clients.stats.consumer."auto.offset.reset"': latest}
    expect: {acked: 40, failed: 0, processed: "< 80", lost-effect: ">= 1"}
lesson:
  id: one-more-reader
  title: {en: "Decoupling: adding a consumer group", zh: 服务解耦}
  minutes: 6
  needs: [who-reads-what]
  terms: [decoupling, topic, consumer-group, auto-offset-reset, committed-offset, lag]
  show: {views: [stage], nodes: [shop, broker-1, mail, stats], metrics: [failed, processed], hide: [replicas, acks]}
  steps:
    - say:
        en: "The shop writes its orders to a topic. The mail service reads them in its own [[consumer-group|consumer group]], and emails each customer."
        zh: shop 把订单写进主题。mail 自成一个[[consumer-group]]，读取订单，给每位顾客发邮件。
      until: {record.processed: {node: mail}, nth: 5}
      focus: [shop, mail]
      pace: express
    - ask:
        en: "A month later, a new stats service needs every order, from the first one. What has to change in the shop?"
        zh: 一个月后，统计程序也想要订单，而且要从第一笔开始。shop 需要改什么？
      answers:
        - text: {en: "It must also send each order to stats", zh: 每笔订单也要发给统计程序}
          right: {call.made: {node: shop}}
          why: {en: "The shop sends to a topic, not to consumers.", zh: shop 发给主题，而不是发给某个消费者。}
        - text: {en: Nothing, zh: 什么都不用改}
          right: {record.effect: {node: stats, record: shop/3}}
        - text: {en: "It must resend the old orders", zh: 把旧订单重发一遍}
          right: {record.appended: {record: shop/1, node: broker-1}, nth: 2}
          why: {en: "Mail has read them, but reading does not remove records.", zh: mail 读过了，但并没有把它们拿走。}
      hints:
        - {en: "Does the shop know that mail exists?", zh: shop 知道有 mail 这个程序吗？}
      show: {keep: [shop/1]}
      until: {record.effect: {node: stats, record: shop/3}}
      focus: [stats, orders/0]
      pace: express
      reveal:
        en: "Nothing. Stats starts as a separate consumer group and reads all the orders from the log, including the first one."
        zh: 什么都不用改。启动统计程序，让它自成一组，日志里的订单都在，包括第一笔。
    - ask:
        en: "Now mail crashes while the shop keeps sending. Who is affected?"
        zh: 这时 mail 宕机了，shop 还在继续发订单。谁会察觉？
      answers:
        - text: {en: "The shop: its orders fail", zh: shop：订单开始失败}
          right: {failed: ">= 1"}
          why: {en: "The shop talks only to the brokers, and they are healthy.", zh: 它只和 Broker 打交道，而 Broker 一切正常。}
        - text: {en: "Stats: it has to take over mail's work", zh: 统计：得接手 mail 的活}
          why: {en: "Only consumers in the same group take over each other's partitions.", zh: 只有同组的成员才会互相顶替。}
        - text: {en: "Neither of them", zh: 两个都察觉不到}
          right: {record.effect: {node: stats, record: shop/38}}
      hints:
        - {en: "Does either of them ever talk to mail?", zh: 它们谁和 mail 说过话？}
      show: {layers: [calls]}
      until: {record.processed: {node: stats, record: shop/38}}
      focus: [shop, stats, mail]
      pace: express
      reveal:
        en: "Neither. Stats is caught up, and {lag(mail)} orders are waiting in the log for mail."
        zh: 都察觉不到。统计程序没有落下；有 {lag(mail)} 笔订单在日志里等着 mail。
    - say:
        en: "Mail has restarted and resumed from its committed offset. The last customer gets an email too, just later than usual."
        zh: mail 回来了，从停下的地方继续。最后一位顾客也收到了邮件，只是比平时晚。
      until: {record.processed: {node: mail, record: shop/40}}
      focus: [mail]
      pace: express
    - compare: latest
      pace: express
      look: [processed, failed]
      ask:
        en: "Now stats uses auto.offset.reset=latest. Which orders does it count?"
        zh: 这个统计程序设的是 auto.offset.reset=latest。它会统计到哪些订单？
      answers:
        - text: {en: "Only those that arrive after it starts", zh: 只有它到来之后的}
          right: {processed: "< 80"}
        - text: {en: "All of them, as before", zh: 同样是全部}
          right: {processed: 80}
          why: {en: "A new group has no committed offset, so this setting decides where it starts.", zh: 新的组还没有位置，由这个设置来定。}
        - text: {en: "Those that mail has not read yet", zh: mail 还没读的那些}
          why: {en: "Each group tracks its own offsets.", zh: 组与组互不相干。}
      hints:
        - {en: "Where in the log does “latest” tell a new group to start?", zh: “latest”说的是从哪里开始？}
      reveal:
        en: "Only the new orders. The old ones are still in the log, but stats skips them. Each consumer group chooses where to start."
        zh: 只有新的：旧的还在日志里，是它自己不要。从哪里开始，由消费者自己选。
    - ask:
        en: "The shop is decoupled from its consumers. Which change does it still have to coordinate with them?"
        zh: 这么说，shop 想怎么改都行？还是有什么改动，必须先问过消费者？
      answers:
        - text: {en: "Moving its data to another database", zh: 自己的数据换个数据库来存}
          why: {en: "Consumers see the topic, not the shop's database.", zh: 消费者看到的是主题，不是 shop 的数据库。}
        - text: {en: "Changing the format of an order", zh: 订单里面的格式}
          right: true
        - text: {en: "Switching to another programming language", zh: 换一种编程语言}
          why: {en: "Consumers see the same bytes, whichever language produced them.", zh: 字节可不带口音。}
      hints:
        - {en: "What do the producer and its consumers still share?", zh: 发送方和消费者之间，还有什么是共同的？}
      reveal:
        en: "The order format. The producer and its consumers must still agree on the topic and on the contents of its records."
        zh: 订单的格式。消费者认得主题，也认得里面的内容：把双方连在一起的，只有这个。
    - try:
        en: "The three applications are independent, but they share one dependency. With one action, make it unavailable for at least a second."
        zh: 轮到你了。这三个程序谁也不需要谁，却都需要同一样东西。只操作一次，让它消失一秒以上。
      goal: {metrics: {unavailable.orders/0: ">= 1s"}, acked: 40}
      acts: {allow: [crash, pause], at.most: 1}
      hints:
        - {en: "What do all three applications talk to?", zh: 看这三个程序都和谁打交道。}
        - {en: "They all use the topic, so they all need the leader of orders/0.", zh: 不是彼此，而是主题，也就是 orders/0 的 Leader。}
        - {en: "Find the broker marked Leader for orders/0, and crash it.", zh: 找到在 orders/0 旁写着 Leader 的 Broker，让它宕机。}
      solution:
        - when: {record.appended: {record: shop/10, node: broker-1}}
          do: {crash: broker-1}
      debrief:
        en: "All three depend on the partition's leader, which is why there are three replicas. The shop only had to wait for a new leader."
        zh: 是主题，也就是它的 Leader。现在一切都系于 Broker：所以要有三个。shop 只是等了一会儿。
  takeaway:
    en: "A producer knows the topic, not its consumers. A new consumer group can read from any retained offset without changes to other clients."
    zh: 发送方只认得主题，不认得消费者。新消费者想读什么、从哪里读，都由它自己定，别人都不用改。
  practice:
    settings: [group.id, auto.offset.reset, retention.ms]
    signs:
      en: "Two different applications share a group.id. Each gets only some of the records, and neither sees an error."
      zh: 两个干不同活的程序用了同一个 group.id：各自只拿到一部分消息，谁也看不到错误。
    says: [SerializationException]
  simplified:
    en: "A month lasts four seconds here. On a real cluster, retention determines how many old records remain. A consumer that starts from the earliest offset also causes disk reads, which can slow down other clients."
    zh: 这里的“一个月”只有四秒。真实集群里还剩多少，由保留时间决定；从头读起的消费者会让 Broker 去磁盘上读旧数据，其他消费者可能感觉得到。
  notes:
    en: "Common misconception: decoupled services cannot break each other. They still depend on the records' format, meaning and retention. On the board: draw the shop with an arrow to each consumer, then again with a topic in between. Count the arrows that change when you add a consumer. Ask: which team pays for the storage?"
    zh: 常见误解：解耦了就什么都不会坏。格式、保留时间和消息的含义仍是共同的。板书：先画 shop 到每个消费者的箭头，再画中间有主题的样子；数一数多一个消费者要改几条。可以追问：磁盘的钱谁来出？
