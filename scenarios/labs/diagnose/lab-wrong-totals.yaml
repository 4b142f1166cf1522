scenario: lab-wrong-totals
title: &title {en: "Diagnose it: the totals do not match", zh: "诊断它：总数对不上"}
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false, linger.ms: 0}
    send: {topic: orders, count: 8, every: 200ms, start: 4s, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 30000}
    subscribe: orders
    process: {takes: 10ms, effect: charge, commit: after}
expect: {processed: 8}
# A title of its own would give a variant away.
variants:
  - name: case-1
    title: *title
    faults: [{when: {message.sent: {api: Produce, kind: response}, nth: 4}, do: lose}]
    expect: {}
  - name: case-2
    title: *title
    faults: [{when: {message.sent: {api: Produce, kind: request}, nth: 4}, do: lose}]
    expect: {}
  - name: case-3
    title: *title
    faults: [{when: {record.effect: {record: shop/4}}, do: {crash: billing}, for: 2s}]
    expect: {}
  - name: case-4
    title: *title
    faults: [{when: {record.sent: {record: shop/3}}, do: {pause: [broker-2, broker-3]}, for: 2s}, {when: {record.sent: {record: shop/6}}, do: {crash: broker-1}, for: 20s}]
    expect: {lost-acked: 2}
  - name: case-5
    title: *title
    faults: [{when: {message.sent: {api: Produce, kind: request}, nth: 4}, do: {answer: INVALID_RECORD}}]
    expect: {failed: 1}
lesson:
  title: *title
  question: {en: "Where were orders lost or duplicated?", zh: "订单是在哪里丢失或重复的？"}
  minutes: 5
  show: {views: [stage]}
  lab:
    vary:
      clients.shop.send.count: [8, 10, 12]
    symptoms: [sent, acked, retries, polled]
  steps:
    - say: {en: "The shop uses acks=1 and retries, without idempotence. Billing commits after it charges. Compare their counters.", zh: "shop 使用 acks=1，会重试，没有幂等。billing 扣款后才提交。比较它们的计数。"}
    - ask: {en: "Which fault explains these symptoms? Only your first answer counts.", zh: "哪种故障能解释这些症状？只记第一次作答。"}
      until: end
      pace: express
      answers:
        - variant: case-1
          text: {en: "A Produce response was lost", zh: "一个 Produce 响应丢了"}
          why: {en: "The shop then retries, and billing gets one order too many.", zh: "那样 shop 会重试，billing 会多收到一个订单。"}
        - variant: case-2
          text: {en: "A Produce request was lost", zh: "一个 Produce 请求丢了"}
          why: {en: "The shop then retries, and the totals still match.", zh: "那样 shop 会重试，总数仍然一致。"}
        - variant: case-3
          text: {en: "Billing crashed before a commit", zh: "billing 在提交前宕机了"}
          why: {en: "Billing then reads an order twice, although the shop has not retried.", zh: "那样即使 shop 没有重试，billing 也会把一个订单读两遍。"}
        - variant: case-4
          text: {en: "The leader crashed while its followers lagged", zh: "Follower 落后时 Leader 宕机了"}
          why: {en: "Billing then gets fewer orders than were acknowledged.", zh: "那样 billing 收到的订单会少于已确认的。"}
        - variant: case-5
          text: {en: "The broker rejected an order as invalid", zh: "Broker 认为一个订单无效而拒收"}
          why: {en: "One order is then never acknowledged, and never retried.", zh: "那样会有一个订单既得不到确认，也不会重试。"}
      hints:
        - {en: "Follow an order: sent, acknowledged, consumed. Where does the count change?", zh: "跟着订单走：发送、确认、消费。数目在哪一步变了？"}
      reveal: {en: "The first counter that differs shows where to look, and the retries show whether the producer noticed.", zh: "第一个对不上的计数指出该查哪里，重试次数说明生产者是否察觉。"}
  takeaway: {en: "Count records at every stage. The same duplicate charge can come from the producer or from the consumer.", zh: "在每个环节都计数。同样的重复扣款，可能来自生产者，也可能来自消费者。"}
