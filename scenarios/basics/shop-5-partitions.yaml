scenario: shop-5-partitions
title: {en: "Two partitions and two consumers", zh: 两个分区，两个消费者}
summary:
  en: >-
    How do two consumers share the work, and what happens to the order? The shop spreads five orders over two
    partitions. Order 1 is slow, so later orders overtake it. With the customer as the key, each customer's orders stay in order.
  zh: 两个消费者怎样分担工作，顺序又会怎样？商店把五笔订单分到两个分区。订单 1 处理得慢，后面的订单就抢在了它前面。用顾客作消息键，同一位顾客的订单就能保持顺序。
group: basics
teaches: [partition, consumer-group, key]
source: "Kafka documentation, introduction: main concepts"
cluster:
  brokers: 1
  config: {group.initial.rebalance.delay.ms: 500ms}
  topics:
    orders: {partitions: 2}
clients:
  shop:
    producer: {linger.ms: 0}
    send:
      - {topic: orders, partition: 0, count: 1, start: 3s, key: Ann}
      - {topic: orders, partition: 1, count: 1, start: 3.2s, key: Ann}
      - {topic: orders, partition: 0, count: 1, start: 3.4s, key: Ben}
      - {topic: orders, partition: 1, count: 1, start: 3.6s, key: Ben}
      - {topic: orders, partition: 0, count: 1, start: 3.8s, key: Ben}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: [{record: shop/1, is: 2s}, {is: 100ms}], effect: charge, commit: after}
expect: {acked: 5, processed: 5, order-key: ">= 1", order-log: 0}
variants:
  - name: three
    title: {en: "Three consumers", zh: 三个消费者}
    set: {clients.billing.instances: 3}
  - name: keyed
    title: {en: "The key chooses the partition", zh: 由消息键决定分区}
    set:
      clients.shop.send: &keyed
        - {topic: orders, count: 2, start: 3s, every: 200ms, key: Ann}
        - {topic: orders, count: 3, start: 3.4s, every: 200ms, key: Ben}
    expect: {acked: 5, processed: 5, order-key: 0}
  - name: calm
    title: {en: "By key, and no order is slow", zh: 按消息键分区，每笔订单用时相同}
    set: {clients.shop.send: *keyed, clients.billing.process.takes: 100ms}
    expect: {acked: 5, processed: 5, order-key: 0, order-global: 0}
  - name: takeover
    title: {en: "billing-1 crashes", zh: billing-1 宕机}
    set: {clients.shop.send: *keyed, clients.billing.process.takes: 100ms}
    faults:
      - {at: 2.9s, do: {crash: billing-1}, for: 60s}
    expect: {acked: 5, processed: 5, order-key: 0, dup-effect: 0}
  - name: shipping
    title: {en: "With a second group", zh: 再加一个消费者组}
    set:
      clients.shop.send: *keyed
      clients.billing.process.takes: 100ms
      clients.shipping:
        consumer: {group.id: shipping, auto.offset.reset: earliest}
        subscribe: orders
        process: {takes: 100ms, effect: ship, commit: after}
    expect: {acked: 5, processed: 10, lost-effect: 0, dup-effect: 0}
