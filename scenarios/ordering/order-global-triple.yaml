scenario: order-global-triple
title:
  en: "Total ordering: one producer, one partition, one thread"
  zh: 全局有序的三个“一”
summary:
  en: >-
    How do you keep all records in order? Total ordering requires one producer, one partition and one consumer thread.
    Without any one of the three, the four orders are processed in a different sequence than they were placed.
  zh: 怎么保证全局有序？全局有序需要一个生产者、一个分区和一个消费线程，缺一不可。少了任何一个，四笔订单生效的顺序就与下单的顺序不同。
group: ordering
teaches: [partition, producer, consumer]
source: "Kafka documentation, design: order holds within a partition, never across"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 2, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false, max.in.flight.requests.per.connection: 1, linger.ms: 0}
    send:
      - {topic: orders, partition: 0, count: 2, every: 20ms, start: 100ms, value: "order {2*n - 1}", number: 2*n - 1}
      - {topic: orders, partition: 1, count: 2, every: 20ms, start: 110ms, value: "order {2*n}", number: 2*n}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1]
    process: {takes: 1ms, effect: charge}
faults:
  - at: 0s
    do: {hold: {api: Fetch, kind: response, from: broker-2, to: billing}}
    until: {record.effect: {record: shop/3}}
expect: {acked: 4, processed: 4, order-log: 0, order-global: 1, lost-effect: 0, dup-effect: {charge: 0}}
variants:
  - name: two-producers
    title: {en: Two producers, zh: 两个生产者}
    set:
      cluster.topics.orders: {partitions: 1, replicas: [[1, 2, 3]]}
      clients.billing.assign: [orders/0]
      clients.shop: null
      clients.web:
        producer: {acks: all, enable.idempotence: false, max.in.flight.requests.per.connection: 1, linger.ms: 0}
        send: {topic: orders, count: 2, every: 20ms, start: 100ms, value: "order {2*n - 1}", number: 2*n - 1}
      clients.app:
        producer: {acks: all, enable.idempotence: false, max.in.flight.requests.per.connection: 1, linger.ms: 0}
        send: {topic: orders, count: 2, every: 20ms, start: 110ms, value: "order {2*n}", number: 2*n}
    faults:
      - when: {message.sent: {api: Produce, kind: request, from: web}, nth: 1}
        do: {delay: {until: {record.appended: {record: app/1, node: broker-1}}}}
    expect: {acked: 4, processed: 4, order-log: 0, order-global: 1, lost-effect: 0, dup-effect: {charge: 0}}
  - name: two-workers
    title: {en: "Two consumer threads", zh: 两个消费线程}
    set:
      cluster.topics.orders: {partitions: 1, replicas: [[1, 2, 3]]}
      clients.billing.assign: [orders/0]
      'clients.shop.producer."linger.ms"': 5
      clients.shop.send: {topic: orders, count: 4, start: 100ms, value: "order {n}", number: n}
      clients.billing.process: {takes: [{record: shop/1, is: 50ms}, {is: 1ms}], threads: 2, effect: charge}
    faults: []
    expect: {acked: 4, processed: 4, order-log: 0, order-global: 3, lost-effect: 0, dup-effect: {charge: 0}}
  - name: triple
    title: {en: "One producer, one partition, one thread", zh: 一个生产者、一个分区、一个线程}
    set:
      cluster.topics.orders: {partitions: 1, replicas: [[1, 2, 3]]}
      clients.billing.assign: [orders/0]
      'clients.shop.producer."linger.ms"': 5
      clients.shop.send: {topic: orders, count: 4, start: 100ms, value: "order {n}", number: n}
      clients.billing.process: {takes: [{record: shop/1, is: 50ms}, {is: 1ms}], effect: charge}
    faults: []
    expect: {acked: 4, processed: 4, order-log: 0, order-global: 0, lost-effect: 0, dup-effect: {charge: 0}}
  - name: two-partitions
    title: {en: Two partitions, zh: 两个分区}
    expect: {acked: 4, processed: 4, order-log: 0, order-global: 1, lost-effect: 0, dup-effect: {charge: 0}}
