scenario: perf-partitions-scale
title: {en: "Four workers and a number of partitions", zh: 四个消费者和若干分区}
summary:
  en: >-
    Why are three of four workers idle? A partition is read by one member of a group. Four partitions put all four
    to work; sixty-four do no more for them, and leave hardly anything to share a batch.
  zh: 四个消费者，为什么三个闲着？一个分区在组内只由一个成员读取。四个分区能让四个成员都忙起来；六十四个分区并不会更快，批次却碎了。
group: performance
teaches: [partition, consumer-group, record-batch]
source:
  - "Kafka documentation, design, 4.2 Persistence and 4.5 The Consumer"
  - "KafkaConsumer: Consumer Groups and Topic Subscriptions"
cluster:
  brokers: 3
  topics:
    orders: {partitions: 1, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {start: 8s, topic: orders, count: 4000, rate: 4000/s, key: "customer-{n % 1000}", value: "order {n}"}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process: {takes: 1ms, effect: charge, commit: after}
expect:
  lost-acked: 0
  processed: 4000
  order-key: 0
  compare: [{metric: consume.throughput, variant: four, at.most: 0.4x}]
variants:
  - name: one
    title: {en: "One partition", zh: 一个分区}
    expect: {lost-acked: 0, processed: 4000, order-key: 0}
  - name: two
    title: {en: "Two partitions", zh: 两个分区}
    set: {cluster.topics.orders.partitions: 2}
    expect: {lost-acked: 0, processed: 4000, order-key: 0}
  - name: four
    title: {en: "Four partitions", zh: 四个分区}
    set: {cluster.topics.orders.partitions: 4}
    expect: {lost-acked: 0, processed: 4000, order-key: 0}
  - name: sixty-four
    title: {en: "Sixty-four partitions", zh: 六十四个分区}
    set: {cluster.topics.orders.partitions: 64}
    expect: {lost-acked: 0, processed: 4000, order-key: 0}
lesson:
  id: more-partitions
  title: {en: More of them, zh: 多加分区}
  question: {en: "Why are three of four workers idle?", zh: 四个人，为什么三个闲着？}
  minutes: 5
  needs: [who-reads-what, one-by-one-or-by-the-box]
  terms: [partition, consumer-group, record-batch, lag]
  show: {views: [stage], nodes: [shop, broker-1, billing-1, billing-4], metrics: [consume.throughput]}
  steps:
    - say:
        en: "Four members of billing charge customers, a millisecond each. All orders lie in one [[partition]], and order 1 is charged."
        zh: billing 有四个成员，扣一次款要一毫秒。所有订单都在一个[[partition]]里，订单 1 已扣款。
      until: {record.processed: {record: shop/1}}
      focus: ["leader(orders/0)"]
      pace: express
    - ask:
        en: "4000 orders come within the next second. How many are charged when the last one has come? Roughly is enough."
        zh: 接下来一秒内来 4000 笔订单。最后一笔到的时候，大约扣了多少笔款？
      kind: number
      answer: count(processed)
      within: 300
      hints:
        - {en: "Who of the four can help, and how many orders does one charge in a second?", zh: 四个里谁帮得上忙？一个成员一秒能处理几笔？}
      until: {record.appended: {record: shop/4000}}
      focus: ["leader(orders/0)"]
      pace: express
      reveal:
        en: "One member owns the partition, and charges one in a millisecond. The other three must not touch it: the rest has to wait."
        zh: 分区只归一个成员，它一毫秒扣一笔。另外三个不能碰，其余的订单只好等。
    - compare: four
      pace: express
      look: [consume.throughput, batch.records.p50, requests.produce]
      until: {record.appended: {record: shop/4000}}
      focus: [billing-1, billing-4]
      ask:
        en: "Now the topic has four partitions. What becomes faster?"
        zh: 现在主题有四个分区。什么变快了？
      answers:
        - text: {en: "Nothing: the orders are the same", zh: 什么也没变快：订单还是那些}
          right: {metrics: {consume.throughput: "< 1500"}}
          why: {en: "They are, but now four can work on them.", zh: 订单没变，但现在四个人能同时做。}
        - text: {en: "Billing: all four members have work", zh: 处理变快：四个成员都有活干}
          right: {metrics: {consume.throughput: ">= 2500"}}
        - text: {en: "Sending: a batch holds more orders", zh: 发送变快：每批装得更多}
          right: {metrics: {batch.records.p50: ">= 50"}}
          why: {en: "A batch is for one partition: the orders are spread over four.", zh: 一个批次只属于一个分区，订单被分到了四处。}
      hints:
        - {en: "Every partition has an owner of its own.", zh: 每个分区都有自己的负责成员。}
      reveal:
        en: "Billing. Each member owns a partition. The price is at the sender: its batches hold fewer orders, so it needs more requests."
        zh: 处理变快：每个成员负责一个分区。代价在发送方：每批装的订单少了，请求就多了。
    - compare: [four, sixty-four]
      pace: express
      chart: {figure: consume.throughput, of: [one, two, four, sixty-four]}
      ask:
        en: "Next: sixty-four partitions instead of four. How much faster will billing be?"
        zh: 接下来，分区从四个变成六十四个。billing 又会快多少？
      answers:
        - text: {en: "Many times as fast again", zh: 再快好多倍}
          right: {metrics: {consume.throughput: ">= 10000"}}
          why: {en: "Who would do the work?", zh: 活由谁来干？}
        - text: {en: "No faster", zh: 没有变快}
          right: {metrics: {consume.throughput: "< 10000"}}
        - text: {en: "It is much slower", zh: 慢了很多}
          right: {metrics: {consume.throughput: "< 1500"}}
          why: {en: "Each member owns sixteen of them, and has as much to do as before.", zh: 每个成员负责十六个分区，总的活和刚才一样多。}
      hints:
        - {en: "How many members are there?", zh: 一共有几个成员？}
      reveal:
        en: "No faster: four members were busy already."
        zh: 没有变快：四个成员早就忙满了。
    - say:
        en: "And it has a price. A batch is for one partition: with sixty-four, nearly every order travels in a batch of its own."
        zh: 而且有代价。一个批次只属于一个分区：六十四个分区时，差不多每笔订单都单独成批。
      chart: {figure: batch.records.p50, of: [one, two, four, sixty-four]}
    - try:
        en: "Your turn: charge at least 3000 orders a second, and keep 4 orders or more in a usual batch."
        zh: 轮到你了：每秒至少处理 3000 笔订单，而且通常每批不少于 4 笔。
      goal: {metrics: {consume.throughput: ">= 3000", batch.records.p50: ">= 4"}}
      acts:
        set: {cluster.topics.orders.partitions: [1, 2, 4, 64]}
        at.most: 1
      hints:
        - {en: "What is the smallest number that keeps everybody busy?", zh: 让所有人都忙起来，最少要几个分区？}
      solution.set: {cluster.topics.orders.partitions: 4}
      debrief:
        en: "As many partitions as there will be members, and not many more. Later they can grow, but never shrink."
        zh: 将来会有几个成员，就设几个分区，不必多很多。分区以后能增加，不能减少。
  takeaway:
    en: "Partitions let more members work at a time, up to one each. Beyond that they only cost: smaller batches, more requests, less order."
    zh: 分区让更多成员同时工作，最多一人一个。再多只剩代价：批次更小、请求更多、有序的范围更窄。
  practice:
    settings: [num.partitions, partition.assignment.strategy, batch.size, linger.ms]
    signs:
      en: "kafka-consumer-groups shows members without partitions; lag grows although most machines of the group are idle."
      zh: kafka-consumer-groups 显示有成员没分到分区；积压在涨，组里的机器却大多空闲。
    says: [INVALID_PARTITIONS]
  simplified:
    en: "Four members and three brokers. A real cluster has thousands of partitions; each also costs files, memory and a leader to elect when a broker dies."
    zh: 这里只有四个成员、三个 Broker。真实集群有成千上万个分区，每个还要占文件和内存，Broker 宕机时还得选一次 Leader。
  notes:
    en: "Usual wrong idea: “more machines, more speed”. On the board: four cashiers and one queue. Ask: what happens to customer 2's orders when 4 partitions become 5? (See the-topic-grew.)"
    zh: 常见误解：“加机器就会变快。”板书：四个收银员，只开了一条通道。可以追问：4 个分区变成 5 个，顾客 2 的订单会去哪里？（见“分区变多了”一课。）
