scenario: lab-lose-two
title: &title {en: "Break it: lose acknowledged orders", zh: "弄坏它：丢掉已确认的订单"}
cluster:
  brokers: 3
  config: {min.insync.replicas: 1}
  topics:
    orders: {partitions: 1, replicas: [[1, 2]]}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false, linger.ms: 0}
    send: {topic: orders, count: 6, every: 200ms, start: 200ms, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
expect: {acked: 6, lost-acked: 0}
lesson:
  title: *title
  question: {en: "Can an acknowledged order disappear?", zh: "已确认的订单会消失吗？"}
  minutes: 10
  show: {views: [stage]}
  lab:
    vary:
      clients.shop.send.start: [200ms, 1500ms, 2800ms, 4100ms, 5400ms, 6700ms, 8000ms, 9300ms]
      cluster.topics.orders.replicas: ["[[1, 2]]", "[[2, 3]]", "[[3, 1]]"]
    cases:
      - try: {en: "All six orders must be acknowledged, and exactly one of them lost.", zh: "六个订单都要得到确认，其中正好一个丢失。"}
        goal: {lost-acked: 1, acked: 6}
        solution:
          - {when: {record.sent: {record: shop/2}}, do: {pause: "follower(orders/0, 1)"}, for: 2s}
          - {when: {record.sent: {record: shop/4}}, do: {crash: "leader(orders/0)"}, for: 60s}
      - try: {en: "All six orders must be acknowledged, and exactly three of them lost.", zh: "六个订单都要得到确认，其中正好三个丢失。"}
        goal: {lost-acked: 3, acked: 6}
        solution:
          - {when: {record.sent: {record: shop/2}}, do: {pause: "follower(orders/0, 1)"}, for: 2s}
          - {when: {record.sent: {record: shop/6}}, do: {crash: "leader(orders/0)"}, for: 60s}
  steps:
    - say: {en: "The shop sends six orders with [[acks]]=1. The partition has a [[leader]] and one [[follower]].", zh: "shop 以 [[acks]]=1 发送六个订单。分区有一个 [[leader]] 和一个 [[follower]]。"}
    - try: {en: "All six orders must be acknowledged, and exactly two of them lost.", zh: "六个订单都要得到确认，其中正好两个丢失。"}
      goal: {lost-acked: 2, acked: 6}
      acts: {allow: [crash, pause, isolate], on: [broker-1, broker-2, broker-3], at.most: 2}
      solution:
        - {when: {record.sent: {record: shop/2}}, do: {pause: "follower(orders/0, 1)"}, for: 2s}
        - {when: {record.sent: {record: shop/5}}, do: {crash: "leader(orders/0)"}, for: 60s}
      hints:
        - {en: "When does only the leader have an order?", zh: "什么时候只有 Leader 有某个订单？"}
        - {en: "The follower must fall behind, and be back in time for the election.", zh: "Follower 要先落后，再赶在选举前回来。"}
      debrief: {en: "The follower was still in the ISR, so it became the leader without the latest orders.", zh: "Follower 仍在 ISR 里，所以它缺着最新的订单就成了 Leader。"}
  takeaway: {en: "With acks=1, a failover loses everything that the new leader has not fetched yet.", zh: "acks=1 时，新 Leader 还没拉取的消息都会在故障切换中丢失。"}
