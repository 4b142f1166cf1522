scenario: client-wrong-topic
title:
  en: A record written to the wrong topic
  zh: 消息写进了错误的主题
summary:
  en: >-
    What happens to a batch that expires in the producer? Three orders are delayed by a paused broker and then by a
    slow link. After five seconds, the shop expires them and reuses their buffers for three refunds. But the last
    request has not been sent yet. It still names the orders topic, and its buffer now holds a refund, which billing
    charges as an order. The Java client had this bug until 4.1.2.
  zh: 超时放弃的批次去哪了？三笔订单先遇上 Broker 卡住，又赶上线路很慢。五秒后 shop 放弃它们，把内存拿去装三笔退款。可最后一笔订单还没发出去：信封上写着 orders，里面的信已经换成退款，于是 billing 照样扣款。Kafka 自己的客户端直到 4.1.2 才修好。
group: clients
teaches: [producer, topic, unknown-outcome]
source: [KAFKA-19012, KAFKA-17862]
cluster:
  brokers: 3
  without: [KAFKA-19012]
  topics:
    orders: {partitions: 1, replicas: [[1]]}
    refunds: {partitions: 1, replicas: [[2]]}
clients:
  shop:
    producer: {bootstrap.servers: broker-2, acks: all, enable.idempotence: false, linger.ms: 0, batch.size: 64KiB, request.timeout.ms: 5s, delivery.timeout.ms: 5s}
    send:
      - {topic: orders, count: 3, every: 10ms, start: 1s, size: 60000B}
      - {topic: refunds, count: 3, every: 10ms, start: 6100ms, size: 60000B}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - {at: 900ms, do: {pause: broker-1}, for: 2s}
  - {at: 2800ms, do: {slow: {between: [shop, broker-1], bandwidth: 18KB/s}}, for: 20s}
expect: {phantom: 1, failed: 1}
variants:
  - name: today
    title: {en: Since Kafka 4.1.2, zh: Kafka 4.1.2 起}
    set: {cluster.without: []}
    expect: {phantom: 0}
lesson:
  id: the-wrong-letter
  title: {en: "Expired batches and buffer reuse", zh: 超时的批次与缓冲区重用}
  minutes: 3
  needs: [once-or-twice]
  terms: [producer, topic, unknown-outcome]
  show: {views: [stage, logs], nodes: [shop, broker-1, billing], metrics: [phantom]}
  steps:
    - say:
        en: "The shop sends three orders to broker-1 over a very slow link. After five seconds, they expire. The third is still queued for the link."
        zh: 三笔订单正发往 broker-1，线路却慢得出奇。过了五秒，shop 不再等了，而第三笔还在排队等着上线路。
      until: {batch.failed: {partition: orders/0}, nth: 3}
      focus: [shop, broker-1]
      pace: express
    - ask:
        en: "The shop reuses the orders' buffers to send three refunds to another [[topic]]. What will the third record in the orders log be?"
        zh: shop 接着要把三笔退款发到另一个[[topic]]，就用了原先装订单的内存。orders 的日志里，第三条会是什么？
      answers:
        - text: {en: "Nothing: order 3 expired", zh: 没有第三条：订单 3 已经放弃了}
          right: {processed: 2}
          why: {en: "Its request is still queued for sending. Expiring the batch doesn't cancel it.", zh: 它的请求还在等着发出，没有人把它撤回。}
        - text: {en: "Order 3, late", zh: 迟到的订单 3}
          right: {processed: 3, phantom: 0}
          why: {en: "Its request is sent, but what is in its buffer now?", zh: 请求确实发出去了，可那块内存里现在装着什么？}
        - text: {en: "A refund", zh: 一笔退款}
          right: {phantom: 1}
      hints:
        - {en: "The request already has the topic name, but it only points to the buffer that holds the records.", zh: 请求里的主题名已经写好，消息内容却只是指向一块缓冲区。}
      until: {record.effect: {partition: orders/0}, nth: 3}
      focus: [broker-1, billing]
      pace: express
      reveal:
        en: "A refund, which billing charges as an order. The checksum doesn't help: it covers the batch, not the topic name."
        zh: 是一笔退款，而 billing 照样扣了款。校验和也帮不上忙：它只覆盖批次，不含主题名。
    - compare: today
      pace: express
      look: [phantom]
      ask:
        en: "Since 4.1.2, the Java client reuses a buffer only after its request completes. What is the third record now?"
        zh: 4.1.2 起，Kafka 客户端要等请求有了结果，才会重用那块内存。现在第三条是什么？
      answers:
        - text: {en: "A refund", zh: 一笔退款}
          right: {phantom: 1}
        - text: {en: "Order 3, late", zh: 迟到的订单 3}
          right: {phantom: 0}
      reveal:
        en: "Order 3. It was written even though it had expired. A timeout means that the outcome is unknown."
        zh: 是订单 3。shop 当时说它结果未知，确实如此。
  takeaway:
    en: "Expiring a batch doesn't cancel its request. The producer must not reuse a buffer while its request may still be in flight."
    zh: 批次超时不等于撤回请求。只要请求还可能在途，生产者就不能重用它的缓冲区。
  practice:
    settings: [delivery.timeout.ms, buffer.memory]
    signs: {en: "Consumers read records that belong to another topic, shortly after a producer reports expired batches.", zh: 消费者读到本该属于别的主题的消息，而生产者刚报告过批次超时。}
  simplified: {en: "The two records have the same size here; otherwise, the broker would reject the corrupt batch. The link is slow for several seconds, not just briefly.", zh: 这里两条消息一样长；若长短不同，Broker 会拒收这种混杂的内容。线路也慢了好几秒，而不是一瞬间。}
  notes: {en: "The bug was in Kafka for more than ten years. It caused misrouted records from 2.8 until the fix in 4.1.2. Ask: which parts of a request would you protect with a checksum?", zh: 这个错误在 Kafka 里存在了十多年，从 2.8 版开始造成危害，到 4.1.2 才修好。可以追问：校验和应该保护消息的哪些部分？}
