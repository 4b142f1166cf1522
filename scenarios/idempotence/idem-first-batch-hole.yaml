scenario: idem-first-batch-hole
title:
  en: "Idempotence doesn't protect a producer's first batch"
  zh: 第一个批次没有保护
summary:
  en: >-
    Why does a new producer get OUT_OF_ORDER_SEQUENCE_NUMBER? A new idempotent producer has five requests in flight, and
    the first is rejected. The leader has no state for this producer yet, so it accepts the second batch as the start of
    the sequence. Every retry of the first batch is now out of order.
  zh: 新的生产者为什么报 OUT_OF_ORDER_SEQUENCE_NUMBER？一个新的幂等生产者有五个请求同时在途，第一个被拒绝。Leader 还不认识这个生产者，便把第二个当成开头。第一个从此再也赶不上了。
group: idempotence
teaches: [idempotent-producer, sequence-number, in-flight]
source: [KAFKA-15591]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 0, delivery.timeout.ms: 10s, request.timeout.ms: 5s}
    send: {topic: orders, count: 5, every: 100us, start: 100ms, key: customer-1, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - when: {message.delivered: {api: Produce, kind: request, from: shop, to: broker-1}, nth: 1}
    do: {answer: NOT_ENOUGH_REPLICAS}
expect: {acked: 4, lost-acked: 0, dup-log: 0, alarms: 1, failed: 1}
variants:
  - name: one-in-flight
    title: {en: One request at a time, zh: 每次只有一个请求在途}
    set: {'clients.shop.producer."max.in.flight.requests.per.connection"': 1}
    expect: {acked: 5, order-log: 0, dup-log: 0}
  - name: sent-again
    title: {en: "The application resends the order", zh: 应用自己重发}
    set: {'clients.shop."on.failure"': resend}
    expect: {acked: 5, dup-log: 0, order-key: 1}
lesson:
  id: the-first-of-five
  title: {en: "OUT_OF_ORDER_SEQUENCE_NUMBER on a new producer", zh: 新生产者与 OUT_OF_ORDER_SEQUENCE_NUMBER}
  minutes: 3
  needs: [the-overtaker]
  terms: [idempotent-producer, sequence-number, in-flight, retry]
  show: {views: [stage, logs], nodes: [shop, broker-1], metrics: [acked, failed], layers: [sequences]}
  steps:
    - say:
        en: "The shop, a new idempotent producer, sends five batches, each with a sequence number. The first is rejected with a retriable error."
        zh: shop 是一个新的幂等生产者，发出五个带序列号的批次。第一个因可重试的错误被拒绝。
      until: {fault.touched: {fault: 0}}
      focus: [shop, broker-1]
      pace: express
    - ask:
        en: "Meanwhile, batch 2 has arrived. The leader has no state for this producer. What does Kafka 4.1 do with batch 2?"
        zh: 这时第二个批次已经到了，而 Leader 从没见过这个 shop。Kafka 4.1 怎么处理 2 号？
      answers:
        - text: {en: "Rejects it: batch 1 is missing", zh: 拒绝：还缺 1 号}
          right: {batch.rejected: {node: broker-1}}
          why: {en: "Without state for this producer, the leader can't tell that a batch is missing.", zh: 不认识的 shop 从几号开始，它无从知道。}
        - text: {en: "Holds it until batch 1 arrives", zh: 先留着，等 1 号来}
          why: {en: "A leader either appends a batch or rejects it. It never holds one for later.", zh: Leader 要么追加，要么拒绝，不会留着。}
        - text: {en: "Appends it", zh: 追加到日志}
          right: {record.appended: {record: shop/2, node: broker-1}}
      hints:
        - {en: "What could the leader compare the sequence number with?", zh: 它能拿什么来比对编号？}
      until: {record.appended: {record: shop/2, node: broker-1}}
      focus: [orders/0]
      reveal:
        en: "The leader appends it as the start of the sequence. From now on, it expects the sequence number that follows batch 2."
        zh: 当成开头，追加了。从现在起，它只等 2 号之后的。
    - ask:
        en: "The shop retries batch 1 with its original sequence number. What happens?"
        zh: 第一笔订单带着原来的编号重发。结果如何？
      answers:
        - text: {en: "It is appended after the others", zh: 追加在其他订单后面}
          right: {acked: 5}
          why: {en: "Its sequence number is lower than the one the leader expects.", zh: 它的编号比 Leader 等的小。}
        - text: {en: "It is rejected until the shop gives up", zh: 一直被拒绝，直到 shop 放弃}
          right: {failed: 1}
        - text: {en: "It is treated as a duplicate and acknowledged", zh: 被当成重复，回复成功}
          right: {batch.deduplicated: {node: broker-1}}
          why: {en: "The leader remembers the last five batches that it appended, and this isn't one of them.", zh: Leader 记得最近写入的批次，这个不在其中。}
      until: {batch.failed: {node: shop}}
      focus: [shop]
      pace: express
      reveal:
        en: "Every retry is rejected until [[delivery-timeout|delivery.timeout.ms]] expires. The leader checks sequences only after it has appended one batch."
        zh: 一次次被拒绝，直到[[delivery-timeout]]。编号只能保护 Leader 已认识的批次之后的内容。
  takeaway:
    en: "Sequence checks start with the first batch that the leader appends. Until then, only a limit of one in-flight request guarantees order."
    zh: 编号从 Leader 收下的第一个批次起才有保护。在那之前，只有“每次一个在途请求”能守住顺序。
  practice:
    settings: [enable.idempotence, max.in.flight.requests.per.connection, delivery.timeout.ms]
    signs: {en: "A new producer's first batch is rejected with OUT_OF_ORDER_SEQUENCE_NUMBER until it fails with a TimeoutException. All later batches succeed.", zh: 新生产者的第一个批次反复报 OUT_OF_ORDER_SEQUENCE_NUMBER，最后以 TimeoutException 失败；后面的却都成功。}
    says: [OUT_OF_ORDER_SEQUENCE_NUMBER, NOT_ENOUGH_REPLICAS]
  simplified: {en: "The rejection is injected. A broker that has just started, or has too few in-sync replicas, also rejects batches with a retriable error.", zh: 这次拒绝是人为制造的；刚启动或副本不足的 Broker 也会这样拒绝。}
  notes: {en: "This happens most often on a newly created topic, when the first batch arrives before the new leader is ready. Kafka 4.5 fixes that case: a partition that has never held a record rejects batch 2. Ask: what other protocols trust the first message that they see?", zh: 最常见于刚创建的主题：第一个批次到的时候，新 Leader 还没准备好。Kafka 4.5 会修好它：从没写过消息的分区会拒绝 2 号。可以追问：还有哪些协议会无条件相信见到的第一条消息？}
