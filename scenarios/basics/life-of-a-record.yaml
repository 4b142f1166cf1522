scenario: life-of-a-record
title:
  en: The life of a record
  zh: 一条消息的一生
summary:
  en: >-
    What happens between send() and processing? Kafka is a platform for real-time data feeds, designed for high
    throughput, low latency, large backlogs, partitioning and fault tolerance. In this run, nothing fails. The
    producer sends three records in one batch, the leader appends them, and both followers fetch them. The high
    watermark advances, the leader acknowledges the batch, and a consumer processes each record once.
  zh: 一条消息从发送到处理完，要经过哪些步骤？Kafka 是处理实时数据流的平台，设计目标是高吞吐、低延迟、能承受大量积压、可分区和容错。这次运行一切正常：三条消息攒成一个批次发出，由 Leader 追加，被两个 Follower 拉取，高水位推进后才算已提交，随后得到确认，再被消费者拉取，每条恰好生效一次。
group: basics
teaches: [producer, record-batch, request, partition, offset, leader, follower, high-watermark, consumer]
source: "Kafka documentation, design, 4.4 to 4.7"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {topic: orders, count: 3, every: 1ms, start: 100ms, key: "customer-{n}", value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 2ms, effect: charge}
expect:
  sent: 3
  acked: 3
  processed: 3
  retries: 0
  lost-acked: 0
  lost-effect: 0
  dup-effect: {charge: 0}
  guarantee: effectively-once
  reaches: [record.sent, batch.sent, batch.appended, hw.advanced, batch.acknowledged, record.polled, record.effect]
variants:
  - name: acks-1
    title: {en: Only the leader acknowledges (acks=1), zh: 只等 Leader 确认（acks=1）}
    set: {clients.shop.producer.acks: 1, 'clients.shop.producer."enable.idempotence"': false}
    expect: {sent: 3, acked: 3, processed: 3, lost-acked: 0, dup-effect: {charge: 0}}
  # acks=1 rules out idempotence, so a fair comparison turns it off on both sides.
  - name: acks-all
    title: {en: "acks=all, without idempotence", zh: acks=all，不开幂等}
    set: {'clients.shop.producer."enable.idempotence"': false}
