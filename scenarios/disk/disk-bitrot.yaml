scenario: disk-bitrot
title:
  en: A bit turns over on the disk
  zh: 磁盘上翻转了一位
summary:
  en: >-
    Who notices when a bit turns over on a disk? Not the broker: it sends its bytes as they lie. The consumer finds the
    wrong checksum, and stops at that order rather than going on without it.
  zh: 磁盘上翻转了一位，谁会发现？Broker 不会：它原样发出字节。消费者发现校验和不对，于是停在这笔订单上，而不是跳过它。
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
expect: {acked: 10, processed: 4, lost-acked: 1, lost-silent: 0, reaches: [application.stopped]}
variants:
  - name: before-kafka-5211
    title: {en: A consumer that reads on, zh: 继续往下读的消费者}
    set: {cluster.without: [KAFKA-5211]}
    expect: {acked: 10, processed: 9, lost-acked: 1, lost-silent: 1}
  - name: other-copy
    title: {en: The other copy leads, zh: 换另一个副本当 Leader}
    faults:
      - {at: 1s, do: {disk.corrupt: {node: broker-1, partition: orders/0, offset: 4}}}
      - {at: 1.5s, do: {elect: {partition: orders/0, leader: broker-2}}}
    expect: {acked: 10, processed: 10, poll-skip: 0, lost-acked: 0}
lesson:
  id: one-bit
  title: {en: One bit, zh: 一位之差}
  minutes: 4
  needs: [half-an-order]
  terms: [record-batch, leader, replica]
  show: {views: [stage], nodes: [broker-1, broker-2, billing]}
  steps:
    - say:
        en: "Ten orders lie on two brokers. On the disk of the [[leader]] one bit of order 5 turns over: the crack. Nobody is told."
        zh: 两个 Broker 上各有十笔订单。[[leader]] 的盘上，订单 5 有一位翻转了（裂纹），无人知晓。
      until: {disk.damaged: {node: broker-1}}
      focus: [broker-1]
      pace: express
    - ask:
        en: "billing starts, and reads from the beginning. Which orders does it charge?"
        zh: billing 启动，从头读起。它会给哪些订单扣款？
      answers:
        - text: {en: "All ten: the broker takes order 5 from the other copy", zh: 十笔都扣：Broker 会从另一个副本取订单 5}
          right: {processed: 10}
          why: {en: "A broker does not look at what it sends.", zh: Broker 不检查自己发出的内容。}
        - text: {en: "1 to 4, and then it stops", zh: 1 到 4，然后停下}
          right: {processed: 4}
        - text: {en: "All but order 5", zh: 除了订单 5 都扣}
          right: {processed: 9}
          why: {en: "Then an order would be missing, and nobody would know.", zh: 那就少了一笔，还没人知道。}
      hints:
        - {en: "Each batch has a checksum. Who unpacks the batch?", zh: 每个批次都有校验和。是谁拆开批次？}
      until: {record.processed: {node: billing, record: shop/4}}
      focus: [broker-1, billing]
      pace: express
      reveal:
        en: "The checksum of the fifth [[record-batch|batch]] is wrong. billing stops there with an error, and a person has to decide."
        zh: 第五个[[record-batch|批次]]的校验和不对。billing 报错停下，等人来决定。
    - compare: other-copy
      focus: [billing]
      look: [processed]
      pace: express
      ask:
        en: "The same again, but an operator lets broker-2 lead before billing starts. How many orders are charged?"
        zh: 再来一次，不过 billing 启动前，运维让 broker-2 当了 Leader。会扣几笔？
      answers:
        - text: {en: "Four: the damage was copied", zh: 四笔：损坏也被复制了}
          right: {processed: 4}
          why: {en: "broker-2 copied order 5 while it was whole.", zh: broker-2 复制订单 5 时，它还是完好的。}
        - text: {en: Nine, zh: 九笔}
          right: {processed: 9}
          why: {en: "Nothing is skipped.", zh: 不会跳过任何一笔。}
        - text: {en: "All ten", zh: 十笔}
          right: {processed: 10}
      hints:
        - {en: "On which broker is the crack?", zh: 裂纹在哪个 Broker 上？}
      reveal:
        en: "All ten, from the whole [[replica]]. The crack on broker-1 stays: Kafka does not compare its copies."
        zh: 十笔，都来自完好的[[replica]]。broker-1 上的裂纹还在：Kafka 不比对副本。
  takeaway:
    en: "A checksum makes damage loud, and a second copy makes it mendable. Neither mends it by itself."
    zh: 校验和让损坏暴露出来，第二个副本让它可以修复；但都不会自动修复。
  practice:
    settings: [check.crcs]
    signs: {en: "Every group stops at the same offset of one partition.", zh: 每个组都停在同一个分区的同一个偏移量。}
    says: [CORRUPT_MESSAGE]
  notes:
    en: "The variant before-kafka-5211 has a consumer that throws once and then reads on, in an application that swallows the exception. Ask: which is worse for a bank?"
    zh: 变体 before-kafka-5211 里，消费者抛一次异常就接着读，而应用吞掉了异常。可以追问：对银行来说，哪一种更糟？
