scenario: order-consumer-workers
title:
  en: "Worker threads process records out of order"
  zh: "多个工作线程打乱处理顺序"
summary:
  en: >-
    How can a multithreaded consumer preserve ordering? Two customers take turns placing orders. The log has the
    records in order, and poll() returns them in order, but two worker threads share one queue. The first order is
    slow, so the other thread finishes the next four before it, including two from the same customer.
  zh: 多线程消费怎么保证顺序？两位顾客轮流下单。日志有序，拉取也有序。但两个工作线程共用一个队列：第一笔处理得慢，另一个线程已把后面四笔都做完了，其中两笔还是同一位顾客的。
group: ordering
teaches: [consumer, partition, key]
source: "Kafka documentation, KafkaConsumer, Multi-threaded Processing"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false, max.in.flight.requests.per.connection: 1, linger.ms: 5}
    send: {topic: orders, count: 5, start: 100ms, key: "customer-{2 - n % 2}", value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: [{record: shop/1, is: 50ms}, {is: 1ms}], threads: {count: 2, by: record}, effect: charge}
expect: {acked: 5, processed: 5, order-log: 0, order-key: 1, dup-effect: {charge: 0}, lost-effect: 0}
variants:
  - name: by-key
    title: {en: "Threads assigned by key", zh: 按键分给固定的线程}
    set: {clients.billing.process.threads.by: key}
    expect: {acked: 5, processed: 5, order-log: 0, order-key: 0, order-global: ">= 1", dup-effect: {charge: 0}, lost-effect: 0}
  - name: one-thread
    title: {en: One thread, zh: 单线程}
    set: {clients.billing.process.threads.count: 1}
    expect: {acked: 5, processed: 5, order-log: 0, order-key: 0, order-global: 0, dup-effect: {charge: 0}, lost-effect: 0}
  - name: one-customer
    title: {en: "Threads assigned by key, with only one customer", zh: 按键分线程，但只有一位顾客}
    set: {clients.billing.process.threads.by: key, clients.shop.send.key: customer-1}
    expect: {acked: 5, processed: 5, order-log: 0, order-key: 0, order-global: 0, dup-effect: {charge: 0}, lost-effect: 0}
