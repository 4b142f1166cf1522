scenario: share-poison
title: {en: "A poison record in a share group", zh: "共享组里的毒消息"}
summary:
  en: "What does a share group do with a record that always fails? Billing releases order 2 after each failure, and the other orders are charged in the meantime. After five deliveries, the leader archives order 2, and it is never charged. A consumer group that retries loses nothing, but blocks the partition until the bug is fixed."
  zh: "一条总是处理失败的消息，在共享组里会怎样？billing 每次失败后都释放订单 2，其他订单照常扣款。投递五次之后，Leader 归档了订单 2，它永远不会被扣款。一直重试的消费者组不会丢消息，但在缺陷修复之前整个分区都被堵住。"
group: groups
teaches: [share-group, delivery-count, poison-message]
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
    send: {topic: orders, count: 5, start: 12s, every: 100ms, key: "customer-{n}", value: "order {n}"}
  billing:
    share-consumer: {group.id: billing, share.acknowledgement.mode: explicit}
    subscribe: orders
    process:
      takes: 800ms
      fails: [{record: shop/2, until: 30s}]
      on.error: release
      effect: charge
      commit: after
expect: {processed: 4, lost-effect: 1, dup-effect: 0, dup-delivery: 4}
variants:
  - name: consumer-group
    title: {en: "A consumer group that retries", zh: "一直重试的消费者组"}
    set:
      clients.billing.share-consumer: null
      clients.billing.consumer: {group.id: billing, auto.offset.reset: earliest}
      cluster.groups: null
      'clients.billing.process."on.error"': retry
    expect: {processed: 5, lost-effect: 0, dup-effect: 0}
  - name: reject
    title: {en: "Billing rejects the record", zh: "billing 拒绝这条消息"}
    set: {'clients.billing.process."on.error"': reject}
    expect: {processed: 4, lost-effect: 1, dup-delivery: 0}
lesson:
  id: share-delivery-limit
  title: {en: "Share groups: the delivery limit", zh: "共享组：投递次数上限"}
  minutes: 4
  needs: [share-lock-expiry, the-poison]
  terms: [share-group, delivery-count, poison-message]
  show: {views: [stage], nodes: [billing], layers: [locks], hide: [replicas, acks]}
  steps:
    - say: {en: "Order 2 is a [[poison-message]]: it fails until a bug is fixed. Billing releases it, and accepts the other orders.", zh: "订单 2 是一条[[poison-message]]：缺陷修复之前总是处理失败。billing 释放它，并确认其他订单。"}
      until: {record.taken: {record: shop/2}, nth: 2}
      pace: express
    - ask: {en: "Order 2 is back, with a [[delivery-count]] of 2. Billing releases it after every failure. How does this end?", zh: "订单 2 又来了，[[delivery-count]]是 2。billing 每次失败后都释放它。结局会怎样？"}
      answers:
        - text: {en: "It is delivered until it succeeds", zh: "一直投递，直到处理成功"}
          right: {processed: 5}
          why: {en: "The number of deliveries has a limit.", zh: "投递次数是有上限的。"}
        - text: {en: "The leader stops delivering it", zh: "Leader 不再投递它"}
          right: {share.archived: {}}
        - text: {en: "Billing stops with an error", zh: "billing 报错退出"}
          right: {application.stopped: {}}
          why: {en: "A release is a normal acknowledgment, and it succeeds.", zh: "释放是一种正常的确认，不会报错。"}
      hints:
        - {en: "Look at the numbers under order 2.", zh: "看看订单 2 下面的数字。"}
      until: {share.archived: {}}
      pace: express
      reveal: {en: "After five deliveries, the leader archives it. It stays in the log, but is never charged, and billing gets no error.", zh: "投递五次之后，Leader 把它归档。它还在日志里，却永远不会被扣款，billing 也收不到任何错误。"}
    - compare: consumer-group
      until: {record.effect: {record: shop/2}}
      pace: express
      look: [processed, lost-effect]
      ask: {en: "A consumer group retries order 2 instead, until the bug is fixed about 16 seconds later. What is the result?", zh: "消费者组则一直重试订单 2，直到约 16 秒后缺陷被修复。结果如何？"}
      answers:
        - text: {en: "Order 2 is skipped after five attempts", zh: "重试五次之后跳过订单 2"}
          right: {lost-effect: 1}
          why: {en: "A broker does not count the attempts of a consumer group.", zh: "Broker 不统计消费者组的重试次数。"}
        - text: {en: "All orders are charged, but orders 3 to 5 have to wait", zh: "所有订单都会扣款，但订单 3 到 5 必须等待"}
          right: {processed: 5}
      reveal: {en: "The consumer group blocks the partition and loses nothing. The share group keeps going and gives up one record.", zh: "消费者组堵住了分区，但没有丢消息。共享组继续前进，但放弃了一条消息。"}
  takeaway: {en: "A share group archives a record at the delivery limit. To keep it, write it to another topic before its last delivery ends.", zh: "消息达到投递次数上限就会被共享组归档。想保留它，就要在最后一次投递结束前把它写到另一个主题。"}
  practice:
    settings: [group.share.delivery.count.limit, share.acknowledgement.mode]
    signs: {en: "The lag returns to zero, although some records were never processed.", zh: "积压回到了零，但有些消息从未被处理。"}
  simplified: {en: "Each attempt takes 800 ms here. Kafka has no backoff between deliveries, so a fast failure uses up all five within moments.", zh: "这里每次处理要 800 毫秒。Kafka 在两次投递之间没有退避，所以快速失败会在瞬间用完五次机会。"}
  notes: {en: "Crashes and expired locks count as deliveries too. Ask: what happens to good records if billing releases them during a one-minute database outage?", zh: "宕机和锁过期也算投递。可以追问：数据库中断一分钟，billing 把正常的消息也都释放了，会怎样？"}
