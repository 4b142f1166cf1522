scenario: lab-no-quorum
title: &title {en: "Break it: block the writes", zh: "弄坏它：挡住写入"}
cluster:
  brokers: 3
  controllers: 3
  config: {min.insync.replicas: 1}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, delivery.timeout.ms: 20000, request.timeout.ms: 5000}
    send: {topic: orders, count: 6, every: 1s, start: 1s, value: "order {n}"}
expect: {acked: 6}
lesson:
  title: *title
  question: {en: "How many crashes can a controller quorum survive?", zh: "控制器仲裁能承受几次宕机？"}
  minutes: 10
  show: {views: [stage]}
  lab:
    vary:
      clients.shop.send.start: [1000ms, 3500ms, 6000ms, 8500ms, 11000ms, 13500ms, 16000ms, 18500ms]
      cluster.topics.orders.replicas: ["[[1, 2, 3]]", "[[2, 3, 1]]", "[[3, 1, 2]]"]
    cases:
      - try: {en: "Let the first two orders through. Then block the others, and keep the partition from getting another leader.", zh: "放过前两个订单，挡住其余的，并且不让分区换 Leader。"}
        goal: {acked: 2, elections: 0, reaches: [quorum.elected]}
        solution:
          - {when: {record.sent: {record: shop/1}}, do: {crash: controller-1}}
          - {when: {record.sent: {record: shop/2}}, do: {crash: controller-2}}
          - {when: {record.sent: {record: shop/3}}, do: {crash: "follower(orders/0, 1)"}}
      - try: {en: "Let the first four orders through. Then block the others, and keep the partition from getting another leader.", zh: "放过前四个订单，挡住其余的，并且不让分区换 Leader。"}
        goal: {acked: 4, elections: 0, reaches: [quorum.elected]}
        solution:
          - {when: {record.sent: {record: shop/3}}, do: {crash: controller-1}}
          - {when: {record.sent: {record: shop/4}}, do: {crash: controller-2}}
          - {when: {record.sent: {record: shop/5}}, do: {crash: "follower(orders/0, 1)"}}
  steps:
    - say: {en: "Three [[controller|controllers]] form a [[quorum]]. The shop retries each order for 20 s, which outlasts a normal failover.", zh: "三个[[controller]]组成[[quorum]]。shop 对每个订单重试 20 秒，足以等到正常的故障切换。"}
    - try: {en: "Let the first three orders through. Then block the others, and keep the partition from getting another leader.", zh: "放过前三个订单，挡住其余的，并且不让分区换 Leader。"}
      goal: {acked: 3, elections: 0, reaches: [quorum.elected]}
      acts: {allow: [crash], on: [broker-1, broker-2, broker-3, controller-1, controller-2, controller-3], at.most: 3}
      solution:
        - {when: {record.sent: {record: shop/2}}, do: {crash: controller-1}}
        - {when: {record.sent: {record: shop/3}}, do: {crash: controller-2}}
        - {when: {record.sent: {record: shop/4}}, do: {crash: "follower(orders/0, 1)"}}
      hints:
        - {en: "Who must agree before the ISR or the leader can change?", zh: "ISR 或 Leader 变更之前，需要谁同意？"}
        - {en: "Without a quorum, writes continue as long as nothing has to change.", zh: "失去仲裁后，只要什么都不用变，写入就照常进行。"}
        - {en: "A crashed leader is replaced once the quorum is back. Who else does acks=all wait for?", zh: "仲裁一恢复，宕机的 Leader 就会被换掉。acks=all 还要等谁？"}
      debrief: {en: "Without a majority of the controllers, the crashed broker stayed in the ISR, and the writes waited for it.", zh: "控制器不过半，宕机的 Broker 就一直留在 ISR 里，写入只好等它。"}
  takeaway: {en: "A cluster without a quorum keeps working until the next broker fails, so alert on the quorum itself.", zh: "失去仲裁的集群能撑到下一个 Broker 故障为止，所以要对仲裁本身告警。"}
