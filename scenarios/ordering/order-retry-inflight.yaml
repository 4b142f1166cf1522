scenario: order-retry-inflight
title:
  en: "A retry reorders records"
  zh: 重试被后来者超过
summary:
  en: >-
    Can a retry reorder records? Five requests are in flight at the same time. The second is rejected and retried
    after the next three were appended. The application sees no error, but the second record ends up last in the log.
  zh: 重试会打乱顺序吗？五个请求同时在途。第二个被拒绝后重发，排到了另外三个之后；谁也没看到错误，日志里第二条却成了最后一条。
group: ordering
teaches: [retry, in-flight, idempotent-producer]
source: [KAFKA-3197, KAFKA-5494, "Kafka documentation, ProducerConfig, max.in.flight.requests.per.connection"]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false, max.in.flight.requests.per.connection: 5, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 5, every: 100us, start: 100ms, key: customer-1, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - when: {message.delivered: {api: Produce, kind: request, from: shop, to: broker-1}, nth: 2}
    do: {answer: NOT_ENOUGH_REPLICAS}
expect:
  acked: 5
  failed: 0
  retries: 1
  order-log: 3
  order-key: 1
  dup-log: 0
  lost-acked: 0
variants:
  - name: one-in-flight
    title: {en: "One request in flight", zh: 每次只有一个请求在途}
    set: {'clients.shop.producer."max.in.flight.requests.per.connection"': 1}
    expect: {acked: 5, failed: 0, retries: 1, order-log: 0, order-key: 0, dup-log: 0, lost-acked: 0}
  - name: idempotence
    title: {en: With an idempotent producer, zh: 使用幂等生产者}
    set: {'clients.shop.producer."enable.idempotence"': true}
    expect: {acked: 5, failed: 0, retries: ">= 1", order-log: 0, order-key: 0, dup-log: 0, lost-acked: 0}
