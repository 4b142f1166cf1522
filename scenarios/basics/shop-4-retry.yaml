scenario: shop-4-retry
title: {en: "A send fails, and the shop ignores it", zh: 发送失败，商店却没有理会}
summary:
  en: >-
    What should a producer do when a send fails? The request with order 3 is lost, and the shop ignores the error.
    Retries save that order, but write it twice if only the response was lost. An idempotent producer writes it once.
  zh: 发送失败时生产者该怎么办？带着订单 3 的请求丢了，商店却忽略了错误。重试能救回这笔订单；但如果丢的只是响应，重试就会写入两次。幂等生产者只写一次。
group: basics
teaches: [retry, unknown-outcome, idempotent-producer, sequence-number]
source: "Kafka documentation, design, 4.6; KIP-98"
cluster:
  brokers: 1
  topics:
    orders: {partitions: 1}
clients:
  shop:
    producer: {retries: 0, enable.idempotence: false}
    send: {topic: orders, count: 5, start: 1s, every: 500ms}
    on.failure: ignore
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 10ms, effect: charge}
faults:
  - {when: {message.sent: {api: Produce, kind: request}, nth: 3}, do: lose}
expect: {sent: 5, acked: 4, processed: 4, lost-unheard: 1}
variants:
  - name: retries
    title: {en: "With retries", zh: 开启重试}
    set: &retries {clients.shop.producer.retries: 5, 'clients.shop."on.failure"': alarm}
    expect: {acked: 5, processed: 5, retries: 1, dup-log: 0}
  - name: calm
    title: {en: "With retries, and nothing lost", zh: 开启重试，网络正常}
    set: *retries
    faults: []
    expect: {acked: 5, processed: 5, dup-log: 0}
  - name: lost-response
    title: {en: "Not idempotent", zh: 未开启幂等}
    set: *retries
    faults: &lost_response
      - {when: {message.sent: {api: Produce, kind: response}, nth: 3}, do: lose}
    expect: {acked: 5, retries: 1, dup-log: 1, dup-effect: {charge: 1}}
  - name: idempotent
    title: {en: "Idempotent", zh: 开启幂等}
    set: {clients.shop.producer: {retries: 5, enable.idempotence: true}, 'clients.shop."on.failure"': alarm}
    faults: *lost_response
    expect: {acked: 5, retries: 1, dup-log: 0, dup-effect: {charge: 0}}