lesson:
  id: life-of-a-record
  title: {en: The life of a record, zh: 一条消息的一生}
  minutes: 6
  terms: [broker, topic, partition, record, producer, record-batch, linger, log, replica, leader, follower, offset, acks, high-watermark, consumer, pull, position, effect]
  show: {views: [overview], nodes: [shop, broker-1, broker-2, broker-3, billing]}
  steps:
    - say:
        en: "The shop sends orders, [[kafka]] stores them in a log, and billing charges for them. Order 1 is still in the shop's memory."
        zh: "shop 发订单，[[kafka]] 存入日志，billing 扣款。订单 1 还在 shop 的内存里。"
      until: {record.sent: {record: shop/1}}
      focus: [shop]
      pace: express
    - ask:
        en: "Two more orders follow right away. How many [[request|requests]] will the shop use to send all three?"
        zh: 紧接着又来了两笔订单。这三笔会用几个请求发出去？
      answers:
        - text: {en: "Three: one per order", zh: 三个，每笔一个}
          right: {batch.sent: {node: shop}, nth: 3}
          why: {en: "Each request has a fixed cost, so the shop waits briefly to combine orders.", zh: 每个请求都有固定开销，shop 会稍等一会儿，合在一起发。}
        - text: {en: One for all three, zh: 三笔合成一个}
          right: {batch.sent: {node: shop, record: shop/3}}
        - text: {en: "None: the brokers fetch them from the shop", zh: 一个也不用：由 Broker 来取}
          why: {en: "Producers push records to brokers. Consumers are the ones that fetch.", zh: 生产者是主动发送的，来取的是消费者。}
      hints:
        - {en: "The orders are in the shop's memory. Does it have to send each one immediately?", zh: "看左边的 shop：订单还在它的内存里。非得马上走吗？"}
        - {en: "Records for the same partition can share one request.", zh: "寄往同一个地址的三封信，可以装进一个信封。"}
        - {en: "The shop waits briefly before it sends (linger.ms), so more orders can join the batch.", zh: "shop 发送前会稍等一下（配置 linger.ms），好让后面的订单一起走。"}
      until: {batch.sent: {node: shop}}
      focus: [shop]
      pace: express
      reveal:
        en: "One. The shop waited briefly for more orders ([[linger|linger.ms]]), then sent all three as one [[record-batch]]."
        zh: 一个。它们等了一会儿（[[linger|linger.ms]]），打成一个[[record-batch]]一起出发。
    - say:
        en: "The [[leader]] appends the batch. Each [[record]] has a key, a value and a timestamp. [[offset|Offsets]] start at 0, so order 3 (shop/3) gets offset {offset(shop/3)}."
        zh: "[[leader]] 追加批次。每条[[record]]都有键、值和时间戳。[[offset]]从 0 数起，第三条 shop/3 是 {offset(shop/3)}。"
      until: {record.appended: {record: shop/3, node: broker-1}}
      focus: [shop/3]
    - ask:
        en: "Three brokers store this log. The leader has all three records. With [[acks]]=all, does it respond to the shop now?"
        zh: 日志存在三个 Broker 上。Leader 已经有了这三条。在 [[acks]]=all 时，它现在就回复 shop 吗？
      answers:
        - text: {en: "No: it holds the request until the followers have them", zh: 不：先留住请求，等副本复制好}
          right: {request.parked: {node: broker-1, api: Produce}}
        - text: {en: "Yes: they are written", zh: 是的：已经写好了}
          right: {produce.answered: {node: broker-1}}
          why: {en: "Only one broker has them. If it fails, the orders could be lost.", zh: 只有一个 Broker 有它们。这个 Broker 一出故障，订单就可能丢失。}
        - text: {en: "No: it responds only after billing has read them", zh: 不：等 billing 读到之后才回复}
          right: {record.polled: {node: billing}}
          why: {en: "The leader never waits for consumers.", zh: 谁来读、什么时候读，Leader 并不关心。}
      hints:
        - {en: "How many of the three brokers have the orders so far?", zh: "看三个 Broker：订单现在写在了几个上面？"}
        - {en: "What happens to the orders if this broker fails permanently now?", zh: "如果这一台机器现在烧毁，订单会怎样？"}
        - {en: "With acks=all, the leader responds only when all in-sync replicas have the records.", zh: "acks=all 的意思是：所有同步副本都写好才回复。"}
      until: {record.appended: {record: shop/3, node: broker-3}}
      show: {views: [stage, logs], layers: [polling]}
      focus: [broker-2, broker-3]
      reveal:
        en: "It waits. Both [[follower]]s have now appended the batch, but the leader doesn't know that yet."
        zh: 它在等。两个 [[follower]] 都已写入，但 Leader 还不知道。
    - ask:
        en: "The [[high-watermark]] is {hw(orders/0)}. What will it be after both followers send their next fetch request?"
        zh: '[[high-watermark]]现在是 {hw(orders/0)}。两个 Follower 都来要后面的数据时，它会是多少？'
      kind: number
      answer: hw(orders/0)
      hints:
        - {en: "Look at the two followers. Which offset comes after their last record?", zh: "看两个 Follower：它们最后一条消息之后是哪个偏移量？"}
        - {en: "The high watermark is the offset after the last record that all three replicas have.", zh: "高水位就在三个副本都有的最后一条消息之后。"}
        - {en: "A follower that fetches from offset 3 already has 0, 1 and 2.", zh: "来要偏移量 3 的，手里一定有 0、1、2。"}
      until: {hw.advanced: {node: broker-1, partition: orders/0}}
      focus: [orders/0]
      reveal:
        en: "A fetch offset proves that the follower has all earlier records. Followers learn the new high watermark from a later response."
        zh: 来要下一条，就证明前面的都有了。Follower 自己要等之后的响应，才知道新的高水位。
    - ask:
        en: "Billing's fetch request has been waiting at the leader the whole time. When does billing get these records?"
        zh: billing 的请求一直等在 Leader 那里。这些消息什么时候才会给它？
      answers:
        - text: {en: "It already has them", zh: 早就给它了}
          right: {record.polled: {node: billing}}
          why: {en: "Consumers can't read records that are not fully replicated yet.", zh: 还可能丢失的消息，谁也读不到。}
        - text: {en: "After the shop receives its response", zh: 等 shop 收到响应之后}
          right: {batch.acknowledged: {node: shop}}
          why: {en: "The leader sends both responses at the same time.", zh: 响应和数据同时发出，谁也不等谁。}
        - text: {en: "Now: they are below the high watermark", zh: 现在：它们已在高水位之下}
          right: {message.sent: {api: Fetch, kind: response, from: broker-1, to: billing}}
      hints:
        - {en: "Look at the HW flag in the leader's log. Where was it before, and where is it now?", zh: "看 Leader 日志里的 HW 小旗：刚才在哪儿，现在在哪儿？"}
        - {en: "Consumers get only records that all in-sync replicas have.", zh: "消费者只能读到所有同步副本都有的消息。"}
        - {en: "Consumers can read a record as soon as it is below the high watermark.", zh: "低于高水位的消息，从这一刻起就可以读。"}
      until: {message.sent: {api: Fetch, kind: response, from: broker-1, to: billing}}
      focus: [billing, shop]
      reveal:
        en: "Now. The leader [[acknowledged|acknowledges]] the records to the shop and sends them to billing at the same time."
        zh: 现在。给 shop 的响应和给 billing 的数据同时发出：一边得到确认，一边可以读到。
    - say:
        en: "Billing has processed order 1 and charged the customer. This [[effect|side effect]] happens outside Kafka, so the log doesn't record it."
        zh: billing 处理完订单 1，扣了款。这个[[effect]]是它自己的事，日志并不知道。
      until: {record.processed: {record: shop/1}}
      focus: [billing]
    - ask:
        en: "Billing processes the remaining orders. How many records will the leader's log have after that?"
        zh: billing 会处理到最后一笔订单。那时 Leader 的日志里还剩几条消息？
      kind: number
      answer: leo(orders/0)
      hints:
        - {en: "Billing has read all three records. Are any missing from the leader's log?", zh: "看 Leader 的日志：三条 billing 都读过了。少了什么吗？"}
        - {en: "Unlike a traditional queue, a log keeps a record after it is read.", zh: "日志像一本书，不像信箱：读了不会少。"}
      until: {record.processed: {record: shop/3}}
      recap: true
      focus: [orders/0]
      reveal:
        en: "Reading removes nothing. Another consumer could read all three records, even tomorrow."
        zh: 读取不会删除任何东西。换一个消费者，明天来也都能读到。
    - compare: [acks-all, acks-1]
      pace: express
      look: [acked, processed, produce.latency.p99]
      ask:
        en: "Now the shop uses [[acks]]=1. What happens earlier?"
        zh: 同样的过程，改成 [[acks]]=1。哪个时刻会提前？
      answers:
        - text: {en: "The shop gets its ack, before replication", zh: shop 得知成功：早于副本复制完成}
          right: true
        - text: {en: "Billing reads the records, before replication", zh: billing 读到：早于副本复制完成}
          why: {en: "Consumers still wait for the high watermark.", zh: 消费者仍然要等高水位。}
        - text: {en: Both, zh: 两个都提前}
          why: {en: "Consumers still wait for the high watermark.", zh: 消费者仍然要等高水位。}
      hints:
        - {en: "Is acks a producer setting or a consumer setting?", zh: "acks 是谁的配置：写的一方，还是读的一方？"}
        - {en: "With acks=1, the leader responds before the followers have the records. The setting doesn't affect billing.", zh: "acks=1 时，副本还没写好，Leader 就回复 shop。billing 对此一无所知。"}
      until: {batch.acknowledged: {record: shop/3}}
      reveal:
        en: "Only the ack, which now means that just the leader has the records. Consumers still wait for all in-sync replicas."
        zh: 提前的只有“成功”，而它背后只有 Leader 一份数据。消费者看到的，仍要等全部同步副本。
    - try:
        en: "The shop uses acks=all. With one action, make it wait at least one second for its response."
        zh: 轮到你了：只操作一次，让 shop 至少等上一秒才收到响应。
      goal: {metrics: {produce.latency.max: ">= 1s"}, acked: 3}
      acts: {allow: [pause, lose, delay, crash], at.most: 1}
      hints:
        - {en: "After the leader appends the orders, what does it wait for before it responds?", zh: "看 Leader 刚写完订单的时候：它在等谁，才肯回复？"}
        - {en: "It waits for both followers, so one slow follower is enough.", zh: "它在等两个 Follower。只要有一个慢就够了。"}
        - {en: "Play until broker-1 has the orders. Then use Other action to pause broker-2 for 2 s.", zh: "播放到订单写入 broker-1，再用“其他操作”让 broker-2 暂停 2 秒。"}
      solution:
        - when: {record.appended: {record: shop/1, node: broker-1}}
          do: {pause: broker-2}
          for: 2s
      debrief:
        en: "With acks=all, the shop waits for the slowest in-sync replica. If the leader or a message is lost, it waits for an election or a retry."
        zh: acks=all 要等最慢的同步副本。如果 Leader 宕机或消息丢失，则要等选举或重试。
  takeaway:
    en: "A record is appended, replicated, made readable and processed, in that order. Later lessons inject faults between these stages."
    zh: 已写入、已复制、可读取、已处理，是四个不同的时刻。后面每一课，都在其中两个之间放进一个故障。
  practice:
    settings: [acks, linger.ms, batch.size, min.insync.replicas, fetch.max.wait.ms]
    signs:
      en: "Watch the producer's record-queue-time-avg and request-latency-avg, the brokers' UnderReplicatedPartitions, and consumer lag."
      zh: 看生产者的 record-queue-time-avg 和 request-latency-avg，集群的 UnderReplicatedPartitions 和消息积压。
    says: [NOT_ENOUGH_REPLICAS, REQUEST_TIMED_OUT]
  simplified:
    en: "There is one partition, network latency is constant, and the consumer doesn't commit offsets. The shop requests a [[producer-id|producer ID]] before it sends its first batch."
    zh: 只有一个分区，网络延迟固定，消费者也不保存消费位置。发第一个批次前，shop 会先申请[[producer-id|生产者 ID]]。
  notes:
    en: "Start with Kafka's goals: one platform for real-time data feeds, with high throughput, low latency, large backlogs, partitioning and fault tolerance. Common misconceptions: the broker pushes records to consumers; reading a record removes it; an ack means that a consumer has processed the record. On the board: a timeline of the four stages, to reuse in every lesson. Ask: between which two stages can a crash lose an order, and between which two can it cause a duplicate?"
    zh: 先讲 Kafka 的目标：处理实时数据流的统一平台，高吞吐、低延迟、能承受大量积压、可分区、能容错。常见误解：Broker 把消息推给消费者；读过的消息就没了；生产者收到成功就说明有人处理了。板书：画一条线，标出四个时刻，以后每节课都回到这条线。可以追问：在哪两个时刻之间宕机会丢订单，在哪两个之间会重复？
