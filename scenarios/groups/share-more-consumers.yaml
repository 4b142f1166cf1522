scenario: share-more-consumers
title: {en: "Three share consumers on one partition", zh: "三个共享消费者读一个分区"}
summary:
  en: "Can more consumers than partitions do useful work? In a share group, the leader locks single records, so all three members work on one partition. The slow first order finishes after later ones with the same key. A consumer group keeps the order, but two of its members are idle."
  zh: "消费者比分区多，还能都干活吗？在共享组里，Leader 锁定的是单条消息，所以三个成员都能处理同一个分区。较慢的第一笔订单比同一个键的后续订单完成得更晚。消费者组能保持顺序，但有两个成员闲着。"
group: groups
teaches: [share-group, partition, key]
source: [KIP-932]
cluster:
  version: "4.2"
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
  groups:
    billing: {share.auto.offset.reset: earliest}
clients:
  shop:
    send: {topic: orders, count: 5, start: 12s, every: 300ms, key: alice, value: "order {n}"}
  billing:
    instances: 3
    share-consumer: {group.id: billing, share.acquire.mode: record_limit, max.poll.records: 1}
    subscribe: orders
    process: {takes: [{record: shop/1, is: 4s}, 1s], effect: charge, commit: after}
expect: {processed: 5, lost-effect: 0, dup-effect: 0, order-key: 1}
variants:
  - name: consumer-group
    title: {en: "A consumer group", zh: "消费者组"}
    set:
      clients.billing.share-consumer: null
      clients.billing.consumer: {group.id: billing, auto.offset.reset: earliest}
      cluster.groups: null
    expect: {processed: 5, lost-effect: 0, dup-effect: 0, order-key: 0}
lesson:
  id: share-groups
  title: {en: "Share groups: more consumers than partitions", zh: "共享组：消费者比分区多"}
  minutes: 4
  needs: [who-reads-what, order-by-key]
  terms: [share-group, acquisition-lock, partition, key]
  show: {views: [stage], nodes: [billing-1, billing-2, billing-3], layers: [locks], hide: [replicas, acks]}
  steps:
    - say: {en: "Three billing consumers form a [[share-group]]. The topic has one partition, and one member starts on order 1.", zh: "三个 billing 消费者组成一个[[share-group]]。主题只有一个分区，一个成员开始处理订单 1。"}
      until: {record.taken: {record: shop/1}}
      pace: express
    - ask: {en: "Order 1 takes four seconds. Meanwhile, more orders arrive in the same partition. What happens to them?", zh: "订单 1 要处理四秒。这期间，同一个分区又来了订单。它们会怎样？"}
      answers:
        - text: {en: "They wait until order 1 is done", zh: "等到订单 1 处理完"}
          right: {record.processed: {record: shop/1}}
          why: {en: "That happens in a consumer group, where one member owns the partition.", zh: "那是消费者组的做法：一个分区只属于一个成员。"}
        - text: {en: "The other members get them", zh: "交给其他成员"}
          right: {record.taken: {record: shop/3}}
        - text: {en: "Every member gets all of them", zh: "每个成员都收到全部订单"}
          right: {dup-delivery: ">= 1"}
          why: {en: "Only one member at a time can hold a record.", zh: "一条消息同一时间只能由一个成员持有。"}
      hints:
        - {en: "Is the partition locked, or only the record?", zh: "被锁定的是整个分区，还是只有这条消息？"}
      until: {record.taken: {record: shop/3}}
      pace: express
      reveal: {en: "All three members work. Each has an [[acquisition-lock]] on one record, and none owns the partition.", zh: "三个成员都在工作。每个成员持有一条消息的[[acquisition-lock]]，分区不属于任何成员。"}
    - ask: {en: "All five orders have the same key. Order 1 takes four seconds, and the others one. Which is charged last?", zh: "五笔订单的键相同。订单 1 要四秒，其余各一秒。哪一笔最后扣款？"}
      answers:
        - text: {en: "Order 5, because a key keeps its order", zh: "订单 5，因为同一个键保持顺序"}
          right: {order-key: 0}
          why: {en: "The key selects the partition. A share group ignores it.", zh: "键只决定分区，共享组不看键。"}
        - text: {en: "Order 1", zh: "订单 1"}
          right: {order-key: 1}
      until: {record.processed: {record: shop/1}}
      pace: express
      reveal: {en: "Order 1 finishes last. The log is in order, but a share group does not guarantee the order of processing.", zh: "订单 1 最后完成。日志是有序的，但共享组不保证处理的顺序。"}
    - compare: consumer-group
      pace: express
      look: [processed, order-key]
      reveal: {en: "In a consumer group, one member does all the work. It finishes later, but keeps the order.", zh: "在消费者组里，所有工作都由一个成员完成。它结束得更晚，但保持了顺序。"}
  takeaway: {en: "A share group scales past the number of partitions, and gives up ordering. Use it for records that are independent of each other.", zh: "共享组的并行度不受分区数限制，代价是没有顺序。它适合彼此独立的消息。"}
  practice:
    settings: [share.acquire.mode, max.poll.records]
    signs: {en: "kafka-share-groups.sh --describe --members lists the same partition for several members.", zh: "kafka-share-groups.sh --describe --members 显示多个成员分到了同一个分区。"}
  simplified: {en: "Each member fetches one record at a time here. By default, it locks whole batches, about 500 records per fetch.", zh: "这里每个成员一次只取一条。默认情况下按整批锁定，每次拉取约 500 条。"}
  notes: {en: "The start offset stays at 0 until order 1 is accepted. Ask: which of your topics carry independent jobs, and which carry changes that must stay in order?", zh: "订单 1 被确认之前，起始偏移量一直是 0。可以追问：你的哪些主题装的是彼此独立的任务，哪些是必须保持顺序的变更？"}
