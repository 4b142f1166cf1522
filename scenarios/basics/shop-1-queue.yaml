scenario: shop-1-queue
title: {en: "The shop calls billing directly", zh: 商店直接调用扣款服务}
summary:
  en: >-
    Why put a queue between two services? A shop calls billing for each of five orders. While billing is down, two
    orders fail. With a queue between them, the shop takes every order, and billing charges them when it can.
  zh: 为什么要在两个服务之间放一个队列？商店每接一笔订单就调用一次扣款服务；扣款服务宕机期间，两笔订单失败。中间加上队列后，商店照常接单，扣款服务恢复后再逐笔处理。
group: basics
teaches: [async-processing, decoupling, peak-shaving]
source: "Kafka documentation, use cases: messaging"
cluster:
  brokers: 1
  topics:
    orders: {partitions: 1}
clients:
  shop:
    send: {calls: billing, count: 5, start: 1s, every: 1s}
services:
  billing: {takes: 500ms, rate: 2/s, queue: 1, effect: charge}
faults:
  - {at: 2.8s, do: {crash: billing}, for: 1.8s}
expect: {sent: 5, failed: 2}
variants:
  - name: direct
    title: {en: "The shop calls billing", zh: 商店直接调用 billing}
  - name: queue
    title: {en: "The shop puts orders in a queue", zh: 商店把订单放进队列}
    set: &queue
      services: null
      clients.shop: {producer: {max.block.ms: 3s, delivery.timeout.ms: 3s, request.timeout.ms: 1s}, send: {topic: orders, count: 5, start: 1s, every: 1s}}
      clients.billing: &billing
        consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1}
        assign: [orders/0]
        process: {takes: 500ms, effect: charge, commit: after}
    expect: {acked: 5, failed: 0, lost-effect: 0, dup-effect: 0}
  - name: rush
    title: {en: "The shop calls billing", zh: 商店直接调用 billing}
    set: {clients.shop.send.every: 10ms}
    faults: []
    expect: {sent: 5, failed: 3}
  - name: rush-queue
    title: {en: "The shop puts orders in a queue", zh: 商店把订单放进队列}
    set:
      services: null
      clients.shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 5, start: 1s, every: 10ms}}
      clients.billing: *billing
    faults: []
    expect: {acked: 5, failed: 0, processed: 5}
  - name: calm-queue
    title: {en: "Through a queue, without a crash", zh: 经过消息队列，没有宕机}
    set: *queue
    faults: []
    expect: {acked: 5, failed: 0, processed: 5}
