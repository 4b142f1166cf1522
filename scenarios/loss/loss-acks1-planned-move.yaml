scenario: loss-acks1-planned-move
title:
  en: "Data loss in a planned leader change"
  zh: 没有宕机也会丢
summary:
  en: >-
    Can a record be lost when nothing has failed? With acks=1, even a routine leader change can lose one. The new
    leader takes over before it has fetched the third record, and the old leader truncates that record from its log.
  zh: 什么故障都没有，也会丢消息吗？acks=1 时，连一次例行的 Leader 切换也会丢消息：新 Leader 接手时还没拉到第三条消息，旧 Leader 便把它截掉了。
group: loss
teaches: [acks, leader, truncation]
source: [KAFKA-20554]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[2, 1, 3]]}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false, max.in.flight.requests.per.connection: 1, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 5, every: 100ms, start: 1s, key: customer-1, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - at: 0s
    do: {elect: {partition: orders/0, leader: broker-1}}
  - after: {record.appended: {record: shop/2, node: broker-2}}
    do: {hold: {api: Fetch, kind: request, from: broker-2, to: broker-1}}
    until: {leader.elected: {partition: orders/0, leader: broker-2}}
  - when: {message.delivered: {api: Produce, kind: response, from: broker-1, to: shop}, nth: 3}
    do: {elect: {partition: orders/0}}
expect:
  sent: 5
  acked: 5
  failed: 0
  lost-acked: 1
  lost-silent: 1
  dup-log: 0
  elections: 2
  reaches: [leader.elected, log.truncated]
variants:
  - name: acks-all
    title: {en: With acks=all, zh: 使用 acks=all}
    set: {clients.shop.producer.acks: all}
    faults:
      - at: 0s
        do: {elect: {partition: orders/0, leader: broker-1}}
      - after: {record.appended: {record: shop/3, node: broker-1}}
        do: {hold: {api: Fetch, kind: response, from: broker-1, to: broker-2}}
        until: {leader.started: {partition: orders/0, node: broker-2}}
      - after: {record.appended: {record: shop/3, node: broker-1}}
        do: {elect: {partition: orders/0}}
    expect: {sent: 5, acked: 5, failed: 0, lost-acked: 0, dup-log: 0, elections: 2, reaches: [leader.elected]}
lesson:
  id: a-planned-move
  title: {en: "A planned leader change with acks=1", zh: 计划内的 Leader 切换}
  minutes: 3
  needs: [when-is-it-safe]
  terms: [acks, leader, truncation]
  show: {views: [stage, logs], nodes: [shop, broker-1, broker-2, broker-3, controller-1], metrics: [lost-acked]}
  steps:
    - say:
        en: "With [[acks|acks]]=1, {leader(orders/0)} has acknowledged order 3. broker-2 hasn't fetched it yet: its log end offset is {leo(broker-2, orders/0)}."
        zh: '[[acks]]=1。订单 3 已由 {leader(orders/0)} 确认；broker-2 还没拉到它，日志只到 {leo(broker-2, orders/0)}。'
      until: {batch.acknowledged: {record: shop/3}}
      focus: [broker-1, broker-2]
      pace: express
    - ask:
        en: "An administrator runs a routine election that makes broker-2 the leader. Nothing crashes. Is order 3 safe?"
        zh: 管理员按规程把 Leader 切到 broker-2，没有任何宕机。订单 3 安全吗？
      answers:
        - text: {en: "Yes: broker-1 is still running and has it", zh: 安全：broker-1 还活着，数据也在}
          right: {lost-acked: 0}
          why: {en: "broker-1 is now a follower, and its log must match the new leader's.", zh: 它现在是 Follower，只能与新 Leader 一致。}
        - text: {en: "No: broker-1 has to truncate it", zh: 不安全：broker-1 必须把它截掉}
          right: {log.truncated: {node: broker-1}}
        - text: {en: "Yes: broker-2 fetches it before taking over", zh: 安全：broker-2 会先补上再当 Leader}
          right: {record.appended: {record: shop/3, node: broker-2}}
          why: {en: "It doesn't have to: the high watermark had not passed order 3.", zh: 不必补：订单 3 还不在任何副本的高水位之下。}
      until: {log.truncated: {node: broker-1}}
      focus: [broker-1, broker-2]
      reveal:
        en: "No. broker-2 was in sync, so it took over immediately, without order 3. An acknowledged order is lost although nothing failed."
        zh: 不安全。broker-2 是同步副本，立刻当上 Leader，但没有订单 3。没有任何故障，已确认的订单却丢了。
    - compare: acks-all
      pace: express
      look: [acked, lost-acked, elections]
      ask:
        en: "Now the same leader change happens with [[acks|acks]]=all. Is an acknowledged order lost?"
        zh: 同样的切换，改用 [[acks]]=all。会丢已确认的订单吗？
      answers:
        - text: {en: "Yes", zh: 会}
          right: {lost-acked: ">= 1"}
          why: {en: "broker-2 is in sync, so no order is acknowledged until broker-2 has it.", zh: broker-2 是同步副本，它没写入就不会确认。}
        - text: {en: "No", zh: 不会}
          right: {lost-acked: 0}
      reveal:
        en: "No. The leader acknowledges a record only after every in-sync replica has it."
        zh: 不会：只要还有同步副本没写入，就不会确认。
  takeaway:
    en: "With acks=1, even routine cluster maintenance can lose acknowledged records."
    zh: acks=1 时，连集群的日常维护都可能丢掉已确认的消息。
  practice:
    settings: [acks, auto.leader.rebalance.enable]
    signs: {en: "Records are missing after a rolling restart or a preferred leader election, with no errors.", zh: 滚动重启或首选副本选举之后少了消息，却没有任何错误。}
    says: ["Truncating partition orders-0", NOT_LEADER_OR_FOLLOWER]
  simplified: {en: "The follower's fetch request is delayed on purpose. In a busy cluster, some follower is always slightly behind its leader.", zh: 这里有意卡住 Follower 的请求；繁忙的集群里，这样的空档总会出现在某处。}
  notes: {en: "Ask: who restarts brokers at your company, and do they know which acks setting the producers use?", zh: 可以追问：你们公司谁在重启 Broker，他们了解 acks 吗？}
