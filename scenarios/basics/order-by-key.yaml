scenario: order-by-key
title:
  en: Message ordering by key
  zh: 怎么保证消息有序：键相同，顺序就不乱
summary:
  en: >-
    How do messages stay in order? Where is a message stored? There are five customers, three partitions and one
    consumer. The link to one leader is slow, so the partitions are not read in step. A customer's records stay in order if
    they share a partition, but not if they are spread across partitions.
  zh: 怎么保证有序？消息存在哪里？五位顾客、三个分区、一个消费者。到某个 Leader 的链路很慢，各分区的读取进度因此不一致。同一位顾客的消息落在同一个分区，顺序不变；若轮流发往所有分区，顺序就乱了。
group: basics
teaches: [partition, key]
source: "Kafka documentation, design, 4.4 Load balancing"
cluster:
  brokers: 3
  topics:
    orders: {partitions: 3, replicas: [[1, 2], [2, 3], [3, 1]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0}
    send: {topic: orders, count: 30, every: 5ms, key: "customer-{n % 5}", value: "order {n}"}
  audit:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: 100us, effect: entry}
faults:
  - at: 0s
    do: {slow: {between: [broker-2, audit], latency: 40ms}}
expect: {acked: 30, processed: 30, lost-effect: 0, dup-effect: {entry: 0}, order-key: 0, order-log: 0}
variants:
  - name: keyed
    title: {en: Partitioning by key hash, zh: 由键的哈希选择分区}
    expect: {acked: 30, processed: 30, lost-effect: 0, dup-effect: {entry: 0}, order-key: 0, order-log: 0}
  - name: explicit
    title: {en: The shop specifies the partition, zh: 由 shop 自己指定分区}
    set:
      clients.shop.send:
        - {topic: orders, partition: 0, count: 10, every: 15ms, start: 0s, key: "customer-{n % 2}", value: "order {3*n - 2}"}
        - {topic: orders, partition: 1, count: 10, every: 15ms, start: 5ms, key: "customer-{2 + n % 2}", value: "order {3*n - 1}"}
        - {topic: orders, partition: 2, count: 10, every: 15ms, start: 10ms, key: customer-4, value: "order {3*n}"}
    expect: {acked: 30, processed: 30, lost-effect: 0, dup-effect: {entry: 0}, order-key: 0, order-log: 0}
  - name: round-robin
    title: {en: Round-robin partitioning, zh: 轮流发往每个分区}
    set: {'clients.shop.producer."partitioner.class"': org.apache.kafka.clients.producer.RoundRobinPartitioner}
    expect: {acked: 30, processed: 30, lost-effect: 0, dup-effect: {entry: 0}, order-key: ">= 1", order-log: 0}
  - name: disk-gone
    title: {en: A broker loses its disk, zh: 一个 Broker 的磁盘没了}
    faults: &disk_gone
      - at: 1s
        do: {crash: broker-3}
        for: 3s
      - at: 2s
        do: {wipe: broker-3}
    expect: {acked: 30, processed: 30, lost-acked: 0}
  - name: one-copy
    title: {en: "A broker loses its disk, with replication factor 1", zh: 磁盘没了，而且只有一份}
    set: {cluster.topics.orders: {partitions: 3, replicas: [[1], [2], [3]]}}
    faults: *disk_gone
    expect: {acked: 30, processed: 30, lost-acked: ">= 1"}
