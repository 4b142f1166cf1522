scenario: loss-acks0
title:
  en: "Fire and forget with acks=0"
  zh: 发完就忘
summary:
  en: >-
    What can be lost with acks=0? The producer treats a record as delivered as soon as it is sent. The leader crashes
    just before the third request arrives. Records 3, 4 and 5 are lost, and the application gets no error.
  zh: acks=0 会丢消息吗？acks=0 时，请求一离开生产者就算成功。第三个请求快到时 Leader 宕机；第三、四、五条消息都没了，而没有任何人知道。
group: loss
teaches: [acks, producer, leader]
source: ["Kafka documentation, ProducerConfig, acks", KAFKA-955]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 0, enable.idempotence: false, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 5, every: 100us, start: 100ms, key: customer-1, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - when: {message.sent: {api: Produce, kind: request, from: shop}, nth: 3}
    do: {delay: {until: {hw.advanced: {node: broker-1, partition: orders/0, hw: 2}}}}
  - when: {message.delivered: {api: Produce, kind: request, from: shop, to: broker-1}, nth: 3}
    do: {crash: broker-1}
expect:
  sent: 5
  acked: 5
  failed: 0
  alarms: 0
  lost-acked: 3
  lost-silent: ">= 3"
  dup-log: 0
  processed: 2
variants:
  - name: acks-all
    title: {en: With acks=all, zh: 使用 acks=all}
    set: {clients.shop.producer.acks: all, 'clients.shop.producer."max.in.flight.requests.per.connection"': 1}
    faults:
      - when: {message.delivered: {api: Produce, kind: request, from: shop, to: broker-1}, nth: 3}
        do: {crash: broker-1}
    expect: {sent: 5, acked: 5, failed: 0, lost-acked: 0, dup-log: 0, processed: 5, reaches: [leader.elected, batch.retried]}
lesson:
  id: no-answer-wanted
  title: {en: "acks=0: sending without acknowledgments", zh: acks=0：不等响应}
  minutes: 3
  needs: [when-is-it-safe]
  terms: [acks, producer, leader, at-most-once]
  show: {views: [stage, logs], nodes: [shop, broker-1, billing], metrics: [lost-acked]}
  steps:
    - say:
        en: "With [[acks|acks]]=0, the shop treats an order as delivered as soon as it is sent. It already counts all five as delivered."
        zh: 使用 [[acks]]=0 时，订单一发出就算完成。五笔都已经“完成”了。
      until: {record.appended: {record: shop/2, node: broker-1}}
      focus: [shop]
      pace: express
    - ask:
        en: "The leader crashes just before the third request arrives. How many of the five orders will billing ever read?"
        zh: 第三个请求快到时，Leader 宕机了。这五笔订单最终有几笔能被读到？
      kind: number
      answer: leo(orders/0)
      hints:
        - {en: "Can the shop retry an order if it doesn't know that the order was lost?", zh: 没人发现缺了，又有谁会重发呢？}
      until: {leader.started: {partition: orders/0, node: broker-2}}
      focus: [orders/0, billing]
      pace: express
      reveal:
        en: "The other orders were lost with the connection. The shop expects no response, so it never retries them."
        zh: 其余的随连接一起没了；shop 没要响应，也就什么都没发现。
    - compare: acks-all
      pace: express
      look: [acked, retries, lost-acked, processed]
      ask:
        en: "Now the shop uses [[acks|acks]]=all and max.in.flight.requests.per.connection=1. The leader crashes at the same point. How many orders are read?"
        zh: 换成 [[acks]]=all，每次一个请求，Leader 在同一处宕机。最后读到几笔？
      answers:
        - text: {en: "All five", zh: 五笔全部}
          right: {processed: 5}
        - text: {en: "Two, as before", zh: 还是两笔}
          right: {processed: 2}
          why: {en: "This time the shop waits for responses and notices that one is missing.", zh: 这次 shop 在等响应，少了一个就会发现。}
        - text: {en: "Four: the third is lost", zh: 四笔：第三笔丢了}
          right: {processed: 4}
          why: {en: "The producer retries a request that gets no response.", zh: 没得到响应的会重发。}
      reveal:
        en: "All five. The third request got no response, so the shop resent it to the new leader."
        zh: 全部：第三笔没有响应，于是重新发给了新 Leader。
  takeaway:
    en: "Use acks=0 only for data you can afford to lose. The producer cannot tell whether a record was written."
    zh: acks=0 只适合丢了也无妨的数据：丢了也不会有人告诉你。
  practice:
    settings: [acks, enable.idempotence]
    signs: {en: "Gaps in metrics or logs around broker restarts, with no errors in the producer.", zh: Broker 重启前后数据出现缺口，而发送方没有任何错误。}
  simplified: {en: "The five orders are sent within half a millisecond. The third request is delayed slightly, so that the crash happens just before it arrives.", zh: 五笔订单在半毫秒内发出；第三个请求被稍稍推迟，好让宕机正好发生在它到达之前。}
  notes: {en: "Ask: which of your data could you safely send this way?", zh: 可以追问：你们哪些数据可以这样发？}
