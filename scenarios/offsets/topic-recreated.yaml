scenario: topic-recreated
title:
  en: "A topic is recreated with the same name"
  zh: 同名的另一份日志
summary:
  en: >-
    What do consumers do when a topic is deleted and recreated? Billing charges ten orders, and then an operator
    deletes the topic and creates it again. The new log starts at offset 0 and leader epoch 0. A current client
    detects that it is a different topic and starts over. Clients before Kafka 2.8.1 treated the lower epoch as stale,
    ignored the new metadata and stopped consuming.
  zh: 主题删掉又重建，消费者会怎样？十笔订单扣完款，有人删除了主题又重新创建。新日志从偏移量 0、Leader epoch 0 开始。如今的 billing 能看出同名的是另一个主题，于是从头读起。Kafka 2.8.1 之前的客户端以为小的 epoch 已经过时，始终不信，从此一笔也不再扣款。
group: offsets
teaches: [topic, leader-epoch, position]
source: [KAFKA-12257, KAFKA-13488, KIP-516]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, auto.create.topics.enable: false}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 10, every: 10ms, start: 500ms, key: customer-1, value: "order {n}"}
  web-shop:
    start: 12s
    producer: {acks: all, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 20, every: 10ms, start: 12s, key: customer-2, value: "web order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - {at: 2s, do: {elect: {partition: orders/0, leader: broker-2}}}
  - {at: 3s, do: {elect: {partition: orders/0, leader: broker-1}}}
  - {at: 5s, do: {delete-topic: orders}}
  - {at: 10s, do: {create-topic: {topic: orders}}}
expect: {acked: 30, processed: 30, unseen: 0, lost-delivery: 0}
variants:
  - name: before-3-2
    title: {en: Clients before Kafka 2.8.1, zh: Kafka 2.8.1 之前的客户端}
    set: {cluster.without: [KAFKA-12257]}
    expect: {acked: 30, processed: 10, unseen: 20}
  - name: away
    title: {en: "Billing is paused and misses the change", zh: billing 毫无察觉}
    faults:
      - {at: 4s, do: {pause: billing}, for: 10s}
      - {at: 5s, do: {delete-topic: orders}}
      - {at: 10s, do: {create-topic: {topic: orders}}}
    expect: {acked: 30, lost-delivery: 10, lost-effect: {charge: 10}}
  - name: in-a-group
    title: {en: "With a consumer group", zh: 换成消费者组}
    set: {clients.billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: orders, process: {takes: 1ms, effect: charge, commit: after}}}
    expect: {acked: 30, processed: 30, lost-delivery: 0}
lesson:
  id: same-name
  title: {en: "Deleting and recreating a topic", zh: 主题删掉又重建}
  minutes: 3
  needs: [where-does-it-live]
  terms: [topic, leader-epoch, position]
  show: {views: [stage, logs], nodes: [web-shop, broker-1, billing], metrics: [processed, unseen]}
  steps:
    - say:
        en: "Billing has charged ten orders, and its position is offset {position(billing, orders/0)}. Now an operator deletes the [[topic]]."
        zh: 十笔订单已扣款，billing 接下来要读 {position(billing, orders/0)}。这时有人删除了[[topic]]。
      until: {topic.deleted: {topic: orders}}
      focus: [billing, orders/0]
      pace: express
    - ask:
        en: "The topic is recreated with the same name, and twenty new orders arrive. How many of them does billing charge?"
        zh: 主题以原名重新创建，又来了二十笔新订单。billing 会扣其中几笔？
      answers:
        - text: {en: "Ten: it resumes at offset 10", zh: 十笔：从偏移量 10 继续}
          right: {lost-delivery: 10}
          why: {en: "Billing's old position is not valid in the new log.", zh: billing 记住的位置，新日志并不认得。}
        - text: {en: "All twenty", zh: 全部二十笔}
          right: {unseen: 0, lost-delivery: 0}
        - text: {en: "None", zh: 一笔也不扣}
          right: {unseen: 20}
      hints:
        - {en: "Is billing's old position valid in the new log?", zh: billing 记住的位置，新日志认得吗？}
      until: end
      focus: [billing, orders/0]
      pace: express
      reveal:
        en: "All twenty. Billing's position has a leader epoch that the new log never had, so the position is reset and billing starts over."
        zh: 全部：billing 的位置带着旧的 epoch，新日志里从没有过。位置失效，billing 便从头读起。
    - compare: before-3-2
      from: {fault.fired: {fault: 2}}
      pace: express
      look: [processed, unseen]
      ask:
        en: "Older clients checked only the [[leader-epoch|leader epoch]], which will go from 2 back to 0. How many of the twenty orders do they charge?"
        zh: 旧客户端只看 [[leader-epoch]]：原来是 2，现在是 0。二十笔里它会扣几笔？
      answers:
        - text: {en: "All twenty", zh: 全部二十笔}
          right: {unseen: 0}
        - text: {en: "None", zh: 一笔也不扣}
          right: {unseen: 20}
      reveal:
        en: "None. They ignored the lower epoch as stale and waited forever. Today's Java client sees the new topic ID and accepts the lower epoch."
        zh: 一笔也不扣。它以为小的 epoch 已经过时，一直等更新的。如今 Java 客户端凭主题 ID 接受小的 epoch。
  takeaway:
    en: "A recreated topic is a different topic. Any offsets that were stored under the topic's name must be reset."
    zh: 重新创建的主题是另一个主题。凡是按名字记位置的，都得从头开始。
  practice:
    settings: [auto.offset.reset, delete.topic.enable]
    signs: {en: "After a topic is recreated, consumers stall or skip its first records.", zh: 主题重建之后，消费者停住不动，或者最前面的消息没人处理。}
  simplified: {en: "auto.create.topics.enable is off here. With Kafka's default of true, billing's metadata request would immediately recreate the topic, with one partition and one replica.", zh: "Kafka 默认 auto.create.topics.enable=true：billing 一询问，主题马上又有了，只有一个分区、一份副本。这里把它关掉了。"}
  notes: {en: "Billing detects the change only because the old topic had changed leaders. If the epoch were 0 both before and after, it would resume at offset 10 of the new log. Run the variant in which billing is paused to see that happen. Clients based on librdkafka must be restarted. Ask: who would notice?", zh: billing 能察觉，是因为旧主题换过 Leader：如果前后都是 epoch 0，它会从新日志的偏移量 10 继续。可以再运行 billing 中途离开的变体，正是这样。用 librdkafka 的客户端则要重启。可以追问：谁会发现？}