lesson:
  - id: where-does-it-live
    title: {en: "Topics, partitions and replicas", zh: 主题、分区与副本}
    question: {en: "Where is a message stored?", zh: 消息存在哪里？}
    variant: keyed
    minutes: 5
    needs: [life-of-a-record]
    terms: [topic, partition, log, broker, replica, replication-factor, leader, follower]
    show: {views: [stage], nodes: [shop, broker-1, broker-2, broker-3, audit]}
    steps:
      - say:
          en: "The shop sends order 7 to the [[topic]] orders. A topic is just a name. Its records are stored in partitions, here three [[log]]s."
          zh: 订单 7 生成了，要发往[[topic]] orders。但主题只是个名字，真正存在的是它的分区：三份[[log]]。
        show: {hide: [watermarks, acks, effects, requests]}
        until: {record.sent: {record: shop/7}}
        focus: [shop, shop/7]
        pace: express
      - ask:
          en: "Order 7's key maps to the partition orders/2. Which broker does the shop send it to? Click that broker."
          zh: 键决定了订单 7 属于 orders/2。shop 把它发给哪个 Broker？请指出来。
        kind: point
        answer: leader(orders/2)
        hints:
          - {en: "Each partition has one leader. Look for its label in the cluster view.", zh: 每个分区都有一个 Broker 当 Leader，舞台上有标记。}
        show: {hide: [watermarks, acks, buffers, effects, requests]}
        until: {message.delivered: {api: Produce, kind: request}, nth: 3}
        focus: [orders/2]
        reveal:
          en: "That broker is the [[leader]] of orders/2. It appends order 7, and gives it the next [[offset]]. The dashed line is only a slow link."
          zh: 这是 orders/2 的 [[leader]]。它会追加订单 7，并分配下一个[[offset]]。虚线只是一条较慢的链路。
      - ask:
          en: "There are three brokers and three partitions. How many disks will end up storing order 7?"
          zh: 三个 Broker，三个分区。订单 7 最终会在几块磁盘上？
        answers:
          - text: {en: One, zh: 一块}
            why: {en: "Then a single disk failure would lose it.", zh: 那样坏一块盘就丢了。}
          - text: {en: Two, zh: 两块}
            right: {record.appended: {record: shop/7}, nth: 2}
          - text: {en: "Three: every broker has everything", zh: 三块：每个 Broker 都有全部}
            right: {record.appended: {record: shop/7}, nth: 3}
            why: {en: "A partition is stored only on the brokers assigned to it.", zh: 分区只放在分给它的那些 Broker 上。}
        hints:
          - {en: "How many brokers have a log named orders/2?", zh: 舞台上有几个 Broker 带着 orders/2 的日志？}
        until: {record.appended: {record: shop/7, node: broker-1}}
        focus: [shop/7]
        reveal:
          en: "Two: {isr(orders/2)}. The [[replication-factor]] sets the number of replicas, here a leader and one [[follower]]."
          zh: 两块：{isr(orders/2)}。份数由[[replication-factor]]决定，这里是一个 Leader 加一个 [[follower]]。
      - ask:
          en: "The audit consumer wants order 7, and two brokers have it. Which one does it fetch from?"
          zh: 审计程序 audit 要读订单 7。两个 Broker 都有，它去问哪个？
        answers:
          - text: {en: "The follower: it is less busy", zh: Follower：它比较闲}
            why: {en: "It might not have the newest orders yet.", zh: 它可能还没有最新的订单。}
          - text: {en: "Both: it uses the first response", zh: 两个都问，谁快用谁}
            why: {en: "That would double the work for every fetch.", zh: 那样为一个答案要干两份活。}
          - text: {en: The leader, zh: Leader}
            right: {message.sent: {api: Fetch, kind: response, from: broker-3, to: audit}}
        hints:
          - {en: "Which replica determines when a record becomes readable?", zh: 哪些已经可以读，由谁决定？}
        show: {hide: [watermarks, acks, buffers, requests]}
        until: {message.sent: {api: Fetch, kind: response, from: broker-3, to: audit}}
        focus: [audit, shop/7]
        reveal:
          en: "The leader. By default, it handles all reads and writes. The follower replicates the log so it can take over if the leader fails."
          zh: Leader：默认读和写都经过它。Follower 只管复制，以备 Leader 出故障时接替。
      - ask:
          en: "The shop sends 30 orders in total. Which broker stores all of them?"
          zh: 最后一共有三十笔订单。哪个 Broker 的磁盘上有全部订单？
        answers:
          - text: {en: "broker-1: it is the first", zh: broker-1：它排第一}
            why: {en: "A broker ID is not a rank. All brokers are peers.", zh: 编号不是等级，所有 Broker 都一样。}
          - text: {en: "Every broker", zh: 每一个}
            why: {en: "Count the logs on one broker.", zh: 数数一个 Broker 上有几份日志。}
          - text: {en: "None: each is missing one partition", zh: 都没有：每个都缺一个分区}
            right: true
        hints:
          - {en: "Look for the partition that broker-1 does not have.", zh: 找找 broker-1 上没有哪个分区。}
        show: {hide: [watermarks, acks, buffers, effects, requests]}
        until: {record.processed: {node: audit}, nth: 30}
        focus: [broker-1, broker-2, broker-3]
        pace: express
        reveal:
          en: "None. Each broker leads one partition and follows another. Partitioning spreads the load, and replication provides fault tolerance."
          zh: 都没有。每个 Broker 是一个分区的 Leader、另一个的 Follower：分区分摊负载，副本提供容错。
      - compare: [disk-gone, one-copy]
        pace: express
        look: [acked, lost-acked]
        ask:
          en: "Suppose each partition has only one replica, and broker-3 later loses its disk. Which orders are lost?"
          zh: 假如每个分区只有一份。后来 broker-3 的磁盘没了。少了什么？
        answers:
          - text: {en: The orders in one partition, zh: 一个分区里的订单}
            right: {lost-acked: ">= 1"}
          - text: {en: "None: audit has already read them", zh: 什么也没少：audit 都读过了}
            right: {lost-acked: 0}
            why: {en: "A later consumer would find them missing.", zh: 下一个消费者什么也找不到。}
          - text: {en: All 30, zh: 三十笔全没了}
            right: {lost-acked: 30}
            why: {en: "The other two partitions are on other disks.", zh: 另外两个分区在别的磁盘上。}
        hints:
          - {en: "Which partition has its only replica on broker-3?", zh: 哪个分区唯一的一份在 broker-3 上？}
        reveal:
          en: "Everything in orders/2, because its only replica is gone. On the left, the follower took over and nothing was lost."
          zh: orders/2 里的全部：唯一的一份没了。左边则由它的 Follower 接手，一笔不少。
      - try:
          en: "Each partition has two replicas again. Make another broker the leader of orders/2 without losing any orders."
          zh: 轮到你了（每个分区两份）：让 orders/2 换一个 Leader，而且一笔都不丢。
        goal: {elections: ">= 1", lost-acked: 0, acked: 30}
        acts: {allow: [crash, pause], at.most: 1}
        hints:
          - {en: "Which broker is the leader of orders/2, and which is the follower?", zh: 看 orders/2：哪个 Broker 是 Leader，哪个在跟随？}
          - {en: "A follower takes over when the leader fails. Both have the same orders.", zh: Leader 不在了，Follower 才会顶上。两边存着同样的订单。}
          - {en: "After all orders are acknowledged, crash broker-3.", zh: 等 shop 的订单都已确认，让 broker-3 宕机。}
        solution:
          - when: {batch.acknowledged: {record: shop/30}}
            do: {crash: broker-3}
        debrief:
          en: "The follower has the same log, so it can become the leader. Producers and consumers then switch to it."
          zh: 它的 Follower 有同样的日志，所以能接任。shop 和 audit 改问新的就行。
    takeaway:
      en: "A topic is split into partitions. Each partition is a log, replicated on a leader and its followers. A record belongs to one partition."
      zh: 主题分成若干分区。每个分区是一份日志，复制在 Leader 和 Follower 上；一条消息只属于一个分区。
    practice:
      settings: [num.partitions, default.replication.factor, min.insync.replicas]
      signs:
        en: "kafka-topics --describe shows each partition's leader, replicas and ISR. UnderReplicatedPartitions counts partitions with a replica that is out of sync."
        zh: kafka-topics --describe 列出每个分区的 Leader、副本和同步副本；UnderReplicatedPartitions 统计缺副本的分区。
      says: [NOT_LEADER_OR_FOLLOWER, LEADER_NOT_AVAILABLE]
    simplified:
      en: "The replication factor is 2 here; 3 is typical. Consumers can also be configured to fetch from a nearby follower (client.rack)."
      zh: 两份偏少，通常用三份。也可以让消费者就近读 Follower（client.rack），这里没有这样设置。
    notes:
      en: "Common misconceptions: a topic is stored on one broker; a broker is a cache in front of other storage; followers share the read load. On the board: a table with a column per broker and a row per partition, marked L and F. Ask: which replicas can fail at the same time without data loss?"
      zh: 常见误解：一个主题放在一个 Broker 上；Broker 是某个东西前面的缓存；Follower 分担读取。板书：画一张表，横向是 Broker，纵向是分区，填上 L 和 F。可以追问：哪些格子同时烧掉也不会丢？
  - id: order-by-key
    title: {en: "Message ordering and partition keys", zh: 怎么保证消息有序}
    variant: round-robin
    minutes: 6
    needs: [life-of-a-record]
    terms: [topic, key, partition, partitioner, offset, timestamp, record-batch]
    show: {views: [stage, logs], nodes: [shop, broker-1, broker-2, broker-3, audit], metrics: [order-key], layers: [keys], hide: [replicas, watermarks, acks]}
    steps:
      - say:
          en: "Five customers place 30 orders. Orders 1, 6, 11 and so on are customer 1's. The shop sends orders round-robin to three partitions."
          zh: 五位顾客，三十笔订单；1、6、11……是顾客 1 的。商店（shop）把订单轮流发往三个分区。
        show: {keep: [shop/1, shop/6, shop/11]}
        until: {record.sent: {record: shop/12}}
        focus: [shop]
        pace: express
      - say:
          en: "Customer 1's orders 1, 6 and 11 are in three different partitions, at [[offset]]s {offset(shop/1)}, {offset(shop/6)} and {offset(shop/11)}. Each partition has its own offsets."
          zh: 订单 1、6、11 都是顾客 1 的，落在三个分区里，偏移量是 {offset(shop/1)}、{offset(shop/6)}、{offset(shop/11)}：每个分区各数各的。
        until: {record.appended: {record: shop/12, node: broker-3}}
        focus: [shop/1, shop/6, shop/11]
        pace: express
      - ask:
          en: "The audit consumer reads all three [[partition]]s in one thread. Will it process customer 1's orders (1, 6, 11, 16, …) in order?"
          zh: 审计程序（audit）用一个线程读取全部三个[[partition]]。顾客 1 的订单（1、6、11、16……）会按顺序生效吗？
        answers:
          - text: {en: "No: partitions can arrive in any order", zh: 不会：各分区谁先到不一定}
            right: {order-key: ">= 1"}
          - text: {en: "Yes: one thread reads them one at a time", zh: 会：一个线程，一条接一条}
            right: {order-key: 0}
            why: {en: "It reads them one at a time, but in what order do they arrive?", zh: 是一条接一条，但它们按什么顺序到达呢？}
          - text: {en: "Yes: the consumer sorts them by timestamp", zh: 会：audit 按时间戳排序}
            why: {en: "A consumer doesn't sort. It processes records as they arrive.", zh: 没有人排序：消费者来什么取什么。}
        hints:
          - {en: "Which partition is read first, and what determines that?", zh: 先读到哪个分区？由谁决定？}
        show: {keep: [shop/1, shop/6, shop/11]}
        until: {record.processed: {record: shop/1}}
        focus: [audit]
        pace: express
        reveal:
          en: "No. Each fetch takes its own time, and the link to broker-2 is slow. So the consumer can process order 11 before order 1."
          zh: 不会：各分区的拉取快慢不一，到 broker-2 的链路又很慢，订单 11 可能先于订单 1。
      - ask:
          en: "To keep a customer's orders in sequence, how many partitions can they be spread across?"
          zh: 要让同一位顾客的订单不乱，它们最多可以放在几个分区里？
        answers:
          - text: {en: "Any number, if one thread reads them", zh: 全部，只要由一个线程读}
            why: {en: "You just saw one thread process them out of order.", zh: 结果你刚刚看到了。}
          - text: {en: "Two, if the consumer is fast", zh: 两个，只要读得够快}
            why: {en: "Speed doesn't guarantee order. Either partition can arrive first.", zh: 快不等于有序：另一个也许更快。}
          - text: {en: One, zh: 一个}
            right: true
        hints:
          - {en: "Where does Kafka guarantee order?", zh: Kafka 究竟在哪里保证顺序？}
        show: {keep: [shop/1, shop/6, shop/11]}
        reveal:
          en: "Just one. Kafka guarantees order only within a [[partition]]."
          zh: 一个。顺序只存在于一个[[partition]]之内。
      - ask:
          en: "The shop has five customers and three partitions. Which of these would keep each customer's orders in sequence?"
          zh: 五位顾客、三个分区。下面哪些办法能让每位顾客的订单都不乱？
        kind: several
        answers:
          - text: {en: "Choose the partition by hashing the customer ID", zh: 按顾客选分区：对键取哈希}
            right: true
          - text: {en: Choose the partition by time of day, zh: 按下单时间选分区}
            why: {en: "A customer's orders would still be spread across partitions.", zh: 同一位顾客的订单又会散开。}
          - text: {en: Use one partition for all customers, zh: 所有人共用一个分区}
            right: true
          - text: {en: Use a faster network to all three brokers, zh: 到三个 Broker 都用更快的网络}
            why: {en: "Records would arrive sooner, but still in no guaranteed order.", zh: 快了，但先后仍不确定。}
        hints:
          - {en: "More than one answer is correct.", zh: 正确的不止一个。}
        show: {keep: [shop/1, shop/6, shop/11]}
        reveal:
          en: "Partition by customer, or use a single partition. With a single partition, one broker and one thread do all the work."
          zh: 按顾客，或者只用一个。后者也行，但所有活都压在一个 Broker 和一个线程上。
      - compare: keyed
        pace: express
        look: [order-key]
        ask:
          en: "Now the producer hashes each record's [[key]], such as customer-2, to choose the partition. What will the audit consumer see?"
          zh: 现在由[[key]]决定：对 customer-2 取哈希得到分区。还是那个 audit，它会看到什么？
        answers:
          - text: {en: "Each customer's orders in sequence, but not all 30", zh: 每位顾客都不乱，但整体是乱的}
            right: {order-key: 0, order-global: ">= 1"}
          - text: {en: "All 30 orders in sequence", zh: 每位顾客都不乱，三十笔订单整体也不乱}
            right: {order-key: 0, order-global: 0}
            why: {en: "There is no ordering guarantee across customers.", zh: 不同顾客之间没有任何承诺。}
          - text: {en: Some customers' orders out of sequence, zh: 有的顾客还是乱的}
            right: {order-key: ">= 1"}
            why: {en: "Records with the same key go to the same partition if all producers use the same hash.", zh: 键相同就进同一分区，前提是各个发送方的哈希算法一致。}
        hints:
          - {en: "Customers 2 and 3 may be in different partitions.", zh: 顾客 2 和顾客 3 可能在不同分区。}
        show: {layers: [keys], hide: [replicas, watermarks, acks, score], keep: [shop/1, shop/6, shop/11, shop/16, shop/21, shop/26]}
        until: {record.processed: {record: shop/1}}
        reveal:
          en: "On the left, customer 1's order 26 came before order 1. On the right, each customer's orders are in sequence, but 30 came before 1."
          zh: 左边 26 先于 1，而它们都是顾客 1 的。右边每位顾客都有序，只是 30 先于 1。
      - try:
          en: "The shop partitions by key. Make orders/1 unavailable for five seconds, while orders/0 stays writable and per-key order is preserved."
          zh: 轮到你了（按键分区）：让 orders/1 五秒无法写入，orders/0 一直可写，顺序也不能乱。
        in: keyed
        goal: {metrics: {unavailable.orders/1: ">= 5s", unavailable.orders/0: "<= 0s"}, order-key: 0}
        acts: {allow: [crash, pause, lose], at.most: 1}
        hints:
          - {en: "Which broker is labeled Leader for orders/1?", zh: 看三个 Broker：哪个在 orders/1 旁写着 Leader？}
          - {en: "If that broker fails, orders/1 is unavailable until the follower takes over. orders/0 has a different leader.", zh: 没有它，orders/1 就没有 Leader，直到 Follower 接手。orders/0 另有 Leader。}
          - {en: "Play until the shop sends its first orders. Then crash broker-2.", zh: 播放到第一批订单发出，再让 broker-2 宕机。}
        solution:
          - when: {record.sent: {record: shop/1}}
            do: {crash: broker-2}
        debrief:
          en: "Only customers whose keys map to orders/1 have to wait. One partition can be unavailable while the others keep working."
          zh: 键落在这个分区的顾客要等，其他人照常。故障也是以分区为单位的。
      - try:
          en: "The shop still partitions by key. Try to reorder two orders from the same customer."
          zh: 仍然按键分区：让同一位顾客的两笔订单颠倒。
        in: keyed
        goal: {order-key: ">= 1"}
        acts: {allow: [lose, crash], at.most: 1}
        hints:
          - {en: "Look at the logs. How many partitions hold one customer's orders?", zh: 看日志：同一位顾客的订单在几个分区里？}
          - {en: "Just one, so they could be reordered only in flight. Drop a request and see which batch the leader accepts first.", zh: 只在一个，所以只有在路上才可能颠倒。丢一个请求，看 Leader 先收下什么。}
        impossible:
          en: "It can't be done. One thread reads the partition, and the producer is idempotent, so the leader accepts its batches only in sequence."
          zh: 做不到：同一个分区、一个线程，而且生产者是幂等的，Leader 只按发送的先后收下它的批次。
    takeaway:
      en: "Kafka guarantees order only within a partition. Give records that must stay in order the same key."
      zh: 顺序只存在于分区之内。必须有序的消息，用键把它们放进同一个分区。
    practice:
      settings: [partitioner.class, partitioner.ignore.keys, enable.idempotence, num.partitions]
      signs:
        en: "If one partition has far more records or lag than the others, look for a hot key. If events for one ID arrive out of order, look for a missing or changing key."
        zh: 某个分区的消息量或积压远超其他分区：有热点键。同一个 ID 的事件乱序到达：没设键，或键变了。
      says: [INVALID_PARTITIONS, UNKNOWN_TOPIC_OR_PARTITION]
    simplified:
      en: "The first records all wait for a producer ID, so they arrive in large batches. The seed determines which partition is read first. There is only one kind of producer here. The Java client hashes keys with murmur2, and librdkafka uses CRC32 by default, so mixing them can put one customer in two partitions."
      zh: 最初的消息一起等待生产者 ID，所以成批到达。先读到哪个分区由随机种子决定。这里只有一种客户端在发送：Java 用 murmur2 算键的哈希，librdkafka 默认用 CRC32，两种混用，同一位顾客就可能落在两个分区。
    notes:
      en: "Common misconceptions: a topic is a single queue; one consumer thread restores the order; the key is a unique record ID. On the board: deal 30 cards into three columns, then read them column by column. Ask: what happens to customer 2 if you add a fourth partition at noon?"
      zh: 常见误解：主题就是一个队列；只要一个消费线程就有序；键是消息的唯一 ID。板书：三列，三十张卡片轮流发，再一列一列地读。可以追问：中午加了第四个分区，顾客 2 会怎样？
