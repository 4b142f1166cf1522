scenario: order-add-partitions
title:
  en: "Adding partitions moves a key"
  zh: 分区变多了，键也搬了家
summary:
  en: >-
    Is ordering preserved when partitions are added? All of customer 2's orders are in partition 0, and one of them is
    slow to process. Then the topic gets a third partition. A key's partition is its hash modulo the partition count,
    so the customer's next orders go to the new partition. Its consumer is idle and processes them before the earlier
    orders.
  zh: 增加分区之后，还能保证顺序吗？顾客 2 的订单都在分区 0，其中一笔处理得很慢。这时主题增加到三个分区。键的位置由“哈希对分区数取余”决定：这位顾客之后的订单去了新分区，那边的消费者正闲着，于是后来的订单反而先做完。
group: ordering
teaches: [partition, key, partitioner]
source: ["Kafka documentation, basic operations, modifying topics", KAFKA-20030]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 2, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, metadata.max.age.ms: 1s}
    send:
      - {topic: orders, count: 3, every: 10ms, start: 10s, key: customer-2, value: "order {n}"}
      - {topic: orders, count: 3, every: 10ms, start: 15s, key: customer-2, value: "order {n + 3}"}
  billing:
    instances: 3
    consumer: {group.id: billing, group.protocol: consumer, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: [{record: shop/2, is: 20s}, {is: 1ms}], effect: charge, commit: after}
faults:
  - {at: 11s, do: {add-partitions: {topic: orders, to: 3}}}
expect: {acked: 6, lost-effect: 0, dup-effect: 0, order-log: 0, order-key: 2}
variants:
  - name: drained
    title: {en: "Drain the topic, then add the partition", zh: 先全部处理完，再增加分区}
    set: {'clients.shop.send.1.start': 40s}
    faults:
      - {at: 35s, do: {add-partitions: {topic: orders, to: 3}}}
    expect: {acked: 6, lost-effect: 0, order-key: 0}
  - name: fixed-buckets
    title: {en: "The shop chooses the partition explicitly", zh: 由 shop 自己决定分区}
    set: {'clients.shop.send.1.partition': 0}
    expect: {acked: 6, lost-effect: 0, order-key: 0}
lesson:
  id: the-topic-grew
  title: {en: "Adding partitions and key ordering", zh: "增加分区与按键有序"}
  minutes: 3
  needs: [order-by-key]
  terms: [partition, key, partitioner]
  show: {views: [stage, logs], nodes: [shop, billing-1, billing-2, billing-3], metrics: [order-key], layers: [keys], hide: [replicas, acks]}
  steps:
    - say:
        en: "Customer 2's first three orders are in one of two [[partition|partitions]], and order 2 is slow to process. Now a third partition is added."
        zh: 顾客 2 的前三笔订单都在同一个[[partition]]里，订单 2 处理得很慢。这时增加了第三个分区。
      until: {leader.started: {partition: orders/2}}
      focus: [orders/0, orders/2]
      pace: express
    - ask:
        en: "The shop sends three more orders for customer 2. Where do they go?"
        zh: shop 又发出顾客 2 的三笔订单。它们会去哪里？
      answers:
        - text: {en: "To the same partition: the key is the same", zh: 和前三笔在一起：同键同分区}
          right: {record.appended: {record: shop/4, partition: orders/0}}
          why: {en: "That holds only while the partition count stays the same.", zh: 只有分区数不变时才成立。}
        - text: {en: "To the new partition", zh: 去新分区}
          right: {record.appended: {record: shop/4, partition: orders/2}}
      hints:
        - {en: "How does a producer map a key to a partition?", zh: 生产者怎样由键算出分区？}
      until: {record.processed: {record: shop/6}}
      focus: [shop, orders/2]
      pace: express
      reveal:
        en: "To the new partition: the key's hash is now taken modulo 3, not 2. That partition's consumer was idle and has already processed them."
        zh: 去了新分区：哈希现在对 3 取余，不再是 2。它的消费者正闲着，已经做完了。
    - say:
        en: "Orders 2 and 3 finish only now. {count(order-key)} of this customer's orders were processed after newer ones."
        zh: 订单 2 和 3 这时才做完。这位顾客有 {count(order-key)} 笔订单排到了更新的订单后面。
      until: end
      pace: express
  takeaway:
    en: "A key is guaranteed to map to the same partition only while the partition count stays the same."
    zh: 只有分区数不变，键才会一直待在同一个分区。
  practice:
    settings: [metadata.max.age.ms, partitioner.class]
    signs: {en: "Right after partitions are added, a customer's older updates are applied after newer ones.", zh: 扩分区之后，同一顾客的新旧状态混在一起。}
  notes: {en: "Ask: knowing this, how many partitions would you start with?", zh: 可以追问：知道这一点后，一开始该建几个分区？}
