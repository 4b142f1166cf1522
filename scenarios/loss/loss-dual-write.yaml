scenario: loss-dual-write
title:
  en: "Dual write to a database and Kafka"
  zh: 一笔订单，两个系统
summary:
  en: >-
    How do you keep a database and Kafka consistent? The shop saves each order in its database and then sends a
    message about it. It crashes after saving three orders and before sending their messages, so billing never sees
    them. Sending first only reverses the problem: a message can describe an order that was rolled back. With a
    transactional outbox, one database transaction saves both the order and the message, and a relay sends any pending
    messages.
  zh: 写数据库又发消息，怎么保证一致？商店把每笔订单写进自己的数据库，再发一条消息。它在三笔订单落库之后、消息发出之前宕机：订单存在，却没有人知道。先发消息也不行：数据库回滚之后，消息说的是一笔不存在的订单。用本地消息表（outbox），行与消息在同一个事务里写入，由转发程序补发。
group: loss
teaches: [outbox]
source: "Dual writes and the transactional outbox, textbook pattern"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 20}
    send:
      - {topic: orders, count: 2, start: 1s, key: customer-1, value: "order {n}"}
      - {topic: orders, count: 3, start: 1200ms, key: customer-2, value: "order {n}"}
    database: {orders: {write: database-first}}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - when: {row.written: {record: shop/5}}
    do: {crash: shop}
    for: 500ms
expect: {ghost-effect: 3, lost-acked: 0, processed: 2, dup-effect: {charge: 0}}
variants:
  - name: queue-first
    title: {en: "Send first, then write", zh: 先发消息，再写库}
    set: {clients.shop.database.orders: {write: queue-first, rollback: [shop/3]}}
    faults: []
    expect: {ghost-effect: 1, acked: 5, processed: 5}
  - name: outbox
    title: {en: "Outbox: row and message in one transaction", zh: 行与消息在同一个事务里}
    set: {clients.shop.database.orders: {write: outbox}}
    expect: {ghost-effect: 0, acked: 5, processed: 5, lost-effect: 0, dup-effect: {charge: 0}}
