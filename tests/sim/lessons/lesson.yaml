scenario: lesson
title:
  en: Written, answer lost, written again
  zh: 已写入、响应丢失、又写一次
group: duplicates
teaches: [producer, request, retry, idempotent-producer]
source:
  - "Kafka documentation, design, 4.6 Message Delivery Semantics"
  - KIP-98
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false, max.in.flight.requests.per.connection: 1, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 5, every: 10ms, key: customer-1, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - when: {message.sent: {api: Produce, kind: response, to: shop}, nth: 3}
    do: lose
expect:
  sent: 5
  acked: 5
  retries: 1
  lost-acked: 0
  dup-log: 1
  dup-effect: {charge: 1}
  order-log: 0
variants:
  - name: silence
    title: {en: "Nobody is told that the connection is gone", zh: "连接断开而双方不知情"}
    faults:
      - when: {message.sent: {api: Produce, kind: response, to: shop}, nth: 3}
        do: {lose: {notice: silence}}
  - name: idempotence
    title: {en: "With an idempotent producer", zh: "使用幂等生产者"}
    set: {'clients.shop.producer."enable.idempotence"': true}
    expect: {sent: 5, acked: 5, retries: 1, lost-acked: 0, dup-log: 0, dup-effect: {charge: 0}}
lesson:
  id: once-or-twice
  title: {en: The answer that got lost, zh: 丢失的响应}
  minutes: 6
  terms: [retry, acks, unknown-outcome, idempotent-producer]
  show: {views: [stage, logs], nodes: [shop, broker-1, billing], metrics: [retries]}
  steps:
    - say: {en: "Order 3 is written at offset {leo(orders/0) - 1}. The answer is on its way. The [[high-watermark]] is {hw(orders/0)}.", zh: "订单 3 写在 {leo(orders/0) - 1}。"}
      until: {message.sent: {api: Produce, kind: response, to: shop}, nth: 3}
      focus: [shop, broker-1]
    - ask: {en: "The answer is lost. What does the shop do?", zh: "响应丢失了，商店会怎么做？"}
      kind: choice
      answers:
        - {text: {en: Nothing, zh: 什么都不做}, why: {en: "It would not know whether order 3 exists.", zh: "那样它就不知道订单 3 是否写入。"}}
        - {text: {en: Send it again, zh: 再发一次}, right: {batch.retried: {node: shop}}}
      hints: [{en: "What does the shop know?", zh: "商店知道些什么？"}]
      until: {batch.retried: {node: shop}}
      reveal: {en: "It heard nothing, so it asks again. Retries {count(retries)}, dup {count(dup-log)}", zh: "它什么也没听到，于是重发。"}
    - ask: {en: "How many records are in the log then?", zh: "日志里有几条？"}
      kind: number
      answer: leo(orders/0)
      until: {record.appended: {node: broker-1, record: shop/3}, nth: 2}
      reveal: {en: "leo {leo(orders/0)}, dups {count(dup-log)}, effects {count(dup-effect, charge)} at {offset(shop/3)}", zh: "啊"}
    - ask: {en: "Click the broker which leads", zh: "点"}
      kind: point
      answer: leader(orders/0)
      until: end
      reveal: {en: "Charged twice: {count(dup-effect, charge)}, leader {leader(orders/0)}, isr {isr(orders/0)}, lost {count(lost-acked)}", zh: "啊"}
    - compare: idempotence
      look: [dup-log, produce.latency.p99]
      ask: {en: "And with numbered batches?", zh: "如果批次带序号呢？"}
      answers: [{text: {en: One copy, zh: 一份}, right: {dup-log: 0}}, {text: {en: Two, zh: 两份}}]
    - try: {en: "Make order 5 appear twice in the log.", zh: "让订单 5 在日志里出现两次。"}
      goal: {dup-log: ">= 2"}
      acts: {allow: [lose, crash, pause], at.most: 1}
      hints: [{en: "Which message must not arrive?", zh: "哪个报文不能到达？"}]
      solution: [{when: {message.sent: {api: Produce, kind: response, to: shop}, nth: 5}, do: lose}]
      debrief: {en: "One lost answer is enough.", zh: "丢一个响应就够了。"}
    - try: {en: "Now the same with numbered batches.", zh: "现在批次带序号，再试一次。"}
      in: idempotence
      goal: {dup-log: ">= 1"}
      acts: {allow: [lose, crash, pause], at.most: 1}
      impossible: {en: "It cannot be done: the broker knows the number.", zh: "做不到：Broker 认得序号。"}
  takeaway: {en: "No answer is neither yes nor no.", zh: "没有响应，既不是成功也不是失败。"}
  practice:
    settings: [enable.idempotence, acks, delivery.timeout.ms]
    signs: {en: "Retries in the producer's metrics; equal business ids at two offsets.", zh: "重试"}
    says: [REQUEST_TIMED_OUT, NETWORK_EXCEPTION]
