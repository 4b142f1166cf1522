scenario: flow-peak-shaving
title:
  en: "A traffic spike, with and without a queue"
  zh: 高峰时段
summary:
  en: >-
    How does a queue help during a traffic spike? For ten seconds, 1000 orders arrive per second, but the checkout
    service (till) handles only 200. When the shop calls it directly, it rejects the orders that do not fit in its
    small queue. With a topic in between, no order is rejected: the log absorbs the spike, and the backlog clears in
    another 40 seconds.
  zh: 流量高峰怎么扛？消息积压怎么办？十秒内每秒来一千笔订单，而收银台每秒只能处理两百笔。直接调用时，小队列装不下的全被拒绝；中间放一个主题，谁也不会被拒绝：先记下来，再用四十秒慢慢处理完。
group: patterns
teaches: [peak-shaving, backpressure, lag]
source: "Queue-based load leveling, cloud design patterns"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {calls: till, rate: 1000/s, to: 10s, key: "customer-{n % 50}"}
    on.failure: ignore
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 5ms, effect: charge}
services:
  till: {rate: 200/s, queue: 100, effect: charge}
expect: {sent: 10000, processed: 2100, failed: 7900, dup-effect: {charge: 0}, lost-unheard: 7900, guarantee: {orders: none}}
variants:
  - name: queue
    title: {en: With a topic in between, zh: 中间放一个主题}
    set: {clients.shop.send: {topic: orders, rate: 1000/s, to: 10s, key: "customer-{n % 50}"}}
    expect: {sent: 10000, acked: 10000, processed: 10000, failed: 0, lost-effect: 0, dup-effect: {charge: 0}}
  - name: patient-till
    title: {en: "A long queue at checkout: callers time out, but are still charged", zh: 队列加长：调用方等不及走了，订单照样扣款}
    set: {services.till.queue: 10000}
    expect: {sent: 10000, processed: 10000, failed: 0, unknown: ">= 1", dup-effect: {charge: 0}, guarantee: {orders: none}}
lesson:
  id: the-rush
  title: {en: Traffic spikes and load leveling, zh: 削峰填谷}
  minutes: 6
  needs: [life-of-a-record]
  terms: [peak-shaving, backpressure, lag]
  show: {views: [metrics], nodes: [shop, till, billing]}
  steps:
    - say:
        en: "The checkout service, till, can handle 200 orders per second. Now a spike starts: 1000 orders per second, for ten seconds."
        zh: 收银台每秒能处理 200 笔订单。高峰来了：每秒 1000 笔，持续十秒。
      until: {call.made: {}, nth: 100}
      pace: express
    - ask:
        en: "The shop calls the checkout service directly, and its queue holds 100 orders. What happens to the rest?"
        zh: shop 直接调用收银台，最多 100 笔排队。其余的会怎样？
      answers:
        - text: {en: "They wait longer", zh: 多等一会儿}
          right: {failed: 0}
          why: {en: "The queue is full, so they have nowhere to wait.", zh: 在哪儿等？队已经满了。}
        - text: {en: "The service speeds up", zh: 收银台加快速度}
          why: {en: "Its capacity is fixed at 200 orders per second.", zh: 它该用多久就用多久。}
        - text: {en: They are rejected, zh: 被拒绝}
          right: {failed: ">= 1"}
      hints:
        - {en: "How many orders arrive per second, and how many are processed?", zh: 每秒来多少，走多少？}
      until: {call.refused: {}, nth: 4000}
      pace: express
      reveal:
        en: "Four out of five orders are rejected. The service runs at full capacity, but those sales are lost."
        zh: 被拒绝，五笔里有四笔。收银台一直在忙，顾客却走了。
    - compare: queue
      pace: express
      look: [failed, processed]
      ask:
        en: "Now the same spike goes through a topic. When is the last order processed?"
        zh: 同样的高峰，中间放一个主题。最后一笔订单什么时候处理完？
      answers:
        - text: {en: "After 50 seconds", zh: 五十秒后}
          right: {processed: 10000, failed: 0}
        - text: {en: "After 10 seconds, when the spike ends", zh: 十秒后，高峰一过就完}
          why: {en: "There are 10,000 orders, and the consumer handles only 200 per second.", zh: 一万笔订单，每秒 200 笔。}
        - text: {en: "Never: the consumer is overloaded", zh: 永远处理不完：过载了}
          right: {processed: "< 10000"}
          why: {en: "When the spike ends, the backlog starts to shrink.", zh: 高峰总会过去，之后走的比来的多。}
      hints:
        - {en: "How long do 10,000 orders take at 200 per second?", zh: 一万笔订单，每秒 200 笔。}
      reveal:
        en: "After 50 seconds. The topic holds the backlog until the consumer catches up. No order is rejected, but the last one waits 40 seconds."
        zh: 五十秒。峰被削下来，填进后面的谷：没有人被拒绝，但最后一笔要等 40 秒。
  takeaway:
    en: "A queue turns rejections into delays, as long as consumers can handle the average load and the queue can hold the spike."
    zh: 有了队列，订单不再被拒绝，只是要等一等；前提是平均负载扛得住，高峰也放得下。
  practice:
    settings: [retention.ms, retention.bytes, max.poll.records]
    signs:
      en: "Consumer lag that grows during a spike and then falls is healthy. Lag that never returns to zero is not."
      zh: 积压在高峰时上升、之后回落，是健康的；再也回不到零，就不是了。
    says: [TimeoutException]
  simplified:
    en: "Every order takes the same time, and rejected customers do not retry. Real customers do, which prolongs the spike. Records older than the topic's retention time are deleted, even if they have not been read."
    zh: 每笔订单用时相同，被拒绝的顾客也不再重试。现实中他们会重试，让高峰更长。等得比主题的保留时间还久的，不管读没读过都会被删掉。
  notes:
    en: "Common misconception: a queue makes processing faster. On the board: plot load over time. The area cut from the peak equals the area added after it. Ask: what if there is a spike every minute?"
    zh: 常见误解：队列让系统更快。板书：削掉的峰和填上的谷面积相等。可以追问：如果每分钟都来一次高峰呢？
