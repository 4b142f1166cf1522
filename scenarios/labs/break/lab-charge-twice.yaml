scenario: lab-charge-twice
title: &title {en: "Break it: charge customers twice", zh: "弄坏它：让顾客被重复扣款"}
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    send: {topic: orders, count: 6, start: 4s, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000}
    subscribe: orders
    process: {takes: 100ms, effect: charge, commit: after}
expect: {acked: 6, dup-effect: 0}
lesson:
  title: *title
  question: {en: "How much work does a consumer repeat after a crash?", zh: "消费者宕机后会重做多少工作？"}
  minutes: 10
  show: {views: [stage], hide: [replicas, acks]}
  lab:
    vary:
      clients.shop.send.start: [4000ms, 5500ms, 7000ms, 8500ms, 10000ms, 11500ms, 13000ms, 14500ms, 16000ms, 17500ms, 19000ms, 20500ms]
      clients.billing.process.takes: [100ms, 200ms]
    cases:
      - try: {en: "With one fault, make billing charge exactly two customers twice.", zh: "只用一个故障，让 billing 正好对两位顾客重复扣款。"}
        goal: {dup-effect: {charge: 2}, lost-effect: {charge: 0}, acked: 6}
        solution: [{when: {record.effect: {record: shop/2}}, do: {crash: billing}, for: 2s}]
      - try: {en: "With one fault, make billing charge exactly four customers twice.", zh: "只用一个故障，让 billing 正好对四位顾客重复扣款。"}
        goal: {dup-effect: {charge: 4}, lost-effect: {charge: 0}, acked: 6}
        solution: [{when: {record.effect: {record: shop/4}}, do: {crash: billing}, for: 2s}]
  steps:
    - say: {en: "Billing polls six orders, charges each customer, and then [[commit|commits its offset]].", zh: "billing 拉取六个订单，逐个扣款，然后[[commit|提交偏移量]]。"}
    - try: {en: "With one fault, make billing charge exactly three customers twice.", zh: "只用一个故障，让 billing 正好对三位顾客重复扣款。"}
      goal: {dup-effect: {charge: 3}, lost-effect: {charge: 0}, acked: 6}
      acts: {allow: [crash, pause], on: billing, at.most: 1}
      solution: [{when: {record.effect: {record: shop/3}}, do: {crash: billing}, for: 2s}]
      hints:
        - {en: "Where does billing resume after a restart?", zh: "billing 重启后从哪里继续？"}
        - {en: "Step through the run, and count the charges since the last commit.", zh: "单步前进，数一数上次提交之后扣了几次款。"}
      debrief: {en: "Billing resumed at its committed offset, so it repeated every charge since then.", zh: "billing 从已提交的偏移量继续，所以此后的每次扣款都重做了一遍。"}
  takeaway: {en: "A crash repeats all work since the last offset commit, so side effects must be idempotent.", zh: "宕机会重做上次提交偏移量之后的全部工作，所以业务效果必须幂等。"}