lesson:
  id: why-a-queue
  title: {en: "1. Why a queue", zh: 一、为什么要用队列}
  question: {en: "What does a shop gain by putting a queue in front of billing?", zh: 在扣款服务前面放一个队列，商店能得到什么？}
  minutes: 5
  terms: [async-processing, decoupling, peak-shaving, broker, topic]
  show: {views: [stage], nodes: [shop, billing], layers: [flow], hide: [leaders, watermarks]}
  steps:
    - say:
        en: "A shop takes five orders. For each one it calls billing, and the customer waits until billing has charged the card."
        zh: 商店（shop）要接五笔订单。每笔都同步调用扣款服务（billing），扣完款顾客才能离开。
      until: {call.answered: {service: billing}, nth: 2}
      pace: express
    - ask:
        en: "Billing now crashes, and is down while the next two customers order. What happens to their orders?"
        zh: billing 马上要宕机，接下来两位顾客下单时它都不在。这两笔订单会怎样？
      answers:
        - text: {en: "They fail", zh: 下单失败}
          right: {failed: ">= 1"}
        - text: {en: "Billing charges them when it is back", zh: 等 billing 恢复后再扣款}
          right: {failed: 0}
          why: {en: "Nothing stores a call that nobody took.", zh: 没人接收的调用，不会被保存在任何地方。}
      until: {call.answered: {service: billing}, nth: 5}
      pace: express
      reveal:
        en: "They fail. A direct call works only if both sides are up at the same moment."
        zh: 下单失败。直接调用要求双方在同一时刻都正常运行。
    - compare: [direct, queue]
      until: {batch.acknowledged: {record: shop/4}}
      pace: express
      look: [failed]
      focus: [shop/3, shop/4]
      reveal:
        en: "So we add a message queue: [[kafka]]. It runs on a server that is called a [[broker]], and each of its queues is a [[topic]]."
        zh: 于是加一个消息队列：[[kafka]]。运行它的服务器叫 [[broker]]，其中每个队列叫一个[[topic]]。
    - compare: [direct, queue]
      from: {batch.acknowledged: {record: shop/4}}
      pace: express
      look: [failed]
      focus: [shop/3, shop/4]
      ask:
        en: "Billing is back in a moment. What happens to #3 and #4 in the queue?"
        zh: billing 马上就会恢复。队列里的 3 号和 4 号订单会怎样？
      answers:
        - text: {en: "The shop must send them again", zh: 商店必须重新发送}
          right: {failed: ">= 1"}
          why: {en: "The queue has taken them, so the shop is done.", zh: 队列已经接收，商店的事就办完了。}
        - text: {en: "Billing charges them", zh: billing 会给它们扣款}
          right: {failed: 0, lost-effect: 0}
        - text: {en: "They are gone", zh: 它们丢失了}
          right: {lost-effect: ">= 1"}
          why: {en: "The queue keeps them until billing is back.", zh: 队列会保存它们，直到 billing 恢复。}
      reveal:
        en: "Billing charges them late. No customer waits for the charge ([[async-processing]]), and the shop works without billing ([[decoupling]])."
        zh: 它们晚一些扣款。顾客不必等扣款，这是[[async-processing]]；商店不再依赖 billing，这是[[decoupling]]。
    - compare: [rush, rush-queue]
      pace: express
      look: [failed]
      recap: true
      ask:
        en: "A sale brings all five orders at once. Billing can take two calls and rejects the rest. What does the queue change?"
        zh: 促销时五笔订单同时到达。billing 只能接两个调用，其余的一律拒绝。队列能改变什么？
      answers:
        - text: {en: "Billing works faster", zh: billing 处理得更快}
          why: {en: "Each charge still takes half a second.", zh: 每次扣款仍然需要半秒。}
        - text: {en: "Nothing: three orders fail", zh: 没有改变，仍有三笔失败}
          right: {failed: ">= 1"}
          why: {en: "Billing takes the next order only when it is ready.", zh: billing 做完一笔才去取下一笔。}
        - text: {en: "All five are charged, one after the other", zh: 五笔依次扣款，全部成功}
          right: {failed: 0, processed: 5}
      reveal:
        en: "The queue takes the whole rush, and billing works through it at its own speed. This is [[peak-shaving|peak shaving]]."
        zh: 队列先接下全部流量，billing 按自己的速度慢慢处理。这就是[[peak-shaving]]。
    - try:
        en: "Your turn. An order fails unless the broker acknowledges it within 3 s. Crash one machine so that an order fails despite the queue."
        zh: 轮到你了。Broker 在 3 秒内没有确认，下单就算失败。让一台机器宕机，使下单在有队列时也失败。
      in: calm-queue
      goal: {alarms: ">= 1"}
      acts: {allow: [crash], on: [broker-1, billing], at.most: 1}
      hints:
        - {en: "Which machine does the shop still talk to?", zh: 商店现在还要和哪台机器通信？}
        - {en: "Press Crash, and then click the queue.", zh: 先按“宕机”，再点击队列。}
      solution:
        - {at: 1.5s, do: {crash: broker-1}, for: 10s}
      debrief:
        en: "The shop now depends on the broker instead of billing. Chapter 6 removes that weak point."
        zh: 商店不再依赖 billing，却依赖 Broker。第六章会消除这个单点故障。
  takeaway:
    en: "A queue lets the shop respond without waiting, keep selling while billing is down, and survive a rush."
    zh: 消息队列带来三样好处：异步、解耦、削峰。代价是多了一个必须可靠的组件。
  simplified:
    en: "A real shop would retry a failed call for a while. The customer would wait during that time."
    zh: 真实的商店会把失败的调用重试一阵，但这段时间顾客只能等着。
  notes:
    en: "Common misconception: a queue makes the work faster. It only moves the waiting from the customer to the order. Ask: which checks must the shop make before it says “Thank you”?"
    zh: 常见误解：队列能让处理变快。其实它只是把等待从顾客转移到了订单上。可以追问：哪些检查必须在“下单成功”之前完成？
