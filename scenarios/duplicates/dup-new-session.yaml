scenario: dup-new-session
title:
  en: "Duplicate record after a producer restart"
  zh: 幂等性随进程结束
summary:
  en: >-
    Does idempotence survive a producer restart? The shop's producer is idempotent, and the shop tracks which orders
    are unacknowledged. It crashes after order 3 is written and before the response arrives. After the restart, it
    resends order 3 with a new producer ID, so the broker cannot detect the duplicate.
  zh: 生产者重启之后，幂等还有效吗？shop 的生产者是幂等的，shop 自己也记着哪些还没有收到响应。订单 3 写入后、响应到达前，它宕机了。重启后它重发订单 3，但此时它是一个新的生产者，Broker 并不认得它。
group: duplicates
teaches: [idempotent-producer, producer-id, retry]
source: "KafkaProducer, avoid application level re-sends"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, max.in.flight.requests.per.connection: 1, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 5, every: 10ms, start: 100ms, key: customer-1, value: "order {n}"}
    on.restart: resend
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - when: {record.appended: {record: shop/3, node: broker-1}}
    do: {crash: shop}
    for: 1s
expect: {lost-acked: 0, dup-log: 1, dup-effect: {charge: 1}}
variants:
  - name: forgetful
    title: {en: "The shop does not resend", zh: shop 不再重发}
    set: {'clients.shop."on.restart"': next}
    expect: {lost-acked: 0, lost-unheard: ">= 0", dup-log: 0, dup-effect: {charge: 0}}
  - name: same-process
    title: {en: "The application resends without a restart", zh: 同一个进程自己重发}
    set:
      'clients.shop."on.failure"': resend
      'clients.shop.producer."delivery.timeout.ms"': 5s
      'clients.shop.producer."request.timeout.ms"': 2s
    faults:
      - after: {record.appended: {record: shop/3, node: broker-1}}
        do: {cut: [shop, brokers]}
        for: 8s
    expect: {lost-acked: 0, dup-log: 1, dup-effect: {charge: 1}}
lesson:
  id: a-new-life
  title: {en: "Idempotence and producer restarts", zh: 幂等与生产者重启}
  minutes: 3
  needs: [once-or-twice]
  terms: [idempotent-producer, producer-id, sequence-number, retry]
  show: {views: [stage, logs], nodes: [shop, broker-1], metrics: [dup-log], layers: [sequences]}
  steps:
    - say:
        en: "This shop's producer is idempotent. Order 3 has just been written, and the shop crashes before the response arrives."
        zh: "这个 shop 的生产者是幂等的。订单 3 刚写入，响应还没到，shop 就宕机了。"
      until: {node.crashed: {node: shop}}
      focus: [shop, broker-1]
      pace: express
    - ask:
        en: "The shop's own list shows order 3 as unacknowledged, so it resends it after the restart. How many times is order 3 in the log?"
        zh: 它自己的清单上写着：订单 3 没有响应。重启后它又发了一次。日志里会有几份？
      answers:
        - text: {en: "Once: the broker recognizes the sequence number", zh: 一份：Broker 认得编号}
          right: {dup-log: 0}
          why: {en: "Sequence numbers belong to a producer ID, and the restarted producer has a new one.", zh: 编号属于某个生产者，而这是一个新的生产者。}
        - text: {en: "Twice", zh: 两份}
          right: {dup-log: 1}
      hints:
        - {en: "The broker tracks sequence numbers per producer. Is this still the same producer?", zh: Broker 记的是谁的编号？}
      until: {record.appended: {record: shop/3, node: broker-1}, nth: 2}
      focus: [orders/0]
      pace: express
      reveal:
        en: "Twice. A restarted producer gets a new [[producer-id|producer ID]], and its sequence numbers start at 0. The broker sees a new record."
        zh: 两份。每次启动都会得到新的[[producer-id|生产者 ID]]，序列号从 0 重新数起。对 Broker 来说，这是陌生人的新消息。
    - compare: forgetful
      pace: express
      look: [acked, dup-log, lost-acked]
      ask:
        en: "Another shop doesn't resend. After the restart, it continues with order 4. Is that better?"
        zh: 另一个 shop 重启后直接从订单 4 继续。这样更好吗？
      answers:
        - text: {en: "Yes, but only by luck: order 3 is in the log once", zh: 这次是的：只有一份，但这是运气}
          right: {dup-log: 0}
        - text: {en: "No: order 3 is missing", zh: 不好：少了订单 3}
          right: {processed: 4}
          why: {en: "Order 3 was written before the crash.", zh: 宕机之前它已经写入了。}
      hints:
        - {en: "Was order 3 written? Did the shop know?", zh: 订单 3 写入了吗？shop 知道吗？}
      reveal:
        en: "Order 3 is in the log once, but only by luck. If the shop had crashed a moment earlier, the order would be lost."
        zh: 只有一份，但靠的是运气：要是宕机再早一瞬，订单 3 就哪里都没有。
  takeaway:
    en: "Idempotence covers only the producer's own retries. After a restart or a second send(), you have to deduplicate by business ID."
    zh: 幂等只覆盖生产者自己的重试。重启之后，或再次调用 send()，就只能按业务 ID 去重。
  practice:
    settings: [enable.idempotence, transactional.id]
    signs: {en: "The same business ID appears at two offsets with different producer IDs. kafka-dump-log shows the producer IDs.", zh: 同一个业务 ID 出现在两个偏移量上，而生产者 ID 不同：用 kafka-dump-log 可以看到。}
  simplified: {en: "The shop stores its list of unacknowledged orders on disk.", zh: shop 把未得到响应的订单记在自己的磁盘上。}
  notes: {en: "Ask: would a transactional.id help? It preserves the producer's identity across restarts and aborts any transaction that the previous instance left open. The application must still decide whether to resend order 3.", zh: 可以追问：用 transactional.id 行不行？它让生产者重启后仍是同一个身份，并结束上次遗留的事务；但订单 3 该不该重发，仍要应用自己知道。}
