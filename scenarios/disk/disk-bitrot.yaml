scenario: disk-bitrot
title:
  en: "Bit rot: a bit flips on disk"
  zh: 磁盘上翻转了一位
summary:
  en: >-
    What detects a flipped bit on disk? The broker doesn't: it sends the stored bytes without checking them. The Java
    consumer finds the checksum mismatch, and stops at that order instead of skipping it. librdkafka checks only if you
    set check.crcs=true.
  zh: 磁盘上翻转了一位，谁会发现？Broker 不会：它原样发出字节。Java 消费者发现校验和不对，于是停在这笔订单上，而不是跳过它。librdkafka 要设了 check.crcs=true 才会校验。
group: disk
teaches: [record-batch, offset, replica]
source: [KAFKA-5211, "Kafka documentation, consumer settings, check.crcs"]
cluster:
  brokers: 2
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 10, every: 20ms, start: 500ms, key: customer-1, value: "order {n}"}
  billing:
    start: 2s
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - {at: 1s, do: {disk.corrupt: {node: broker-1, partition: orders/0, offset: 4}}}
expect: {acked: 10, processed: 4, lost-acked: 1, lost-silent: 0, waiting: 5, reaches: [application.stopped]}
variants:
  - name: before-kafka-5211
    title: {en: "The consumer skips the corrupt batch", zh: 消费者跳过损坏的批次}
    set: {cluster.without: [KAFKA-5211]}
    expect: {acked: 10, processed: 9, lost-acked: 1, lost-silent: 1}
  - name: other-copy
    title: {en: "The other replica becomes the leader", zh: 换另一个副本当 Leader}
    faults:
      - {at: 1s, do: {disk.corrupt: {node: broker-1, partition: orders/0, offset: 4}}}
      - {at: 1.5s, do: {elect: {partition: orders/0, leader: broker-2}}}
    expect: {acked: 10, processed: 10, poll-skip: 0, lost-acked: 0}
lesson:
  id: one-bit
  title: {en: "Disk corruption and checksums", zh: 磁盘损坏与校验和}
  minutes: 4
  needs: [half-an-order]
  terms: [record-batch, leader, replica]
  show: {views: [stage], nodes: [broker-1, broker-2, billing]}
  steps:
    - say:
        en: "Two brokers store ten orders. On the [[leader|leader]]'s disk, one bit of order 5 flips, shown as a crack. No error is reported."
        zh: 两个 Broker 上各有十笔订单。[[leader]] 的盘上，订单 5 有一位翻转了（裂纹），无人知晓。
      until: {disk.damaged: {node: broker-1}}
      focus: [broker-1]
      pace: express
    - ask:
        en: "Billing, a Java consumer, starts and reads from the beginning. Which orders does it charge?"
        zh: billing 是 Java 消费者，它启动后从头读起。它会给哪些订单扣款？
      answers:
        - text: {en: "All ten: the broker gets order 5 from the other replica", zh: 十笔都扣：Broker 会从另一个副本取订单 5}
          right: {processed: 10}
          why: {en: "A broker doesn't verify the batches that it sends.", zh: Broker 不检查自己发出的内容。}
        - text: {en: "1 to 4, and then it stops", zh: 1 到 4，然后停下}
          right: {processed: 4}
        - text: {en: "All but order 5", zh: 除了订单 5 都扣}
          right: {processed: 9}
          why: {en: "That would silently skip an order.", zh: 那就少了一笔，还没人知道。}
      hints:
        - {en: "Each batch has a checksum. Which side decodes the batch when it is fetched?", zh: 每个批次都有校验和。是谁拆开批次？}
      until: end
      focus: [broker-1, billing]
      pace: express
      reveal:
        en: "The fifth [[record-batch|batch]] fails its checksum. Billing stops there with an error, and an operator must decide what to do."
        zh: 第五个[[record-batch|批次]]的校验和不对。billing 报错停下，等人来决定。
    - compare: other-copy
      focus: [billing]
      look: [processed]
      pace: express
      ask:
        en: "This time, an operator makes broker-2 the leader before billing starts. How many orders are charged?"
        zh: 再来一次，不过 billing 启动前，运维让 broker-2 当了 Leader。会扣几笔？
      answers:
        - text: {en: "Four: the corruption was replicated", zh: 四笔：损坏也被复制了}
          right: {processed: 4}
          why: {en: "broker-2 replicated order 5 before it was corrupted.", zh: broker-2 复制订单 5 时，它还是完好的。}
        - text: {en: Nine, zh: 九笔}
          right: {processed: 9}
          why: {en: "Nothing is skipped.", zh: 不会跳过任何一笔。}
        - text: {en: "All ten", zh: 十笔}
          right: {processed: 10}
      hints:
        - {en: "Which broker has the crack?", zh: 裂纹在哪个 Broker 上？}
      reveal:
        en: "All ten, read from the intact [[replica|replica]]. The corruption on broker-1 remains, because Kafka doesn't compare its replicas."
        zh: 十笔，都来自完好的[[replica]]。broker-1 上的裂纹还在：Kafka 不比对副本。
  takeaway:
    en: "A checksum lets a client detect corruption, and a second replica lets you recover from it. Kafka doesn't repair it automatically."
    zh: 校验和让损坏暴露出来，第二个副本让它可以修复；但都不会自动修复。
  practice:
    settings: [check.crcs]
    signs: {en: "Every consumer group that verifies checksums stops at the same offset in one partition. The Java client verifies them by default; librdkafka defaults to check.crcs=false.", zh: 会检查校验和的组都停在同一个分区的同一个偏移量。Java 客户端默认检查；librdkafka 默认 check.crcs=false。}
    says: [CORRUPT_MESSAGE]
  notes:
    en: "In the variant before-kafka-5211, the consumer throws once and then skips the batch, and the application swallows the exception. Ask: which is worse for a bank, stopping or skipping?"
    zh: 变体 before-kafka-5211 里，消费者抛一次异常就接着读，而应用吞掉了异常。可以追问：对银行来说，哪一种更糟？
