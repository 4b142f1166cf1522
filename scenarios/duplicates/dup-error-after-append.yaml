scenario: dup-error-after-append
title:
  en: "Produce error after the record was appended"
  zh: 报了错，却已经写入
summary:
  en: >-
    Can a record be in the log even though the request failed? The leader appends the third record, and then its
    follower stalls and drops out of the ISR. The record cannot be committed, so the request times out. The producer
    retries until the follower is back. The network lost nothing, but the record is now in the log twice.
  zh: 报错了，写没写进去？Leader 写入第三条消息后，Follower 沉默并退出同步副本集合。消息无法提交，生产者等到超时，待 Follower 回来后重发。途中没有丢过任何报文，日志里却有了两份。
group: duplicates
teaches: [isr, min-isr, retry, idempotent-producer]
source: [KAFKA-15583, "Errors.java, NOT_ENOUGH_REPLICAS_AFTER_APPEND"]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1s}
  topics:
    orders: {partitions: 1, replicas: [[1, 2]]}
clients:
  shop:
    producer:
      acks: all
      enable.idempotence: false
      max.in.flight.requests.per.connection: 1
      linger.ms: 0
      batch.size: 0
      request.timeout.ms: 2s
    send: {topic: orders, count: 5, every: 10ms, key: customer-1, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - after: {record.appended: {record: shop/3, node: broker-1}}
    do: {hold: {api: Fetch, kind: response, from: broker-1, to: broker-2}}
    for: 4s
expect:
  sent: 5
  acked: 5
  lost-acked: 0
  dup-log: 1
  dup-effect: {charge: 1}
  reaches: [isr.shrunk, isr.expanded, batch.retried]
variants:
  - name: before-kafka-15583
    title: {en: "Before KAFKA-15583: the high watermark advances below min ISR", zh: 旧版本：同步副本不足时，高水位照样推进}
    set: {cluster.without: [KAFKA-15583]}
  - name: idempotence
    title: {en: With an idempotent producer, zh: 使用幂等生产者}
    set: {'clients.shop.producer."enable.idempotence"': true}
    expect: {sent: 5, acked: 5, lost-acked: 0, dup-log: 0, dup-effect: {charge: 0}, reaches: [isr.shrunk, isr.expanded, batch.retried]}
lesson:
  id: an-error-came-back
  title: {en: "Produce errors: was the record written?", zh: 报错了，写没写进去}
  minutes: 4
  needs: [once-or-twice, who-is-in-sync]
  terms: [isr, min-isr, retry, unknown-outcome, idempotent-producer]
  show: {views: [stage, logs], nodes: [shop, broker-1, broker-2, billing], metrics: [retries, dup-log]}
  steps:
    - say:
        en: "There are two replicas, and min.insync.replicas is 2. The leader has order 3 at offset {offset(shop/3)}, but its follower has stopped fetching."
        zh: 分区有两个副本，都必须同步。Leader 已把订单 3 写到偏移量 {offset(shop/3)}，它的 Follower 却失联了。
      until: {isr.shrunk: {partition: orders/0}}
      focus: [broker-1, broker-2]
      pace: express
    - say:
        en: "The shop's request times out. It retries, and the leader rejects the retry because only {isr(orders/0)} is in sync."
        zh: shop 等得够久了：超时。它再试一次，被拒绝：同步副本只剩 {isr(orders/0)}。
      until: {batch.retried: {node: shop}, nth: 2}
      focus: [shop, broker-1]
      pace: express
    - ask:
        en: "The leader rejects every retry until the follower is back in sync. How many times will order 3 be in the log then?"
        zh: 一次次被拒绝，直到 Follower 回来。那时日志里会有几份订单 3？
      answers:
        - text: {en: "Once: the earlier attempts failed", zh: 一份：之前都被拒绝了}
          right: {dup-log: 0}
          why: {en: "The first attempt was appended and never truncated.", zh: 最早那一次已经写入，而且没有被截掉。}
        - text: {en: "Twice: the first attempt and the last", zh: 两份：第一次和最后一次}
          right: {dup-log: 1}
        - text: {en: "Once per attempt", zh: 试几次就有几份}
          right: {dup-log: ">= 2"}
          why: {en: "A batch rejected with NOT_ENOUGH_REPLICAS is not appended.", zh: "被 NOT_ENOUGH_REPLICAS 拒绝的批次不会写入。"}
      hints:
        - {en: "Where does the leader's log end?", zh: 看看 Leader 的日志：到哪里为止？}
      until: {record.appended: {record: shop/3, node: broker-1}, nth: 2}
      focus: [orders/0]
      pace: express
      reveal:
        en: "Twice, at offsets {offset(shop/3)} and {leo(orders/0) - 1}. An error doesn't always mean that the record wasn't written."
        zh: 两份，偏移量是 {offset(shop/3)} 和 {leo(orders/0) - 1}。收到错误，不等于没有写入。
    - compare: idempotence
      pace: express
      look: [retries, dup-log, dup-effect]
      ask:
        en: "With an idempotent producer, how many times is order 3 in the log?"
        zh: "如果换成幂等生产者，日志里会有几份订单 3？"
      answers:
        - text: {en: "Once", zh: 一份}
          right: {dup-log: 0}
        - text: {en: "Twice", zh: 两份}
          right: {dup-log: 1}
          why: {en: "The last attempt has the same sequence number as the first.", zh: 最后一次带着和第一次相同的编号。}
      reveal:
        en: "Once. An [[idempotent-producer|idempotent producer]] retries with the same sequence number, so the leader recognizes the duplicate."
        zh: 一份：Leader 认出了第一次的编号（[[idempotent-producer]]）。
  takeaway:
    en: "Some errors mean that the write was rejected. Others leave the outcome unknown, and only idempotence makes those safe to retry."
    zh: 有的错误表示写入被拒绝，有的表示结果未知。对于后者，只有开启幂等才能安全重试。
  practice:
    settings: [enable.idempotence, min.insync.replicas, request.timeout.ms, replica.lag.time.max.ms]
    signs: {en: "Duplicates right after a period when UnderMinIsrPartitionCount was above zero.", zh: 在 UnderMinIsrPartitionCount 大于零的时段之后，出现重复消息。}
    says: [REQUEST_TIMED_OUT, NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND]
  simplified: {en: "The replication factor is 2, and a lagging follower is removed from the ISR after 1 second instead of 30.", zh: 分区只有两个副本；Follower 落后一秒就被移出，而默认是三十秒。}
  notes: {en: "Have the class sort error codes into three groups: written, not written and unknown.", zh: 让学生把错误名分成三堆：已写入、未写入、未知。}