lesson:
  id: many-hands
  title: {en: "Ordering in a multithreaded consumer", zh: 多线程消费的顺序}
  minutes: 6
  needs: [one-line-for-all]
  terms: [consumer, partition, key, effect]
  show: {views: [stage, logs], nodes: [shop, broker-1, billing], metrics: [order-key, order-global], layers: [keys], hide: [replicas, watermarks, acks]}
  steps:
    - say:
        en: "Two customers take turns: customer 1 places orders 1, 3 and 5. All five are in one partition, in sequence. Billing has two threads."
        zh: 两位顾客轮流下单，1、3、5 是顾客 1 的。订单都在一个分区里，有序。billing 有两个线程。
      until: {record.polled: {node: billing, record: shop/1}}
      focus: [orders/0, billing]
      pace: express
    - ask:
        en: "Order 1 is slow to process, and the others are fast. Click the order whose [[effect|side effect]] happens first."
        zh: 第一笔处理得慢，其他的很快。哪一笔最先生效？请指出来。
      kind: point
      answer: shop/2
      hints:
        - {en: "What does the second thread do in the meantime?", zh: 这段时间第二个线程在做什么？}
      until: {record.processed: {record: shop/2}}
      focus: [orders/0]
      reveal:
        en: "The second thread was free to process it. It belongs to customer 2, so no customer's orders are out of sequence yet."
        zh: 第二个线程正好有空。这笔是顾客 2 的，所以还没有谁受影响。
    - ask:
        en: "Next is order 3, from customer 1. Order 1 isn't finished yet. What does the second thread do with order 3?"
        zh: 下一笔是订单 3，属于顾客 1，而订单 1 还没处理完。第二个线程会怎样对待订单 3？
      answers:
        - text: {en: "It waits: the customer is the same", zh: 等着：同一位顾客，要排队}
          right: {order-key: 0}
          why: {en: "The thread pool doesn't look at keys.", zh: 没有人让它看键。}
        - text: {en: "It charges it: order 3 is next in the queue", zh: 照样处理：轮到它了}
          right: {order-key: ">= 1"}
        - text: {en: "It doesn't get it: Kafka holds it back", zh: 拿不到：Kafka 会扣住它}
          why: {en: "Billing has already polled all five. Kafka has no control over how it processes them.", zh: 五笔 billing 都取走了，怎么处理是它自己的事。}
      hints:
        - {en: "Both threads take records from the same queue.", zh: 两个线程从同一个队列里取。}
      until: {record.processed: {record: shop/1}}
      focus: [billing]
      pace: express
      reveal:
        en: "It charges it. {count(order-key)} of customer 1's orders came after newer ones. The log and poll() preserve ordering, but the threads don't."
        zh: 照样处理。顾客 1 有 {count(order-key)} 笔订单排到了更新的订单后面。日志有序，拉取有序，处理却没有顺序。
    - compare: one-thread
      until: {record.effect: {record: shop/1}}
      pace: express
      look: [order-key, order-global]
      ask:
        en: "The simple fix is one thread, which keeps customer 1's orders in sequence. How does that affect customer 2?"
        zh: 最简单的办法：只用一个线程。顾客 1 的订单有序了。顾客 2 会怎么说？
      answers:
        - text: {en: "Nothing changes for customer 2", zh: 对他没有影响}
          right: {order-global: ">= 1"}
          why: {en: "Order 2 used to be processed immediately. Now it waits for order 1.", zh: 他的订单 2 本来马上就能处理，现在排在订单 1 后面。}
        - text: {en: "Now customer 2's orders are swapped", zh: 现在轮到他的订单颠倒了}
          right: {order-key: ">= 1"}
          why: {en: "One thread processes all records in log order.", zh: 单线程保住一切顺序。}
        - text: {en: "Customer 2 waits for someone else's slow order", zh: 他在等一笔不属于他的慢订单}
          right: {order-key: 0, order-global: 0}
      hints:
        - {en: "With only one thread, which orders have to wait for order 1?", zh: 唯一的队伍里，谁排在订单 1 后面？}
      reveal:
        en: "Customer 2 waits for customer 1. One thread gives stricter ordering than the customers need, and it slows all of them down."
        zh: 他在等别人。单线程保住的顺序，比大家需要的还多，代价由所有人承担。
    - try:
        en: "Change one setting so that each customer's orders stay in sequence and customer 2 doesn't wait for order 1."
        zh: 你来选：每位顾客的订单都不乱，而且顾客 2 不用等订单 1。
      goal: {order-key: 0, order-global: ">= 1"}
      acts:
        set:
          clients.billing.process.threads.by: [record, partition, key]
          clients.billing.process.threads.count: [2, 1, 8]
        at.most: 1
      hints:
        - {en: "Do all of one customer's orders go to the same thread?", zh: 看同一位顾客的订单：都交给了同一个线程吗？}
        - {en: "More threads won't help. What do all of one customer's orders have in common?", zh: 加线程没有用。同一位顾客的订单，有什么相同？}
        - {en: "They have the same key. threads.by controls how records are assigned to threads.", zh: 键相同。在 threads.by 里选按什么来分。}
      solution.set: {clients.billing.process.threads.by: key}
      debrief:
        en: "With threads assigned by key, each customer's orders go to one thread and stay in sequence. Different customers can run in parallel."
        zh: 按键分：同一位顾客的订单总交给同一个线程。该有序的有序，其余的并行。
    - compare: [by-key, one-customer]
      pace: express
      look: [order-key, order-global]
      ask:
        en: "Threads are still assigned by [[key]], but now all five orders are from one customer. What does the second thread do?"
        zh: 还是按[[key]]分线程，但五笔订单都是同一位顾客的。第二个线程有什么用？
      answers:
        - text: {en: "It does half of the work", zh: 分担一半的活}
          right: {order-key: ">= 1"}
          why: {en: "Then this customer's orders could be processed out of sequence.", zh: 那样这位顾客的订单就乱了。}
        - text: {en: "Nothing: no key is assigned to it", zh: 没用：没有分给它的键}
          right: {order-global: 0}
        - text: {en: "It takes over when the first is slow", zh: 第一个慢了它就接手}
          why: {en: "A key is always assigned to the same thread.", zh: 一个键不会换线程。}
      hints:
        - {en: "How many different keys do the five orders have?", zh: "这五笔订单一共有几个不同的键？"}
      reveal:
        en: "Nothing. A hot key can use only one thread, no matter how many others are idle."
        zh: 没用。一个热点键只能用上一个线程，旁边再多线程也帮不上。
    - try:
        en: "Finally, with threads assigned by key, make billing process one customer's orders out of sequence, and none of them twice."
        zh: 最后：在按键分线程时，让同一位顾客的两笔订单颠倒，但不重复处理任何一笔。
      in: by-key
      goal: {order-key: ">= 1", dup-effect: 0}
      acts: {allow: [lose, crash], at.most: 1}
      hints:
        - {en: "How many threads process one customer's orders?", zh: 看同一位顾客的订单：有几个线程在处理？}
        - {en: "Crash billing in the middle of an order, and see where it resumes.", zh: 处理到一半时让 billing 宕机，看它从哪笔重新开始。}
      impossible:
        en: "It can't be done. Each customer's orders pass through one partition, one queue and one thread, so they stay in sequence."
        zh: 做不到：每位顾客都是一份日志、一个队、一个线程，谁也超不过谁。
  takeaway:
    en: "Threads that share one queue process records out of order. Assigning records to threads by key preserves per-key ordering."
    zh: 多个线程抢同一个队列，会打乱日志的顺序；按键分线程，就能保住该保住的顺序。
  practice:
    settings: [max.poll.records, max.poll.interval.ms]
    signs:
      en: "Records are in order in the topic but out of order in the database. Look for a thread pool that processes the results of poll()."
      zh: 主题里有序、数据库里乱序：去看 poll() 后面的线程池。
  simplified:
    en: "This consumer commits no offsets, so the lesson doesn't cover which offset is safe to commit while threads are still busy."
    zh: 这里不提交偏移量，因此没有涉及“线程还在忙时能提交到哪里”的问题。
  notes:
    en: "Common misconceptions: one partition guarantees ordering no matter what the application does, and more threads are always faster. On the board: draw a counter with one line and two clerks, then two lines split by last name. Ask: with two threads, which offset is safe to commit?"
    zh: 常见误解：只有一个分区就有序，程序怎么写都行；线程越多越快。板书：一个柜台，一条队，两位店员；再画按姓氏分的两条队。可以追问：两个线程时，消费者可以提交到哪里？