lesson:
  id: the-overtaker
  title: {en: "Retries and message ordering", zh: 重试会打乱顺序吗}
  minutes: 6
  needs: [one-line-for-all]
  terms: [retry, in-flight, idempotent-producer, sequence-number]
  show: {views: [stage, logs], nodes: [shop, broker-1], metrics: [order-log, retries]}
  steps:
    - say:
        en: "There is one producer, one partition and one thread. Idempotence is off, and the shop sends five orders without waiting for responses."
        zh: "一个生产者、一个分区、一个线程，没开幂等。五笔订单同时发出，shop 不等前一笔的响应。"
      until: {message.sent: {api: Produce, kind: request, from: shop}, nth: 5}
      focus: [shop]
      pace: express
    - ask:
        en: "The leader rejects the second request with a retriable error. In what sequence will the five orders appear in the log?"
        zh: 第二笔被 Leader 暂时拒绝：这是个稍后就能恢复的错误。五笔在日志里会怎么排？
      answers:
        - text: {en: "1 2 3 4 5", zh: "1 2 3 4 5"}
          right: {order-log: 0}
          why: {en: "Orders 3, 4 and 5 were already in flight.", zh: 后面三笔已经在路上了。}
        - text: {en: "1 3 4 5 2", zh: "1 3 4 5 2"}
          right: {order-log: 3}
        - text: {en: "1 3 4 5, without 2", zh: "1 3 4 5，没有 2"}
          right: {failed: ">= 1"}
          why: {en: "The producer resends a request that fails with a retriable error.", zh: 临时错误会重试。}
      hints:
        - {en: "Does the leader hold back orders 3, 4 and 5?", zh: Leader 会让 3、4、5 等着吗？}
      until: {record.appended: {record: shop/2, node: broker-1}}
      focus: [orders/0]
      reveal:
        en: "Order 2 is last, because its [[retry]] arrived after orders 3, 4 and 5. The application saw no error."
        zh: 订单 2 排在比它晚发的后面：它在[[retry]]时被超过了，而且没有任何报错。
    - compare: one-in-flight
      pace: express
      look: [order-log, produce.latency.p50]
      until: {record.appended: {record: shop/2}}
      ask:
        en: "Now the shop waits for each response before it sends the next order. Order 2 is rejected again. What happens?"
        zh: 另一个 shop 要等前一笔得到响应，才发下一笔。它的订单 2 也被拒绝一次。结果如何？
      answers:
        - text: {en: "The log is in order, with no extra latency", zh: 有序，而且一样快}
          right: {order-log: 0, metrics: {produce.latency.p50: "< 20ms"}}
          why: {en: "Orders 3, 4 and 5 can't be sent until order 2 succeeds.", zh: 订单 2 没通过，3、4、5 就不能出发。}
        - text: {en: "Order 2 is last again", zh: 订单 2 还是排到最后}
          right: {order-log: ">= 1"}
          why: {en: "No other request is in flight, so none can get ahead of it.", zh: 路上没有别人，谁来超过它？}
        - text: {en: "The log is in order, but most orders wait", zh: 有序，但大多数都在等}
          right: {order-log: 0, metrics: {produce.latency.p50: ">= 20ms"}}
      hints:
        - {en: "Where are orders 3, 4 and 5 while order 2 is retried?", zh: 订单 2 重试时，3、4、5 在哪里？}
      reveal:
        en: "With one request in flight, the log stays in order. But every request waits for the previous one, even when there are no errors."
        zh: 有序：在途的只有一个请求，谁也超不过谁。但每一笔都得等前一笔，不出错时也一样。
    - compare: idempotence
      pace: express
      look: [order-log, retries, failed]
      until: {batch.retried: {record: shop/5}}
      ask:
        en: "Five requests are in flight again, but idempotence gives each batch a sequence number. 3 arrives before 2. What does the leader do with 3?"
        zh: 仍有五个请求在途，但幂等让每个批次带上序列号。3 比 2 先到，Leader 会怎么处理 3？
      answers:
        - text: {en: "It rejects it, and the shop retries", zh: 拒绝它，由 shop 再发一次}
          right: {order-log: 0, retries: ">= 2"}
        - text: {en: It appends it, zh: 照样追加}
          right: {order-log: ">= 1"}
          why: {en: "The leader accepts only the next sequence number.", zh: 它只收紧接着上一个的编号。}
        - text: {en: "It silently discards it", zh: 把它丢掉}
          right: {failed: ">= 1"}
          why: {en: "The leader reports a gap in sequence numbers to the producer as an error.", zh: 出现缺口会报错，生产者会知道。}
      show: {layers: [sequences]}
      reveal:
        en: "It rejects 3, 4 and 5 because of the gap. The shop resends them after 2, so ordering is preserved with five requests in flight."
        zh: 3、4、5 都被拒绝：编号有缺口。它们跟在 2 后面重新到来。五个在途，顺序不乱。
    - try:
        en: "Your turn. Idempotence is off, and three orders got ahead of order 2. Reject or drop one more request to cause more reordering."
        zh: 轮到你了。幂等已关闭，有三笔订单超过了订单 2。再拒绝或丢弃一个请求，造成更多乱序。
      goal: {order-log: ">= 4", acked: 5}
      acts: {allow: [answer, lose], at.most: 1}
      hints:
        - {en: "Look at the five requests in flight. Three got ahead of order 2. Which other order could fall behind?", zh: 看在途的五个请求：订单 2 被三笔超过了。还有谁也能被超过？}
        - {en: "A rejected batch is retried, so it is appended after the accepted ones.", zh: 被拒绝的要重发，排到已收下的后面。}
        - {en: "Pause before the first request arrives, and use Other action to respond to the request for order 3 with an error.", zh: 在第一个请求到达之前停下，用“其他操作”对订单 3 的请求返回错误。}
      solution:
        - when: {message.delivered: {api: Produce, kind: request, from: shop, to: broker-1}, nth: 3}
          do: {answer: NOT_ENOUGH_REPLICAS}
      debrief:
        en: "Without idempotence, a retried batch is appended after later batches that succeeded. A broker restart can cause many retries."
        zh: 不开启幂等时，重试的批次会排在后发却先成功的批次之后。Broker 重启会引发大量重试。
    - try:
        en: "Now idempotence is on. Swap any two orders in the log."
        zh: 现在开启了幂等。请让日志中的任意两笔订单颠倒。
      in: idempotence
      goal: {order-log: ">= 1"}
      acts: {allow: [lose, crash], at.most: 1}
      hints:
        - {en: "Watch the leader. What does it do with order 3 while order 2 is missing?", zh: 看 Leader：订单 2 还没到时，它怎么处理订单 3？}
        - {en: "Drop the request for order 2, and see which order is appended first.", zh: 弄丢订单 2 的请求，看日志里谁在前。}
      impossible:
        en: "It can't be done. The leader checks sequence numbers, so it appends order 3 only after order 2."
        zh: 做不到：没有 2 号，Leader 就不会追加 3 号。
  takeaway:
    en: "Retries can reorder records. To prevent that, use an idempotent producer or allow only one request in flight."
    zh: 重试会造成乱序。每次只有一个在途请求，或给批次编号（幂等生产者），都能保住顺序。
  practice:
    settings: [enable.idempotence, max.in.flight.requests.per.connection, retries]
    signs:
      en: "Events with the same key are out of order just after a broker restart, and record-retry-rate is above zero."
      zh: Broker 重启前后，同一个键的事件顺序颠倒；record-retry-rate 大于零。
    says: [NOT_ENOUGH_REPLICAS, OUT_OF_ORDER_SEQUENCE_NUMBER]
  simplified: {en: "The error is injected for a single request.", zh: 这次拒绝是人为安排的，只针对一个请求。}
  notes:
    en: "Ask: why do the defaults (five requests in flight, with idempotence) give both high throughput and ordering?"
    zh: 可以追问：默认配置（五个请求在途，开启幂等）为什么既快又有序？
