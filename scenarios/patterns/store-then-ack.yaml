scenario: store-then-ack
title:
  en: Storing records and committing before processing
  zh: 存下了，不等于做完了
summary:
  en: >-
    Can a consumer commit offsets for records that it has only stored? Billing saves the records it polls in its own
    table, commits immediately and processes the table later. It crashes with three orders stored but not charged.
    Their offsets are committed, so they are not redelivered. Billing finds them only if it scans the table after a
    restart.
  zh: 先落库再确认，可靠吗？billing 把取到的订单先存进自己的表，立刻提交，随后再慢慢处理。它宕机时，还有三笔已存下、未扣款。消费者组不会再发一遍；重启之后只有去翻那张表，才找得回它们。
group: patterns
teaches: [commit, effect, at-least-once]
source: "Store and forward in consumers, textbook"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {topic: orders, count: 5, start: 5s, key: "customer-{n}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 5}
    subscribe: orders
    process: {takes: 10ms, effect: charge, commit: {when: stored, rescan: true}, sink: {sqlite: payments}}
faults:
  - when: {record.effect: {record: shop/2}}
    do: {crash: billing}
    for: 1s
expect: {acked: 5, lost-effect: 0, dup-effect: {charge: 0}, commit-ahead: 1}
variants:
  - name: no-rescan
    title: {en: No table scan after a restart, zh: 重启后没人看那张表}
    set: {clients.billing.process.commit: stored}
    expect: {acked: 5, lost-effect: {charge: 3}, dup-effect: {charge: 0}}
  - name: work-first
    title: {en: "Process first, then commit", zh: 先处理，再提交}
    set: {clients.billing.process.commit: after}
    expect: {acked: 5, lost-effect: 0, dup-effect: {charge: 2}}
lesson:
  id: store-then-ack
  title: {en: "Store, commit, then process", zh: 先落库再确认}
  variant: no-rescan
  minutes: 6
  needs: [commit-first]
  terms: [commit, committed-offset, effect, at-least-once, max-poll-interval]
  show: {views: [stage], nodes: [shop, billing], metrics: [lost-effect, dup-effect], hide: [replicas, acks]}
  steps:
    - say:
        en: "Charging is slow, so billing stores the orders in its own table, commits the offsets and keeps polling. It charges the orders later."
        zh: 扣款很慢，所以 billing 先把订单存进自己的表，马上提交，继续拉取；扣款稍后再做。
      until: {offsets.committed: {group: billing}}
      focus: [billing]
      pace: express
    - say:
        en: "All five orders are stored and their offsets committed. Two have been charged. Then billing crashes and restarts."
        zh: 五笔都已存好并提交，扣了两笔款。这时程序宕机，随即重启。
      until: {node.crashed: {node: billing}}
      focus: [billing]
      pace: express
    - ask:
        en: "What happens to the other three orders?"
        zh: 剩下的三笔由谁来做？
      answers:
        - text: {en: "Kafka delivers them again", zh: 消费者组：会重新发给它}
          right: {dup-delivery: ">= 1"}
          why: {en: "Their offsets are committed, so the group resumes after them.", zh: 它们提交过了，对组来说已经做完。}
        - text: {en: "Billing finds them in its table", zh: 程序自己：都在它的表里}
          right: {lost-effect: {charge: 0}}
          why: {en: "They are in the table, but billing starts by polling and never scans it.", zh: 确实在。可它的代码一开始就去拉取，没人去翻那张表。}
        - text: {en: They are never charged, zh: 没有人}
          right: {lost-effect: {charge: ">= 1"}}
      hints:
        - {en: "Where is it recorded that they have not been charged?", zh: 谁知道它们还没做完？}
        - {en: "This version of billing does not look for unfinished work at startup.", zh: 没有人让这个程序去找以前剩下的活。}
      until: end
      pace: express
      reveal:
        en: "They are never charged. {count(lost-effect, charge)} orders are safely on disk, but their offsets are committed and billing never scans the table."
        zh: 没有人。{count(lost-effect, charge)} 笔订单好好地躺在磁盘上，提交过了，也被忘掉了。
    - compare: story
      pace: express
      look: [processed, lost-effect, dup-effect]
      ask:
        en: "Now billing processes the unfinished rows in its table at every startup. What happens after the same crash?"
        zh: 另一个 billing 每次启动，都先把表里剩下的做完。同样宕机，结果如何？
      answers:
        - text: {en: "All five are charged once", zh: 五笔都扣款，各一次}
          right: {lost-effect: {charge: 0}, dup-effect: {charge: 0}}
        - text: {en: "All five are charged, the first two twice", zh: 五笔都扣，但前两笔扣了两次}
          right: {dup-effect: {charge: ">= 1"}}
          why: {en: "Billing marks a row as done in the same transaction as the charge.", zh: billing 在扣款的同一个事务中把这一行标记为已完成。}
        - text: {en: "Three are still not charged", zh: 还是少三笔}
          right: {lost-effect: {charge: ">= 1"}}
          why: {en: "They are in the table, and billing now scans it.", zh: 它们在表里，这次有人去看。}
      hints:
        - {en: "What must the table record for each order?", zh: 表里每笔订单旁边得记着什么？}
      reveal:
        en: "Each order is charged once. The table is now a queue, so it needs a status for each row and a scan for unfinished rows."
        zh: 各一次。这张表成了队列，就得有队列该有的：“还没做完”的标记，和去看它的人。
    - compare: [story, work-first]
      pace: express
      look: [processed, lost-effect, dup-effect]
      ask:
        en: "On the right is the usual design: no input table; charge first, then commit. What happens there after the same crash?"
        zh: 右边是常见做法：不存表，先扣款，后提交。同样宕机，那里会怎样？
      answers:
        - text: {en: "The same: each order is charged once", zh: 一样：各扣一次}
          right: {dup-effect: {charge: 0}, lost-effect: {charge: 0}}
          why: {en: "Two orders were charged before any offset was committed.", zh: 什么都没提交时，已经扣了两笔。}
        - text: {en: "Two customers pay twice", zh: 两位顾客付了两次}
          right: {dup-effect: {charge: 2}, lost-effect: {charge: 0}}
        - text: {en: "Three customers never pay", zh: 三位顾客一次没付}
          right: {lost-effect: {charge: 3}}
          why: {en: "Records after the committed offset are delivered again.", zh: 没提交的会重新发来。}
      reveal:
        en: "Two customers pay twice: this is [[at-least-once|at-least-once]] delivery. Both designs work, but one needs a startup scan and the other deduplication."
        zh: "两位付了两次：这就是“[[at-least-once]]”。两种设计都成立：一种要在启动时扫表，一种要去重。"
    - try:
        en: "Billing scans its table at startup. Make it lose an order with one crash or power cut."
        zh: 轮到你了，用会翻表的那个程序：弄丢一笔订单。可以让它宕机，也可以断电。
      in: story
      goal: {lost-effect: {charge: ">= 1"}}
      acts: {allow: [crash, power-loss], at.most: 1}
      hints:
        - {en: "Crash billing at any point, and watch what it does first when it restarts.", zh: 随便什么时候让它宕机，看它重启后先看哪里。}
        - {en: "A power cut loses only data that is not on disk yet. Does billing commit offsets for such orders?", zh: 断电只会带走还没落盘的。这样的订单它会提交吗？}
      impossible:
        en: "It cannot be done: billing commits offsets only for orders that are already on its disk, and it scans the table at every startup."
        zh: 做不到：它只提交已经写到磁盘上的，而且每次启动都会去看。
  takeaway:
    en: "If you commit after storing, your table becomes the queue. It must track unfinished rows, and the consumer must scan for them at startup."
    zh: 先落库，你的表就成了队列：要有“还没做完”的标记，宕机之后还要有人去看。
  practice:
    settings: [max.poll.interval.ms, max.poll.records, enable.auto.commit]
    signs:
      en: "Lag is zero, but rows with the status “new” keep getting older. Monitor the age of the oldest unfinished row as well as lag."
      zh: 积压为零，表里却有状态为“新建”的行越放越久。要像盯积压一样，盯住最老那条未完成的行。
  simplified:
    en: "Here, one process works through its own table. With several workers, each row also needs an owner, with a lease that expires."
    zh: 这里只有一个程序处理自己的表。若有好几个，每一行还得有归属，而且归属要会过期。
  notes:
    en: "Many teams learn “store, acknowledge, then process.” It suits slow work, but it is a different design from “process, then acknowledge.” On the board: Kafka has three replicas of each order; how many does the table have? Ask: what if the machine with the table never comes back? What deletes the finished rows?"
    zh: 很多团队的规范是“先落库，再确认，再处理”。对慢任务来说这是好设计，但和“处理完再确认”是两回事。板书：Kafka 里每笔订单有三份拷贝，那张表有几份？可以追问：存表的那台机器再也回不来了怎么办？做完的行由谁来删？