lesson:
  id: two-systems
  title: {en: "Dual writes: a database and Kafka", zh: 写库又发消息（双写）}
  minutes: 7
  needs: [once-or-twice, look-before-you-write]
  terms: [producer, effect, outbox, inbox, at-least-once]
  show: {views: [stage], nodes: [shop, billing], metrics: [ghost-effect], hide: [replicas, watermarks, acks, score]}
  steps:
    - say:
        en: "The shop saves each order in its database, then sends a message about it. Billing reads each message and charges the customer."
        zh: shop 把每笔订单存进自己的数据库，再发一条消息；billing 读到消息就扣款。
      until: {record.effect: {record: shop/2}}
      focus: [shop, billing]
      pace: express
    - say:
        en: "Three more orders are saved. Their messages are still in the producer's buffer, waiting to be sent, when the shop crashes."
        zh: 又存好三笔订单。它们的消息还在 shop 里等着凑成一批，shop 就宕机了。
      until: {node.crashed: {node: shop}}
      focus: [shop]
      pace: express
    - ask:
        en: "The shop restarts right away, with its database intact. When does billing find out about the three orders?"
        zh: shop 马上恢复，数据库完好。billing 什么时候能知道这三笔订单？
      answers:
        - text: {en: "As soon as the shop restarts", zh: shop 一恢复就知道}
          right: {ghost-effect: 0}
          why: {en: "The messages were only in the memory of the crashed process.", zh: 那些消息只在宕机进程的内存里。}
        - text: {en: "When it queries the shop's database", zh: 等它去查 shop 的数据库}
          why: {en: "That database is private to the shop. Billing reads only the topic.", zh: 那是 shop 自己的库，billing 只读主题。}
        - text: {en: Never, zh: 永远不会}
          right: {ghost-effect: ">= 1"}
      hints:
        - {en: "Where were the messages when the shop crashed?", zh: shop 宕机时，消息在哪里？}
      until: end
      focus: [shop, billing]
      pace: express
      reveal:
        en: "Never. The three orders exist only in the shop's database, and their customers are left waiting."
        zh: 永远不会。这三笔订单只存在于 shop，顾客还在等。
    - compare: queue-first
      pace: express
      look: [acked, processed, ghost-effect]
      ask:
        en: "Another shop sends first and saves afterward. One order is out of stock and can't be saved. What happens?"
        zh: 另一个 shop 反过来：先发消息，再存库。有一笔因缺货存不进去。结果如何？
      answers:
        - text: {en: "Billing charges for an order that does not exist", zh: billing 为不存在的订单扣了款}
          right: {ghost-effect: ">= 1"}
        - text: {en: "Its message is withdrawn", zh: 撤回那条消息}
          why: {en: "That would require a Kafka transaction, and this shop doesn't use one.", zh: 只有 Kafka 事务做得到，而这个 shop 没有用。}
        - text: {en: "Nothing: neither system has the order", zh: 没事：两边都没有这笔}
          right: {ghost-effect: 0}
          why: {en: "The message was sent before the database write failed.", zh: 存库失败之前，消息已经发走了。}
      hints:
        - {en: "What has billing already read by then?", zh: 那时 billing 已经读到了什么？}
      reveal:
        en: "Billing charges for an order that doesn't exist. Whichever write comes first, the second one can fail."
        zh: 有扣款，没订单。无论先写哪边，第二步之前都可能出事。
    - compare: outbox
      pace: express
      look: [acked, processed, ghost-effect, dup-effect]
      ask:
        en: "A third shop saves the order and its message in one transaction. A relay sends the saved messages. What happens after the same crash?"
        zh: 第三个 shop 把订单和消息存进同一个事务，由转发程序去发。同样宕机，现在呢？
      answers:
        - text: {en: "Three are missing, as before", zh: 和刚才一样，少三笔}
          right: {ghost-effect: ">= 1"}
          why: {en: "This time the messages are on disk, along with the orders.", zh: 这次消息和订单一起在磁盘上。}
        - text: {en: "Billing gets all of them, some with a delay", zh: billing 全都收到，只是有些晚}
          right: {ghost-effect: 0, lost-effect: 0}
        - text: {en: "Orders without messages are rolled back", zh: 没发出消息的订单会回滚}
          right: {sent: 2}
          why: {en: "The transactions are already committed. The relay sends the messages later.", zh: 事务已经提交，转发程序稍后会发送这些消息。}
      hints:
        - {en: "What does the relay find after the restart?", zh: 重启之后，转发程序会看到什么？}
      reveal:
        en: "Billing gets all of them. The shop writes only to its database, and the relay reads the messages from an [[outbox|outbox]] table."
        zh: 全都收到。shop 只写一个系统，另一个由它转告。这种表叫[[outbox]]。
    - try:
        en: "Your turn. The shop uses an outbox. Make a customer pay twice with one action."
        zh: 轮到你了，用本地消息表：只操作一次，让一位顾客被扣两次款。
      in: outbox
      goal: {dup-effect: {charge: ">= 1"}}
      acts: {allow: [crash, lose, pause], at.most: 1}
      hints:
        - {en: "When does the relay know that a message was delivered?", zh: 看转发程序：它什么时候才知道消息发出去了？}
        - {en: "Only when the broker responds. After a restart, the relay resends every message that was not acknowledged.", zh: Broker 回复之后才知道。不知道的，重启后会再发一次。}
        - {en: "Crash the shop for 2 s after the broker has the messages but before it responds.", zh: 等 Broker 收到消息、还没回复时，让 shop 宕机 2 秒。}
      solution:
        - when: {record.appended: {record: shop/3, node: broker-1}}
          do: {crash: shop}
          for: 1s
      debrief:
        en: "The relay resends any message not marked as sent. An outbox guarantees only at-least-once delivery, so billing must deduplicate."
        zh: 没记下“已发送”的，它会再发一次。所以 billing 还要有去重表：光有本地消息表，只能保证“至少一次”。
    - try:
        en: "The shop still uses an outbox. Keep a saved order from ever reaching billing."
        zh: 还是用本地消息表：让一笔订单没人知道。
      in: outbox
      goal: {ghost-effect: ">= 1"}
      acts: {allow: [crash, lose], at.most: 1}
      hints:
        - {en: "Check the shop's database after a crash. Is there ever an order without its message?", zh: 宕机之后看 shop 的表：会不会有订单却没有消息？}
        - {en: "One transaction saves both. The relay sends any pending messages after the restart.", zh: 两者在同一个事务中保存。尚未发送的消息，转发程序重启后会补发。}
      impossible:
        en: "It can't be done. An order and its message are saved atomically, and the relay retries until the message is acknowledged."
        zh: 做不到：订单和消息要么一起存下，要么都没有，而转发程序不会放弃。
  takeaway:
    en: "A database write and a Kafka send are not atomic. Save the order and its message in one transaction, and have a relay send the message."
    zh: 写数据库和发送到 Kafka 不是原子操作。在同一个事务中保存订单和消息，再由转发程序发送。
  practice:
    settings: [acks, enable.idempotence, delivery.timeout.ms]
    signs:
      en: "After a crash or a deployment, the row count and the message count for the same hour don't match. In the code, look for a database save next to a send()."
      zh: 宕机或发布之后，某个小时的行数和消息数对不上。代码里的样子：保存和发送两行挨在一起。
  simplified:
    en: "The relay polls the outbox table every 100 ms. Other relays avoid polling by reading the database's change log (change data capture). In Kafka, “exactly-once” refers to transactions, which cover only writes to Kafka. To skip aborted records, a consumer needs isolation.level=read_committed, which is not the default."
    zh: 这里转发程序每十分之一秒查一次表。也可以直接读取数据库自己的变更日志，省去轮询。Kafka 说的“精确一次”指的是事务：它只管写进 Kafka 的内容；消费者还得设 isolation.level=read_committed（默认不是），才不会读到已中止的消息。
  notes:
    en: "Common misconceptions: “I call send() inside the database transaction” (the commit can still fail after the message is sent); “Kafka has transactions” (they cover Kafka, not your database). On the board: draw the database and the topic, with an arrow to each. Have the class place a crash between the two writes, in both orders. Then draw one arrow to the database and one from the database to the topic. Ask: where else do dual writes occur? Examples are a cache and a database, or a file and its index."
    zh: 常见误解：“我把发送写在事务里面”，可事务提交时仍可能失败，那时消息已经发走了；“Kafka 也有事务”，但它只管 Kafka，管不到你的数据库。板书：画数据库和主题两个框，各一个箭头，让学生在两个箭头之间放一次宕机，两种先后都试；再改成一个箭头进数据库，一个箭头从数据库到主题。可以追问：还有哪些地方是两次写挨在一起？缓存和数据库，文件和索引。