lesson:
  id: one-line-for-all
  title: {en: "Total ordering and its cost", zh: 全局有序的代价}
  variant: triple
  minutes: 6
  needs: [order-by-key]
  terms: [partition, producer, consumer, effect, in-flight]
  show: {views: [stage, logs], nodes: [shop, broker-1, billing], metrics: [order-global], hide: [replicas, watermarks, acks, score]}
  steps:
    - say:
        en: "Four orders must be processed in the sequence they were placed. There is one producer, one [[partition]] and one thread in billing."
        zh: 四个人先后下单，订单要按这个顺序生效。一个生产者、一个[[partition]]，billing 也只有一个线程。
      until: {record.appended: {record: shop/4, node: broker-1}}
      focus: [shop, orders/0, billing]
      pace: express
    - ask:
        en: "Order 1 is slow to process, and the others are fast. Click the order that billing finishes first."
        zh: billing 处理订单 1 要很久，其他的都很快。哪一笔最先生效？请在日志里指出来。
      kind: point
      answer: shop/1
      hints:
        - {en: "How many threads does billing have?", zh: billing 有几个线程？}
      until: {record.processed: {record: shop/1}}
      focus: [orders/0]
      pace: express
      reveal:
        en: "The other orders waited for it. With one thread, a slow record delays every record after it."
        zh: 其他的都在等它。只排一条队时，最慢的那个决定所有人的速度。
    - say:
        en: "All four [[effect|side effects]] have happened, and {count(order-global)} pairs are out of sequence. It works, but are all three restrictions necessary?"
        zh: 四笔都已生效，顺序颠倒的有 {count(order-global)} 对。办法可行，但能不能省一点？
      until: {record.processed: {record: shop/4}}
      focus: [billing]
    - compare: two-workers
      focus: [shop/1]
      pace: express
      look: [order-log, order-global]
      ask:
        en: "Now billing has two threads, and nothing else changes. What happens to the ordering?"
        zh: billing 改用两个线程，其他不变。顺序会怎样？
      answers:
        - text: {en: "It is preserved: the log is in order", zh: 不变：日志是有序的}
          right: {order-global: 0}
          why: {en: "The log is in order, but two threads process it in parallel.", zh: 日志有序，干活的线程却有两个。}
        - text: {en: "It is already broken in the log", zh: 在日志里就已经乱了}
          right: {order-log: ">= 1"}
          why: {en: "Consumers don't modify the log.", zh: 消费者不会改动日志。}
        - text: {en: "Fast orders finish before the slow one", zh: 快的会超过慢的}
          right: {order-global: ">= 1", order-log: 0}
      hints:
        - {en: "What does the second thread do while the first is busy with order 1?", zh: 订单 1 处理期间，第二个线程在做什么？}
      reveal:
        en: "The second thread processes orders 2, 3 and 4 while the first is busy with order 1. The log is in order, but the side effects are not."
        zh: 第一个线程忙着订单 1，第二个线程把 2、3、4 都做完了。日志有序，生效的顺序却乱了。
    - compare: two-partitions
      focus: [shop/2]
      pace: express
      look: [order-log, order-global]
      ask:
        en: "Billing has one thread again, but the shop alternates between two partitions. Where does the ordering break?"
        zh: 换回一个线程，但用两个分区轮流存放。顺序会在哪里被打乱？
      answers:
        - text: {en: Between the partitions, zh: 在分区之间}
          right: {order-global: ">= 1", order-log: 0}
        - text: {en: Inside a partition, zh: 在某个分区内部}
          right: {order-log: ">= 1"}
          why: {en: "Each partition keeps its records in the order they were sent.", zh: 每份日志内部都与发送顺序一致。}
        - text: {en: Nowhere, zh: 哪里都不会}
          right: {order-global: 0}
          why: {en: "One broker's fetch response is delayed, and the consumer doesn't wait for it.", zh: 有一个 Broker 的响应晚到了，而没有人等它。}
      hints:
        - {en: "Two brokers respond to billing independently.", zh: 两个 Broker 各自回复 billing，谁先谁后不一定。}
      reveal:
        en: "Between the partitions. One broker's response is delayed, so order 3 is processed before order 2. Each partition is still in order."
        zh: 在分区之间：一个 Broker 的响应晚了，订单 3 就跑到了订单 2 前面。每份日志自身仍有序。
    - compare: two-producers
      pace: express
      look: [order-log, order-global]
      ask:
        en: "There is one partition and one thread, but two producers, web and app, take turns sending. Is the ordering preserved?"
        zh: 一个分区、一个线程，但有两个商店 web 和 app 轮流发送。还有序吗？
      answers:
        - text: {en: "No: a delayed request is appended later", zh: 无序：谁的请求晚到谁就在后}
          right: {order-global: ">= 1"}
        - text: {en: "Yes: there is only one log", zh: 有序：日志只有一个末尾}
          right: {order-global: 0}
          why: {en: "The leader appends records in the order they arrive.", zh: 它按到达的先后追加，而不是按下单的先后。}
      hints:
        - {en: "Does the log follow the time an order was placed, or the time it arrived?", zh: 日志的顺序是下单的顺序，还是到达的顺序？}
      reveal:
        en: "No. The log stores records in arrival order. Kafka doesn't preserve send order across producers."
        zh: 无序。日志保存的是到达的顺序；只有同一个生产者，它才等于下单的顺序。
    - ask:
        en: "Total ordering used one producer, one partition and one thread. Which restriction can you drop?"
        zh: 一个生产者、一个分区、一个线程：三个“一”里可以放弃哪一个？
      answers:
        - text: {en: "One producer", zh: 一个生产者}
          why: {en: "The orders from web and app arrived out of sequence.", zh: web 和 app 已经演示过了。}
        - text: {en: "One partition", zh: 一个分区}
          why: {en: "Kafka doesn't guarantee ordering across partitions.", zh: 分区之间没有顺序。}
        - text: {en: "One thread", zh: 一个线程}
          why: {en: "With two threads, fast orders finished before the slow one.", zh: 快的超过了慢的。}
        - text: {en: None of them, zh: 一个也不能}
          right: true
      reveal:
        en: "None. Even all three aren't always enough, because a retry can reorder records. See the lesson “Retries and message ordering”."
        zh: 一个也不能。三个都有还不够：重试仍可能被超过（见“重试会打乱顺序吗”一课）。
    - try:
        en: "Your turn. There are two producers. With one action, swap a second pair of orders."
        zh: 轮到你了（两个商店）：让第二对订单也颠倒。
      in: two-producers
      goal: {order-global: ">= 2"}
      acts: {allow: [delay, lose, pause], at.most: 1}
      hints:
        - {en: "Look at w2 and a2, the second order from each producer. Which was placed first?", zh: 看两个商店的第二笔订单 w2 和 a2：哪一笔先下单？}
        - {en: "The record that arrives later gets the higher offset, even if it was sent first.", zh: 不管谁先下单，谁到得晚，谁就排在后面。}
        - {en: "Pause while w2 is in flight, and use Other action to delay its request by 1 s.", zh: 等 w2 在途时停下，用“其他操作”把它的请求延迟 1 秒。}
      solution:
        - when: {message.sent: {api: Produce, kind: request, to: broker-1}, nth: 3}
          do: {delay: 20ms}
      debrief:
        en: "Nothing failed. A delay alone is enough to reorder records from different producers."
        zh: 没有谁出错，只是晚了一点。晚一点就够了。
    - try:
        en: "Now there is one producer, one partition and one thread again. Swap any two orders without repeating one."
        zh: 回到只排一条队的情形：让任意两笔订单颠倒，但不重复任何一笔。
      in: triple
      goal: {order-global: ">= 1", dup-effect: 0}
      acts: {allow: [lose, crash], at.most: 1}
      hints:
        - {en: "How many requests are in flight at the same time?", zh: 看同时在途的请求有几个。}
        - {en: "Reordering needs two requests in flight. Drop a request and see what is sent next.", zh: 要超过，旁边得先有别人。丢一个请求，看接下来发出的是谁。}
      impossible:
        en: "It can't be done here. Only one request is in flight at a time, and one thread processes one partition in sequence."
        zh: 在这里做不到：发送、存储、处理都是一次一个，谁也插不进来。
  takeaway:
    en: "Total ordering requires one producer, one partition and one consumer thread, so throughput is limited to that of one thread."
    zh: 全局有序需要一个生产者、一个分区、一个线程，缺一不可；速度也就是一个线程的速度。
  practice:
    settings: [num.partitions, max.in.flight.requests.per.connection, enable.idempotence, max.poll.records]
    signs:
      en: "Lag grows on a single-partition topic while other machines are idle."
      zh: 只有一个分区的主题，机器空闲，积压却越来越多。
    says: [OUT_OF_ORDER_SEQUENCE_NUMBER]
  simplified:
    en: "The scenario numbers the orders to define their business sequence; a real system would have to agree on one. In the run with one producer, partition and thread, all four orders are sent in one batch."
    zh: 业务顺序由场景给每笔订单编号；现实系统得自己约定。单队列的那次运行里，四笔订单在同一个批次。
  notes:
    en: "Common misconceptions: Kafka keeps all records in order, and timestamps can restore the order afterward. On the board: mark the three places with concurrency, which are producers, partitions and consumer threads. Ask: which applications really need total ordering, and which need only per-customer ordering?"
    zh: 常见误解：Kafka 是有序的；事后按时间戳排一下就行。板书：可能同时发生两件事的三个地方：发送方、日志、消费者。可以追问：谁真的需要全局有序，谁只需要每位顾客有序？