lesson:
  id: share-the-work
  title: {en: "5. Partitions and order", zh: 五、分区与顺序}
  question: {en: "How do two consumers share the work, and what happens to the order?", zh: 两个消费者怎样分担工作，顺序又会怎样？}
  minutes: 7
  needs: [send-and-retry]
  terms: [partition, consumer-group, key, rebalance]
  show: {views: [stage], nodes: [billing-1, billing-2], layers: [keys, effects], hide: [leaders, requests, watermarks, buffers, acks]}
  steps:
    - say:
        en: "One billing is too slow, so we split the topic into two [[partition|partitions]]. Each is a log of its own, with its own offsets."
        zh: 一个 billing 忙不过来，于是把主题分成两个[[partition]]。每个分区是一份独立的日志。
      until: {member.joined: {}}
      focus: [orders/0, orders/1]
      pace: express
    - say:
        en: "Two copies of billing form a [[consumer-group]]. Kafka gives each partition to one member of the group."
        zh: 两个 billing 组成一个[[consumer-group]]。Kafka 把每个分区分配给组内的一个成员。
      until: {partition.acquired: {group: billing}, nth: 2}
      focus: [billing-1, billing-2]
      pace: express
    - say:
        en: "The shop names an explicit partition for each order, and takes turns. The name on a card is the record's [[key]]: here, the customer."
        zh: 商店轮流为每笔订单指定分区。卡片上的名字是[[key]]，这里用的是顾客的名字。
      until: {record.appended: {record: shop/2}}
      pace: express
    - ask:
        en: "Ann has sent orders 1 and 2, and the first takes long to charge. Which of them is charged first?"
        zh: Ann 先后下了订单 1 和 2，第一笔处理得很慢。哪一笔先扣款？
      answers:
        - text: {en: "The first, because it was sent first", zh: 第一笔，因为它先发出}
          right: {order-key: 0}
          why: {en: "billing-2 knows nothing about the other partition.", zh: billing-2 对另一个分区一无所知。}
        - text: {en: "The second", zh: 第二笔}
          right: {order-key: ">= 1"}
      until: {record.processed: {record: shop/5}}
      pace: express
      reveal:
        en: "The second. Kafka keeps the order only within a partition. If order 2 cancels order 1, that is a bug."
        zh: 第二笔。Kafka 只保证分区内有序。如果订单 2 是用来撤销订单 1 的，这就出错了。
    - compare: keyed
      pace: express
      look: [order-key]
      recap: true
      ask:
        en: "Now the shop names no partition, so a hash of the key chooses it. Ann's first order is still slow. Which orders stay in order?"
        zh: 现在商店不指定分区，由键的哈希值决定。Ann 的第一笔订单仍然很慢。哪些订单能保持顺序？
      answers:
        - text: {en: "All five", zh: 全部五笔（全局有序）}
          right: {order-global: 0}
          why: {en: "Ben's orders are in the other partition, and do not wait for Ann's.", zh: Ben 的订单在另一个分区，不会等 Ann 的。}
        - text: {en: "Those of each customer", zh: 同一位顾客的订单（按键有序）}
          right: {order-key: 0, order-global: ">= 1"}
        - text: {en: "None", zh: 都不能}
          right: {order-key: ">= 1"}
          why: {en: "Equal keys go to the same partition.", zh: 键相同的消息进入同一个分区。}
      reveal:
        en: "Ben overtakes Ann, but each customer's orders stay in order. A global order needs one producer, one partition and one consumer."
        zh: Ben 抢在了 Ann 前面，但同一位顾客的订单依然有序。全局有序只能用单生产者、单分区、单消费者。
    - compare: three
      from: {member.joined: {}}
      pace: express
      look: [processed]
      ask:
        en: "We start a third billing in the same group. There are still two partitions. What does it do?"
        zh: 在同一个组里再启动第三个 billing，分区仍是两个。它会做什么？
      answers:
        - text: {en: "It takes a third of the orders", zh: 分担三分之一的订单}
          why: {en: "Two members never share a partition, or its order would be lost.", zh: 两个成员不会共读一个分区，否则顺序就乱了。}
        - text: {en: "It charges every order again", zh: 把每笔订单再扣一次}
          right: {dup-effect: {charge: ">= 1"}}
          why: {en: "Only a consumer in another group would read everything again.", zh: 只有别的组里的消费者才会从头再读一遍。}
        - text: {en: "Nothing", zh: 什么也不做}
          right: {dup-effect: {charge: 0}}
      reveal:
        en: "It is idle. The number of partitions limits how many members of a group can work."
        zh: 它是空闲的。分区数决定了一个组里最多有几个成员能干活。
    - try:
        en: "No order is slow now, and all five are charged in order. Break that global order with one action."
        zh: 现在每笔订单用时相同，五笔按顺序扣款。只操作一次，打破这个全局顺序。
      in: calm
      goal: {order-global: ">= 1"}
      acts: {allow: [pause], on: [billing-1, billing-2], at.most: 1}
      hints:
        - {en: "The two consumers do not wait for each other.", zh: 两个消费者不会互相等待。}
        - {en: "Pause the consumer that gets Ann's orders, before it charges them.", zh: 在负责 Ann 的消费者扣款之前，让它暂停。}
      solution:
        - {when: {record.appended: {record: shop/1}}, do: {pause: "owner(orders/0, billing)"}, for: 2s}
      debrief:
        en: "Across partitions, the order was only luck. Each customer's own orders are still in order."
        zh: 跨分区的顺序只是碰巧。同一位顾客的订单依然有序。
    - compare: [calm, takeover]
      until: {record.processed: {}, nth: 5}
      pace: express
      show: {hide: [leaders, requests, watermarks, buffers, acks]}
      look: [processed]
      reveal:
        en: "billing-1 crashes. After 45 s without its heartbeat, the group gives its partition to billing-2. This is a [[rebalance]]."
        zh: billing-1 宕机。45 秒收不到心跳，消费者组就把它的分区交给 billing-2。这叫[[rebalance]]。
    - compare: [calm, shipping]
      pace: express
      look: [processed]
      reveal:
        en: "Shipping is a second group, with its own offsets. It reads all five orders too, and neither the shop nor billing notices."
        zh: shipping 是另一个消费者组，有自己的偏移量。它也读到全部五笔订单，商店和 billing 都不受影响。
  takeaway:
    en: "Partitions let a group work in parallel. Order holds only within a partition, so give records that belong together the same key."
    zh: 分区让消费者组并行工作。顺序只在分区内成立，所以相关的消息要用同一个键。
  practice:
    settings: [num.partitions, group.id, partitioner.class]
  simplified:
    en: "The two names happen to hash to different partitions. Adding partitions later changes where a key goes."
    zh: 这两个名字恰好落在不同的分区。以后增加分区，会改变键对应的分区。
  notes:
    en: "An explicit partition keeps the order too, if the shop always names the same one for a customer. Ask: which key would you choose for transfers between two accounts?"
    zh: 只要同一位顾客总是指定同一个分区，手动指定分区也能保序。可以追问：两个账户之间的转账，该用什么作键？
