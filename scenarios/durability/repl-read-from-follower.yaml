scenario: repl-read-from-follower
title:
  en: "A consumer reads from a follower in its own rack"
  zh: 消费者从同机架的 Follower 读取
summary:
  en: >-
    Why do consumers usually read from the leader? Billing runs in another rack than the leader, which sends it to the
    follower there. That saves traffic between racks. But a follower learns late what is committed, so billing falls
    behind when that follower does.
  zh: 为什么消费者通常从 Leader 读取？billing 和 Leader 不在同一机架，Leader 让它去读同机架的 Follower，省下了跨机架流量。但 Follower 较晚才知道哪些消息已提交，它一落后，billing 也跟着落后。
group: durability
teaches: [rack, follower, high-watermark]
source: KIP-392
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config:
    min.insync.replicas: 2
    replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector
    replica.lag.time.max.ms: 2s
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 8, every: 1s, key: customer-1, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest, client.rack: c}
    assign: [orders/0]
    process: {effect: charge}
faults:
  - {at: 2800ms, do: {cut: [broker-1, broker-3]}, for: 12s}
expect: {acked: 8, processed: 8, reaches: [read.replica.changed], metrics: {consume.latency.max: ">= 10s"}}
variants:
  - name: from-leader
    title: {en: "Reading from the leader", zh: 从 Leader 读取}
    set: {'clients.billing.consumer."client.rack"': null}
    expect: {acked: 8, processed: 8, metrics: {consume.latency.max: "<= 4s"}}
lesson:
  id: reading-from-a-follower
  title: {en: "Reading from a follower", zh: 从 Follower 读取}
  minutes: 3
  needs: [who-is-in-sync]
  terms: [rack, follower, high-watermark]
  show: {views: [stage], nodes: [shop, broker-1, broker-2, broker-3, billing]}
  steps:
    - say:
        en: "Billing runs in [[rack]] c and sets client.rack. The leader in rack a sends it to broker-3, the follower in rack c."
        zh: billing 的 client.rack 是 c。Leader 让它去读同一[[rack]]的 broker-3。
      until: {read.replica.changed: {node: billing}}
      focus: [billing, broker-3]
      pace: express
    - say:
        en: "Billing has read orders 1 to 3 from broker-3. A follower serves only records below its own [[high-watermark]]."
        zh: billing 已从 broker-3 读到订单 1 到 3。Follower 只提供它自己[[high-watermark]]以下的消息。
      until: {record.effect: {node: billing, record: shop/3}}
      focus: [billing, broker-3]
      pace: express
    - ask:
        en: "The link between the leader and broker-3 fails. The shop keeps writing. What does billing see?"
        zh: Leader 和 broker-3 之间的链路中断了，shop 还在继续写入。billing 会看到什么？
      answers:
        - text: {en: "The new orders, from the leader", zh: 从 Leader 读到新订单}
          right: {record.effect: {node: billing, record: shop/4}}
          why: {en: "Billing keeps its follower until it gets an error or metadata.max.age.ms passes.", zh: 除非出错或过了 metadata.max.age.ms，billing 不会换副本。}
        - text: {en: "No new orders, and no error", zh: 没有新订单，也没有错误}
          right: {metrics: {consume.latency.max: ">= 10s"}}
      hints:
        - {en: "Can billing still reach broker-3? What does broker-3 have?", zh: billing 还连得上 broker-3 吗？broker-3 上有什么？}
      until: {batch.acknowledged: {node: shop, record: shop/8}}
      focus: [billing, broker-3]
      pace: express
      reveal:
        en: "broker-3 has left the ISR, but still responds to fetches. All eight orders are acknowledged, and billing has seen three."
        zh: broker-3 已退出 ISR，但仍在响应拉取。八笔订单都已确认，billing 只看到三笔。
    - compare: from-leader
      look: [consume.latency.max]
      pace: express
      reveal:
        en: "Both consumers get every order, in order. Reading from the leader, billing waits only until broker-3 leaves the ISR."
        zh: 两边都按顺序收到全部订单。从 Leader 读取时，billing 只需等到 broker-3 退出 ISR。
  takeaway:
    en: "Reading from a follower saves traffic between racks. The records are the same, but they can arrive later."
    zh: 从 Follower 读取能节省跨机架流量。读到的消息相同，但可能更晚。
  practice:
    settings: [client.rack, replica.selector.class]
    signs: {en: "Consumer lag grows in one availability zone only, while a broker there is out of sync.", zh: 只有一个可用区的消费延迟在增长，同时那里有 Broker 不同步。}
  notes: {en: "Ask: why do followers not add read capacity? (Leaders of different partitions already spread the load.)", zh: 可以追问：为什么读 Follower 不能增加读取容量？（不同分区的 Leader 已经分摊了负载。）}
