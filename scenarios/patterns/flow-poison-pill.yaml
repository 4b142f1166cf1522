scenario: flow-poison-pill
title:
  en: Four ways to handle a poison message
  zh: 谁也处理不了的消息
summary:
  en: >-
    What should a consumer do with a record that always fails? Billing cannot process order 3 until the data is fixed
    three seconds later. Retrying forever blocks every later order. Skipping the record loses it. A dead letter topic
    lets the other orders through, including later ones from the same customer. Only parking the whole key keeps that
    customer's orders in sequence without blocking the rest.
  zh: 有条消息总是处理失败，怎么办？第三笔订单怎么也处理不了，直到三秒后有人修好数据。一直重试，后面的全都堵住；跳过，这笔就丢了；放进死信主题，别的能继续，但同一顾客后面的订单会先生效。只有把整个键搁置起来，才能保住他的顺序。
group: patterns
teaches: [poison-message, dead-letter-queue, key]
source: "Dead letter queues in guides to queue-based load leveling"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
    repairs: {partitions: 1, replicas: [[2, 3, 1]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {topic: orders, count: 5, start: 100ms, key: "customer-{2 - n % 2}", value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, repairs/0]
    process:
      takes: 1ms
      fails: [{record: shop/3, until: 3s}]
      on.error: retry
      effect: charge
expect: {acked: 5, lost-effect: 0, order-key: 0, dup-effect: {charge: 0}, guarantee: {repairs: none}}
variants:
  - name: skip
    title: {en: Skip the record, zh: 跳过它}
    set: {'clients.billing.process."on.error"': skip}
    expect: {acked: 5, processed: 4, lost-effect: {charge: 1}, order-key: 0, guarantee: {repairs: none}}
  - name: dead-letter
    title: {en: Send it to a dead letter topic and continue, zh: 写进另一个主题，继续往下}
    set: {'clients.billing.process."on.error"': {dead-letter: repairs}}
    expect: {processed: 5, lost-effect: 0, order-key: 1, dup-effect: {charge: 0}, reaches: [record.derived]}
  - name: park-key
    title: {en: Park this customer's orders, zh: 搁置这位顾客的订单}
    set: {'clients.billing.process."on.error"': park-key}
    expect: {acked: 5, processed: 5, lost-effect: 0, order-key: 0, dup-effect: {charge: 0}, guarantee: {repairs: none}, reaches: [record.parked]}
lesson:
  id: the-poison
  title: {en: Poison messages and dead letter queues, zh: 毒丸消息}
  minutes: 6
  needs: [order-by-key]
  terms: [poison-message, dead-letter-queue, key, lag, effect]
  show: {views: [stage], nodes: [shop, broker-1, broker-2, billing], metrics: [lost-effect, order-key], layers: [keys], hide: [replicas, watermarks, acks]}
  steps:
    - say:
        en: "Customer 1 placed orders 1, 3 and 5; customer 2 placed 2 and 4. Order 3 has no amount, so billing cannot charge it and will retry."
        zh: 订单 1、3、5 是顾客 1 的，2、4 是顾客 2 的。订单 3 没写金额：billing 扣不了款，准备再试。
      until: {record.processed: {record: shop/3, failed: true}}
      focus: [billing, shop/3]
      pace: express
    - ask:
        en: "Billing retries, and order 3 fails again. What happens to orders 4 and 5 in the meantime?"
        zh: 它再试，订单 3 又失败。这期间订单 4 和 5 会怎样？
      answers:
        - text: {en: "They are charged between retries", zh: 在两次重试之间被处理}
          right: {record.effect: {record: shop/4}}
          why: {en: "Then order 5 would be charged before order 3.", zh: 那样订单 5 就会赶在订单 3 前面。}
        - text: {en: They wait for order 3, zh: 排在订单 3 后面等}
          right: {record.processed: {record: shop/3, failed: true}, nth: 10}
        - text: {en: "They are charged: the broker removes order 3", zh: 照常处理：Broker 会把订单 3 拿走}
          why: {en: "The broker does not know that a consumer failed to process a record.", zh: 消费者处理不了什么，Broker 并不知道。}
      hints:
        - {en: "Billing has one thread, and it never skips an order.", zh: billing 只有一个线程，而且不肯漏掉任何一笔。}
      until: {record.processed: {record: shop/3, failed: true}, nth: 10}
      focus: [billing]
      pace: express
      reveal:
        en: "They wait, including customer 2's order, even though nothing has crashed. One [[poison-message|poison message]] blocks the whole partition."
        zh: 都在等，顾客 2 的也一样，而谁也没宕机。一条[[poison-message]]就能堵住整个分区。
    - say:
        en: "Three seconds later, the data is fixed and all the orders are charged. Retrying was slow, but nothing was lost or reordered."
        zh: 三秒后有人修好了数据，订单全部扣款。慢，但一笔不少，顺序也对。
      until: {record.effect: {record: shop/5}}
      focus: [billing]
      pace: express
    - compare: skip
      pace: express
      look: [processed, lost-effect, order-key]
      ask:
        en: "Now billing skips any record that fails. What is the downside?"
        zh: 另一个 billing 不等：失败的就跳过。代价是什么？
      answers:
        - text: {en: "None: the data is fixed in time", zh: 没有代价：数据会及时修好}
          right: {lost-effect: {charge: 0}}
          why: {en: "By the time the data is fixed, billing has moved past order 3.", zh: 等数据修好，已经没人再看订单 3 了。}
        - text: {en: "Customer 1's orders are charged out of sequence", zh: 顾客 1 的订单顺序颠倒}
          right: {order-key: ">= 1"}
          why: {en: "Orders 1 and 5 stay in sequence. What about order 3?", zh: 订单 1 和 5 的顺序没错。那 3 呢？}
        - text: {en: "Order 3 is never charged", zh: 订单 3 永远不会扣款}
          right: {lost-effect: {charge: ">= 1"}}
      hints:
        - {en: "Does billing ever return to a skipped order?", zh: 跳过的订单，谁会再回来处理？}
      reveal:
        en: "Billing never charges order 3, even though the record is still in the log."
        zh: 对 billing 来说订单 3 丢了，尽管它明明还在日志里。
    - compare: dead-letter
      pace: express
      look: [processed, lost-effect, order-key]
      ask:
        en: "Now billing writes order 3 to another topic, “repairs,” and continues. It retries the order from there. What goes wrong?"
        zh: 第三个把订单 3 写进另一个主题（名叫 repairs），自己继续，再从那里重试。现在有什么问题？
      answers:
        - text: {en: "Customer 1's order 5 is charged before order 3", zh: 顾客 1 的订单 5 赶在了订单 3 前面}
          right: {order-key: ">= 1"}
        - text: {en: "Nothing: everything is charged", zh: 没问题：全都扣款了}
          right: {lost-effect: 0, order-key: 0}
          why: {en: "Everything is charged, but check the sequence of customer 1's charges.", zh: 是都扣了。再看看顾客 1 扣款的先后。}
        - text: {en: "Order 3 is charged twice", zh: 订单 3 扣了两次款}
          right: {dup-effect: {charge: ">= 1"}}
          why: {en: "The attempt from the original topic failed, so it charged nothing.", zh: 在原来的主题里它从没成功过。}
      hints:
        - {en: "What does billing do while order 3 waits to be fixed?", zh: 订单 3 等着修复时，billing 在做什么？}
      reveal:
        en: "Customer 1's orders were charged out of sequence. A [[dead-letter-queue|dead letter queue]] works well when ordering does not matter."
        zh: 顾客 1 的订单颠倒了。不在乎先后时，[[dead-letter-queue]]正合适。
    - compare: park-key
      pace: express
      look: [processed, lost-effect, order-key]
      ask:
        en: "Now billing parks order 3 and all later orders with the same [[key|key]]. When is customer 2's order 4 charged?"
        zh: 最后一个把订单 3 搁置，连同这个[[key]]后面的订单。顾客 2 的订单 4 什么时候扣款？
      answers:
        - text: {en: "When order 3 is fixed", zh: 等订单 3 修好}
          right: {record.effect: {record: shop/3}}
          why: {en: "Only orders with the same key have to wait.", zh: 只有键相同的才需要等。}
        - text: {en: "Immediately", zh: 马上}
          right: {record.effect: {record: shop/4}}
        - text: {en: "Never", zh: 永远不会}
          why: {en: "Parked orders are not discarded, and order 4 is not even parked.", zh: 搁置不是丢弃，何况订单 4 并没有被搁置。}
      hints:
        - {en: "Which orders must stay in sequence with order 3?", zh: 谁的订单必须和订单 3 保持先后？}
      until: {record.effect: {record: shop/4}}
      reveal:
        en: "Immediately. Only customer 1's order 5 waits with order 3. Nothing is lost, and each customer's orders stay in sequence."
        zh: 马上。顾客 1 的订单 5 陪着订单 3 等。一笔不丢，谁的顺序也没乱，顾客 2 也不耽误。
    - try:
        en: "Billing retries forever again. With one action, get customer 2's order 4 charged before order 3, and no order twice."
        zh: 回到一直重试的那个：只操作一次，让顾客 2 的订单 4 在订单 3 之前扣款，且不重复扣款。
      goal: {order-global: ">= 1", dup-effect: 0}
      acts: {allow: [crash, lose], at.most: 1}
      hints:
        - {en: "Where does billing resume after a crash?", zh: 看宕机之后，billing 从哪里继续。}
        - {en: "Billing does not move past order 3 until it has processed it.", zh: 订单 3 没做完，billing 就不会往后走。}
      impossible:
        en: "It cannot be done: billing always returns to order 3 first. Retrying forever preserves the ordering of the partition."
        zh: 做不到：无论发生什么，billing 都会先回到订单 3。这正是“一直重试”的意义。
    - try:
        en: "Choose how billing handles errors. Lose nothing, keep each customer's orders in sequence, and do not make customer 2 wait."
        zh: 你来决定：一笔不丢，谁的顺序都不乱，顾客 2 也不用等。billing 出错时该怎么办？
      goal: {lost-effect: 0, order-key: 0, order-global: ">= 1"}
      acts:
        set: {'clients.billing.process."on.error"': [retry, skip, park-key]}
        at.most: 1
      hints:
        - {en: "Which of the orders after order 3 have to wait for it?", zh: 看订单 3 后面的那些：哪些必须等它，哪些不必？}
        - {en: "Only orders from the same customer have to wait. The others can go ahead.", zh: 只有同一位顾客的必须等。别人的可以先过，他的要留在后面。}
        - {en: "Park all of that customer's orders: choose park-key.", zh: 把这位顾客整个搁置，也就是按键搁置。}
      solution.set: {'clients.billing.process."on.error"': park-key}
      debrief:
        en: "The cost is extra state: billing must remember the parked keys and their records, even across restarts."
        zh: 代价是：billing 得记住搁置了谁，重启之后也不能忘。
  takeaway:
    en: "Retrying blocks the partition, skipping loses the record, and a dead letter topic breaks ordering. Parking the key avoids all three."
    zh: 一直重试堵住所有人，跳过会丢，死信主题打乱顺序；把这个键搁置起来，三样都能避免。
  practice:
    settings: [max.poll.interval.ms, max.poll.records]
    signs:
      en: "Lag grows on only one partition, and its committed offset does not advance even though the consumer is up and busy. Producers can hit a similar problem, RecordTooLargeException. By default, both the client and the topic limit a record to about 1 MiB, and retrying does not help."
      zh: 只有一个分区的积压在增长；消费者活着而且很忙，已提交的偏移量却不动。发送端也有这样的消息：RecordTooLargeException。客户端和主题默认都只收 1 MiB 以内的消息，重试多少次也不会变小。
    says: [SerializationException, RecordDeserializationException]
  simplified:
    en: "Here, the data is fixed automatically after three seconds. The Kafka consumer has none of these four strategies built in. They come from application code or a framework such as Kafka Connect."
    zh: 这里三秒后数据会自动修好。普通的消费者没有内置这四种办法，得靠应用自己或 Kafka Connect 这样的框架实现。
  notes:
    en: "Common misconceptions: the broker removes bad messages automatically; a dead letter topic solves the problem. On the board: a checkout line where one customer's card is declined. What does a good store do? Ask: how many times would you retry before you park an order, and who monitors the dead letter topic?"
    zh: 常见误解：坏消息会由 Broker 自动移走；有了死信主题就万事大吉。板书：收银台前排着队，有位顾客刷不了卡。好的商店会怎么做？可以追问：重试几次之后才搁置？死信主题由谁来看？