lesson:
  id: send-and-retry
  title: {en: "4. When a send fails", zh: 四、发送失败了}
  question: {en: "What should the shop do when it gets no response?", zh: 收不到响应时，商店该怎么办？}
  minutes: 6
  needs: [commit-and-crash]
  terms: [request, acknowledged, retry, unknown-outcome, idempotent-producer, sequence-number]
  show: {views: [stage], nodes: [shop], layers: [producer-code], hide: [leaders, requests, watermarks]}
  steps:
    - say:
        en: "send() only puts an order into a buffer. A [[request]] takes it to the broker, and with the response the order is [[acknowledged|acknowledged]]."
        zh: send() 只是把订单放进缓冲区。[[request|请求]]把它送到 Broker，收到响应才算[[acknowledged|已确认]]。
      until: {batch.acknowledged: {record: shop/2}}
      pace: express
    - ask:
        en: "The network will lose the request with order 3. Look at the shop's code and settings. What happens to that order?"
        zh: 网络即将丢掉带着订单 3 的请求。看看商店的代码和配置：这笔订单会怎样？
      answers:
        - text: {en: "It arrives late", zh: 晚一些到达}
          right: {processed: 5}
          why: {en: "With retries=0, nothing sends it again.", zh: retries=0，没有谁会再发一次。}
        - text: {en: "It fails, and the shop raises an alarm", zh: 失败，商店发出告警}
          right: {alarms: ">= 1"}
          why: {en: "The error arrives later, and this code ignores it.", zh: 错误是稍后才返回的，而这段代码忽略了它。}
        - text: {en: "It is dropped, and nobody notices", zh: 被丢弃，而且没人发现}
          right: {lost-unheard: 1}
      until: {record.processed: {record: shop/5}}
      pace: express
      reveal:
        en: "Nobody notices. Always check the result of a send, and raise an alarm or store the order if it has failed."
        zh: 没人发现。一定要检查发送结果：失败了就告警，或者把订单存下来。
    - compare: retries
      pace: express
      look: [processed]
      reveal:
        en: "With retries=5, the producer sends order 3 again. This [[retry]] succeeds, and all five orders are charged."
        zh: 设置 retries=5 后，生产者再发一次订单 3。[[retry]]成功，五笔订单全部扣款。
    - try:
        en: "The shop now retries. Drop one message so that an order is written to the log twice."
        zh: 现在商店会重试。请丢掉网络上的一个报文，让一笔订单在日志里出现两次。
      in: calm
      goal: {dup-log: ">= 1"}
      acts: {allow: [lose], at.most: 1}
      hints:
        - {en: "The shop retries whenever it gets no response. Can that happen after the broker has written the order?", zh: 只要收不到响应，商店就会重试。Broker 已经写入之后，还可能收不到吗？}
        - {en: "Press Drop response, and then click the shop.", zh: 先按“丢弃响应”，再点击 shop。}
      solution:
        - {when: {message.sent: {api: Produce, kind: response}, nth: 3}, do: lose}
      debrief:
        en: "To the shop, a lost response looks just like a lost request: the [[unknown-outcome|outcome is unknown]]. So it sends the order again."
        zh: 在商店看来，响应丢了和请求丢了完全一样，都是[[unknown-outcome]]，所以只能重发。
    - compare: [lost-response, idempotent]
      pace: express
      show: {layers: [producer-code, sequences], hide: [leaders, requests, watermarks, acks]}
      look: [retries, dup-log]
      recap: true
      ask:
        en: "With enable.idempotence=true, the shop numbers what it sends. The response for order 3 is lost. What does the broker do with the repeat?"
        zh: 开启幂等（enable.idempotence）后，商店给消息编号。订单 3 的响应丢了，Broker 怎样处理重发？
      answers:
        - text: {en: "It writes order 3 again", zh: 再写一次订单 3}
          right: {dup-log: 1}
          why: {en: "The broker remembers the numbers that it has written.", zh: Broker 记得自己写过哪些序列号。}
        - text: {en: "It responds with an error", zh: 返回一个错误}
          right: {failed: ">= 1"}
          why: {en: "The order is in the log, so the send has succeeded.", zh: 订单已经在日志里，发送是成功的。}
        - text: {en: "It reports success, and writes nothing", zh: 返回成功，但不再写入}
          right: {dup-log: 0, acked: 5}
      reveal:
        en: "It knows that [[sequence-number]], and writes nothing. This is an [[idempotent-producer]], the default in Kafka's Java client."
        zh: 它认出了这个[[sequence-number]]，不再写入。这就是[[idempotent-producer]]，Java 客户端默认开启。
    - ask:
        en: "The producer is idempotent now. Can billing drop its deduplication table?"
        zh: 生产者已经幂等了，billing 可以去掉去重表吗？
      answers:
        - text: {en: "Yes, each order is in the log once", zh: 可以，每笔订单在日志里只有一条}
          why: {en: "In chapter 3, order 3 was in the log once too.", zh: 第三章里，订单 3 在日志里也只有一条。}
        - text: {en: "No, billing can still read an order twice", zh: 不可以，billing 仍可能读到两次}
          right: true
      reveal:
        en: "No. Idempotence removes only the producer's own retries. A consumer's crash still repeats the work."
        zh: 不可以。生产者幂等只消除它自己重试造成的重复；消费者宕机仍会导致重复处理。
  takeaway:
    en: "Check the result of every send. Retries prevent losses, and idempotence keeps the retries from writing duplicates."
    zh: 检查每次发送的结果。重试防止丢失，幂等防止重试写入重复的消息。
  practice:
    settings: [retries, enable.idempotence, delivery.timeout.ms]
    says: [NETWORK_EXCEPTION, TimeoutException]
  simplified:
    en: "The Java client retries for two minutes by default, and is idempotent. librdkafka, on which most Python and .NET clients are built, retries too, but is not idempotent by default."
    zh: Java 客户端默认重试两分钟，并且开启幂等。多数 Python 和 .NET 客户端基于 librdkafka，它默认也会重试，但不开启幂等。
  notes:
    en: "On the board: draw a request and its response, and cross out first one and then the other. Ask what the shop can see in each case."
    zh: 板书：画出请求和响应，先划掉前者，再划掉后者，问学生商店分别能看到什么。
