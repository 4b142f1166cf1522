scenario: shop-3-commit
title: {en: "Billing crashes between a charge and its commit", zh: 扣款之后、提交之前宕机}
summary:
  en: >-
    Where does a consumer continue after a crash? Billing charges an order and then commits its offset. A crash between
    the two charges order 3 twice. With the two lines swapped, a crash loses an order. A check in the database prevents both.
  zh: 消费者宕机后从哪里继续？扣款服务先扣款、再提交偏移量，在两步之间宕机，订单 3 就被扣了两次。两行代码对调，宕机又会丢订单。在数据库里做幂等检查，两者都能避免。
group: basics
teaches: [committed-offset, commit, at-least-once, at-most-once, inbox]
source: "Kafka documentation, design, 4.6"
cluster:
  brokers: 1
  topics:
    orders: {partitions: 1}
clients:
  shop:
    producer: {linger.ms: 0}
    send: {topic: orders, count: 5, start: 1s, every: 100ms}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1}
    assign: [orders/0]
    process: {takes: 1s, effect: charge, commit: after}
faults:
  - {when: {record.effect: {record: shop/3}}, do: {crash: billing}, for: 2s}
expect: {acked: 5, dup-effect: {charge: 1}, lost-effect: 0}
variants:
  - name: commit-first
    title: {en: "Commit first", zh: 先提交，再扣款}
    set: {clients.billing.process.commit: before}
    faults: []
    expect: {acked: 5, dup-effect: 0, lost-effect: 0}
  - name: checked
    title: {en: "With a check in the database", zh: 在数据库里做幂等检查}
    set: {clients.billing.process.sink: {sqlite: paid, inbox: insert-first}}
    expect: {acked: 5, dup-effect: {charge: 0}, lost-effect: 0, reaches: [record.recognised]}
  - name: stored
    title: {en: "Store first, then commit", zh: 先存储，再提交}
    set: {clients.billing.process.commit: {when: stored, rescan: true}, clients.billing.process.sink: {sqlite: paid, inbox: insert-first}}
    expect: {acked: 5, dup-effect: {charge: 0}, lost-effect: 0}
