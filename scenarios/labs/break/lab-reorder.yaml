scenario: lab-reorder
title: &title {en: "Break it: reorder one partition", zh: "弄坏它：打乱一个分区的顺序"}
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 5, every: 100us, start: 100ms, key: customer-1, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
expect: {acked: 5, order-log: 0}
lesson:
  title: *title
  question: {en: "Can orders with the same key overtake each other?", zh: "同一个键的订单会互相超车吗？"}
  minutes: 10
  show: {views: [stage]}
  lab:
    vary:
      clients.shop.send.start: [100ms, 630ms, 1160ms, 1690ms, 2220ms, 2750ms, 3280ms, 3810ms]
      cluster.topics.orders.replicas: ["[[1, 2, 3]]", "[[2, 3, 1]]", "[[3, 1, 2]]"]
    cases:
      - try: {en: "Make exactly one order overtake an earlier one, without any duplicate.", zh: "让正好一个订单超过它前面的一个订单，且不产生重复。"}
        goal: {order-log: 1, dup-log: 0, acked: 5}
        solution: [{when: {message.sent: {api: Produce, kind: request}, nth: 4}, do: {answer: NOT_ENOUGH_REPLICAS}}]
      - try: {en: "Make exactly three orders overtake an earlier one, without any duplicate.", zh: "让正好三个订单超过它们前面的一个订单，且不产生重复。"}
        goal: {order-log: 3, dup-log: 0, acked: 5}
        solution: [{when: {message.sent: {api: Produce, kind: request}, nth: 2}, do: {answer: NOT_ENOUGH_REPLICAS}}]
  steps:
    - say: {en: "Idempotence is off, and five requests can be [[in-flight|in flight]]. Each carries one order.", zh: "幂等已关闭，最多五个请求同时[[in-flight|在途]]，每个带一个订单。"}
    - try: {en: "Make exactly two orders overtake an earlier one, without any duplicate.", zh: "让正好两个订单超过它们前面的一个订单，且不产生重复。"}
      goal: {order-log: 2, dup-log: 0, acked: 5}
      acts: {allow: [answer, lose], at.most: 1}
      solution: [{when: {message.sent: {api: Produce, kind: request}, nth: 3}, do: {answer: NOT_ENOUGH_REPLICAS}}]
      hints:
        - {en: "A dropped connection fails all requests on it. What fails only one?", zh: "连接断开会让上面的所有请求失败。怎样只让一个失败？"}
        - {en: "Click a request in flight, and respond with an error that the producer retries.", zh: "点击一个在途的请求，用可重试的错误回复它。"}
      debrief: {en: "The retry arrived after the requests that were already in flight.", zh: "重试的请求排到了已经在途的请求后面。"}
  takeaway: {en: "Without idempotence, a retry can reorder records if several requests are in flight.", zh: "没有幂等时，只要多个请求同时在途，重试就可能打乱顺序。"}
