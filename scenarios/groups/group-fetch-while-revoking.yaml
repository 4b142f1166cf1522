scenario: group-fetch-while-revoking
title:
  en: "Records polled after the last commit in a rebalance"
  zh: 最后一次提交之后，又拿了几笔
summary:
  en: >-
    Can a rebalance cause duplicate processing? A second member joins, and the first must give up its partition. It
    commits its position, and the response is slow. Clients 3.2.0 to 3.2.2 kept returning records from poll() in the
    meantime. The commit did not cover those records, so the new owner processed them again.
  zh: 重平衡时会重复消费吗？第二个成员加入，第一个要交出分区。它先提交读到的位置，而响应迟迟不来。3.2.0 到 3.2.2 的客户端在等待期间还继续取出消息：这些没有记入提交，接手的成员便又做了一遍。
group: groups
teaches: [rebalance, commit, committed-offset]
source: [KAFKA-14196, KAFKA-13310]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  without: [KAFKA-14196]
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0}
    send: {topic: orders, count: 10, every: 500ms, start: 5s, key: "customer-{n}", value: "order {n}"}
  billing:
    consumer:
      group.id: billing
      auto.offset.reset: earliest
      partition.assignment.strategy: range
      auto.commit.interval.ms: 30s
      heartbeat.interval.ms: 500
    subscribe: orders
    process: {takes: 1ms, effect: charge}
faults:
  - {at: 7s, do: {scale: {client: billing, instances: 2}}}
  - when: {message.sent: {api: OffsetCommit, kind: response, to: billing-1}, nth: 1}
    do: {delay: 1200ms}
expect: {acked: 10, dup-effect: {charge: 2}, lost-effect: 0}
variants:
  - name: today
    title: {en: Since Kafka 3.2.3 (KAFKA-14196), zh: Kafka 3.2.3 起（KAFKA-14196）}
    set: {cluster.without: []}
    expect: {acked: 10, dup-effect: 0, lost-effect: 0}
lesson:
  id: one-more-handful
  title: {en: "Duplicate processing during a rebalance", zh: 重平衡时会重复消费吗}
  minutes: 3
  needs: [who-reads-what]
  terms: [rebalance, commit, committed-offset]
  show: {views: [stage, logs], nodes: [billing, billing-2], metrics: [dup-effect]}
  steps:
    - say:
        en: "A second member joins, so the first must give up orders/0. It [[commit|commits]] its position and waits for the response."
        zh: 第二个成员加入，第一个要交出 orders/0。它先[[commit|提交]]读到的位置，等待响应。
      until: {message.sent: {api: OffsetCommit, kind: response, to: billing-1}}
      focus: [billing-1, orders/0]
      pace: express
    - ask:
        en: "The client is version 3.2.0. The response takes a second, and orders keep arriving. Will any order be charged twice?"
        zh: "客户端是 3.2.0。响应要一秒才到，而订单还在不断到来。会有订单被扣两次款吗？"
      answers:
        - text: {en: "Yes: the ones it polls while it waits", zh: 会：等待期间又取的那些}
          right: {dup-effect: ">= 1"}
        - text: {en: "No: it committed before giving up the partition", zh: 不会：它先提交，才交出分区}
          right: {dup-effect: 0}
          why: {en: "The commit covers only the records it had read by then.", zh: 只包括提交时已经读到的。}
      hints:
        - {en: "Which offset is in the commit that is in flight?", zh: 正在路上的那次提交里，写的是哪个偏移量？}
      until: end
      focus: [billing, billing-2]
      pace: express
      reveal:
        en: "Yes, {count(dup-effect)} orders that poll() returned after the commit was sent. Since 3.2.3, clients return no records from a partition being revoked."
        zh: 有 {count(dup-effect)} 笔：它们在提交发出之后才被取走。3.2.3 起的客户端，在此期间不再交出消息。
  takeaway:
    en: "A consumer must not process a partition's records between its last commit and giving up the partition."
    zh: 从最后一次提交到交出分区，中间什么都不能做。
  practice:
    settings: [partition.assignment.strategy, enable.auto.commit]
    signs: {en: "Every rebalance causes a few duplicates, with client versions 3.2.0 to 3.2.2.", zh: 每次重平衡都有少量重复，客户端是 3.2.0 到 3.2.2。}
  notes: {en: "Ask: which is responsible for stopping, the client library or the application?", zh: 可以追问：停下来是客户端库的责任，还是应用的责任？}