lesson:
  id: commit-and-crash
  title: {en: "3. Lost or charged twice", zh: 三、丢失还是重复}
  question: {en: "Where does a consumer continue after a crash?", zh: 消费者宕机之后，从哪里继续？}
  minutes: 6
  needs: [the-log]
  terms: [commit, committed-offset, effect, at-least-once, at-most-once, transaction, inbox]
  show: {views: [stage], nodes: [billing], layers: [consumer-code], hide: [leaders, requests, buffers, acks, causes]}
  steps:
    - say:
        en: "Here is billing's code. poll() fetches the next order. The charge is a [[effect]]: it happens outside Kafka, which never sees it."
        zh: 这是 billing 的代码。poll() 取下一笔订单；扣款是发生在 Kafka 之外的[[effect]]。
      until: {record.taken: {record: shop/1}}
      pace: express
    - say:
        en: "A crash would erase billing's position. So it [[commit|commits]] it: the broker stores this [[committed-offset]] under billing's group name."
        zh: 宕机会丢掉内存里的消费位置，所以要[[commit|提交]]给 Broker，按组名存为[[committed-offset]]。
      until: {record.taken: {record: shop/3}}
      pace: express
    - say:
        en: "Billing charges order 3, and crashes before it reaches the next line."
        zh: billing 刚给订单 3 扣完款，还没执行下一行，就宕机了。
      until: {node.crashed: {node: billing}}
      pace: express
    - ask:
        en: "Billing starts again. Which order does it charge first?"
        zh: billing 重新启动。它最先给哪笔订单扣款？
      answers:
        - text: {en: "Order 1, from the beginning", zh: 订单 1，从头开始}
          right: {dup-effect: {charge: 3}}
          why: {en: "The committed offset is already past orders 1 and 2.", zh: 已提交的偏移量已经越过了订单 1 和 2。}
        - text: {en: "Order 3, which it has already charged", zh: 订单 3，已经扣过款的那笔}
          right: {dup-effect: {charge: 1}}
        - text: {en: "Order 4, the first that it has not charged", zh: 订单 4，还没扣款的第一笔}
          right: {dup-effect: {charge: 0}}
          why: {en: "Only the committed offset survives the crash.", zh: 宕机后留下来的只有已提交的偏移量。}
      hints:
        - {en: "Which record is at the committed offset?", zh: 已提交的偏移量指向哪条消息？}
      until: {record.effect: {record: shop/3}, nth: 2}
      recap: true
      pace: express
      reveal:
        en: "It continues at the committed offset, so one customer pays twice. Work first, commit second gives [[at-least-once|at-least-once]] delivery."
        zh: 从已提交的偏移量继续，这位顾客被扣了两次。先处理后提交，得到的是“[[at-least-once]]”。
    - try:
        en: "Swap the two lines of billing's code, and run again with the same crash."
        zh: 把 billing 代码里的两行对调，在同一个位置宕机，再运行一次。
      goal: {dup-effect: {charge: 0}}
      acts: {set: {clients.billing.process.commit: [after, before]}, at.most: 1}
      hints:
        - {en: "Press Swap below the code.", zh: 按代码下方的“交换”。}
      solution.set: {clients.billing.process.commit: before}
      debrief:
        en: "Nobody pays twice: order 3 was committed before it was charged. But is this code safe?"
        zh: 没有人被扣两次：订单 3 在扣款前就已提交。可是这样写就安全了吗？
    - try:
        en: "Billing now commits first. Crash it at a moment when an order is lost for good."
        zh: 现在 billing 先提交。请选一个时机让它宕机，使一笔订单永远得不到扣款。
      in: commit-first
      goal: {lost-effect: {charge: ">= 1"}}
      acts: {allow: [crash], on: billing, at.most: 1}
      hints:
        - {en: "When is an order committed, but not yet charged?", zh: 什么时候订单已经提交，却还没有扣款？}
        - {en: "Crash billing while the line charge(order) is marked.", zh: 在 charge(order) 这一行高亮时，让 billing 宕机。}
      solution:
        - {after: {record.taken: {record: shop/3}, by: 100ms}, do: {crash: billing}, for: 10s}
      debrief:
        en: "The order was committed but never charged. Commit first, work second gives [[at-most-once|at-most-once]] delivery."
        zh: 订单已提交，却从未扣款。先提交后处理，得到的是“[[at-most-once]]”。
    - ask:
        en: "Is there an order of these two lines that neither loses nor repeats a charge?"
        zh: 这两行代码有没有一种顺序，既不丢失也不重复？
      answers:
        - text: {en: "Yes, if the second line follows quickly enough", zh: 有，只要第二行紧跟着执行}
          why: {en: "A shorter gap makes the harm rarer, but a crash can still hit it.", zh: 间隔越短，概率越小，但宕机仍可能正好落在中间。}
        - text: {en: "No, a crash can always come between them", zh: 没有，宕机总可能发生在两行之间}
          right: true
      reveal:
        en: "No. The remedy is to accept repeats and detect them, in a [[transaction|transaction]]: a database stores all of its changes or none."
        zh: 没有。办法是允许重复投递，再用数据库[[transaction|事务]]识别它：事务里的修改要么全生效，要么全不生效。
    - compare: checked
      pace: express
      look: [dup-effect, lost-effect]
      ask:
        en: "Billing commits last again, but inserts the order's ID into a table in the charge's transaction. It crashes as before. Who pays twice?"
        zh: billing 仍是最后提交，但在扣款的同一个事务里把订单号插入表中。同样宕机一次，谁被扣两次？
      answers:
        - text: {en: "The customer of order 3", zh: 订单 3 的顾客}
          right: {dup-effect: {charge: 1}}
          why: {en: "Order 3 comes again, but its ID is already in the table.", zh: 订单 3 会再来一次，但表里已经有它的订单号。}
        - text: {en: "Nobody", zh: 没有人}
          right: {dup-effect: {charge: 0}}
      reveal:
        en: "Nobody. Order 3 comes again, but the insert fails. This [[inbox|deduplication table]] makes the charge idempotent: a repeat changes nothing."
        zh: 没有人。订单 3 又来了，但插入失败。这张[[inbox|去重表]]让扣款变得幂等：重复执行不改变结果。
    - compare: stored
      pace: express
      show: {hide: [leaders, requests, buffers, acks, causes]}
      look: [dup-effect, lost-effect]
      reveal:
        en: "Slow work can come later. Billing stores each order in its own table, and only then commits. After a crash, it finishes that table."
        zh: 慢的工作可以稍后再做：billing 先把订单存入自己的表，然后才提交。宕机后接着处理这张表。
  takeaway:
    en: "Commit after the work, so that nothing is lost. Store each record's ID in the same transaction as the work, so that nothing is repeated."
    zh: 先处理再提交，保证不丢；在同一个事务里记录消息 ID，保证不重。
  practice:
    settings: [enable.auto.commit, max.poll.records]
    signs: {en: "Duplicate business IDs right after a consumer restarts.", zh: 消费者重启之后，紧接着出现重复的业务 ID。}
  simplified:
    en: "Each poll returns one order (max.poll.records=1). By default it returns up to 500, and a crash can repeat or lose all of them. The check works only if the charge is a row in the same database."
    zh: 这里每次只拉取一笔（max.poll.records=1）。默认最多 500 条，一次宕机可能让它们全部重复或丢失。只有扣款记录也在同一个数据库里，这种检查才有效。
  notes:
    en: "Ask: which is worse for a payment, a loss or a duplicate? And for a page view? A payment provider cannot join your transaction, so it takes the order's ID as an idempotency key."
    zh: 可以追问：对付款来说，丢失和重复哪个更糟？对页面浏览量呢？第三方支付无法加入你的事务，所以它用订单号作幂等键。
