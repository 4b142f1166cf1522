scenario: client-notleader-indefinite
title:
  en: A write that returns an error but succeeds
  zh: 报了错，其实成功了
summary:
  en: >-
    The leader returned an error. Was the record written? Order 3 has been appended and replicated to one follower
    when the leader changes. The old leader can only respond with NOT_LEADER_OR_FOLLOWER. The shop doesn't retry, so
    its outcome is unknown. The order is in the log, and billing charges for it.
  zh: Leader 报错了，消息写进去没有？第三笔订单已经写入并复制，这时 Leader 交出了分区，只能回答“我不再是 Leader”。shop 不重试，把它记为结果未知。其实它就在日志里，也会被扣款。
group: clients
teaches: [unknown-outcome, leader, retry]
source: [KAFKA-13574]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false, retries: 0, max.in.flight.requests.per.connection: 1, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 5, every: 20ms, start: 100ms, key: customer-1, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - when: {record.appended: {record: shop/3, node: broker-1}}
    do: {delay: {api: Fetch, kind: request, from: broker-3, to: broker-1, by: 50ms}}
    for: 50ms
  - when: {record.appended: {record: shop/3, node: broker-2}}
    do: {elect: {partition: orders/0, leader: broker-2}}
expect: {unknown: ">= 1", failed-but-visible: 0, lost-acked: 0, lost-effect: 0}
variants:
  - name: retries
    title: {en: Retries without idempotence, zh: 自动重试}
    set: {'clients.shop.producer.retries': 10}
    expect: {acked: 5, dup-log: 1}
  - name: idempotence
    title: {en: "Retries with idempotence", zh: 重试，并开启幂等}
    set: {clients.shop.producer: {acks: all, linger.ms: 0, batch.size: 0}}
    expect: {acked: 5, dup-log: 0}
lesson:
  id: not-the-leader
  title: {en: "The NOT_LEADER_OR_FOLLOWER error", zh: NOT_LEADER_OR_FOLLOWER 错误}
  minutes: 3
  needs: [once-or-twice]
  terms: [leader, unknown-outcome, retry, idempotent-producer]
  show: {views: [stage, logs], nodes: [shop, broker-1, broker-2], metrics: [unknown]}
  steps:
    - say:
        en: "Two replicas have order 3, but the shop has no response yet. Now the partition gets a new leader."
        zh: 订单 3 已写进两份日志，还没有响应。就在这时，分区换了 Leader。
      until: {leader.elected: {partition: orders/0}}
      focus: [broker-1, broker-2]
      pace: express
    - ask:
        en: "The old leader responds with the error NOT_LEADER_OR_FOLLOWER. Will order 3 be charged?"
        zh: 旧 Leader 回复了一个错误：NOT_LEADER_OR_FOLLOWER。订单 3 会被扣款吗？
      answers:
        - text: {en: "No: an error means that nothing was written", zh: 不会：报错就是没写入}
          right: {processed: 4}
          why: {en: "The error says only that this broker is not the leader. It says nothing about order 3.", zh: 它只说明这个 Broker 不是 Leader，没说订单 3 怎样了。}
        - text: {en: "Yes: it is in the log anyway", zh: 会：它就在日志里}
          right: {processed: 5}
        - text: {en: "Yes, twice", zh: 会，而且扣两次}
          right: {processed: 6}
          why: {en: "This producer doesn't retry.", zh: 这个 shop 不重试。}
      hints:
        - {en: "Look at the new leader's log.", zh: 看看新 Leader 的日志。}
      until: {record.effect: {record: shop/3}}
      focus: [orders/0]
      pace: express
      reveal:
        en: "Yes. The new leader already had it. Some errors mean that the write failed, but this one is an [[unknown-outcome]]."
        zh: 会，新 Leader 早就有了它。有的错误意思是“没写”，这个意思是“说不准”：[[unknown-outcome]]。
    - compare: retries
      pace: express
      look: [acked, unknown, dup-log]
      ask:
        en: "Now the shop retries after this error. How many times is order 3 in the log?"
        zh: 另一个 shop 遇到这个错误会重试。日志里有几份订单 3？
      answers:
        - text: {en: Once, zh: 一份}
          right: {dup-log: 0}
          why: {en: "Idempotence is off, so the new leader can't detect the duplicate.", zh: 没有开启幂等，新 Leader 无法识别重复。}
        - text: {en: Twice, zh: 两份}
          right: {dup-log: 1}
      reveal:
        en: "Twice. Retries are safe only with an [[idempotent-producer]]. That is the default in the Java client, but not in librdkafka."
        zh: 两份。重试没错，但批次要带编号（[[idempotent-producer]]）：Java 客户端默认如此，librdkafka 不是。
  takeaway:
    en: "An error doesn't always mean that the write failed. When the outcome is unknown, retry with idempotence enabled."
    zh: 报错不一定是没写入。结果未知时应当重试，并且要开启幂等。
  practice:
    settings: [retries, enable.idempotence, delivery.timeout.ms]
    signs: {en: "An alert reports a failed order during a broker restart, but the order was charged anyway.", zh: 某笔订单报了警，却照样扣了款，时间正好是 Broker 重启的时候。}
    says: [NOT_LEADER_OR_FOLLOWER]
  simplified: {en: "The leader change is timed to within half a millisecond here. On a busy broker, some requests hit this window at every restart.", zh: 这里把换 Leader 的时刻对准到半毫秒；真实系统里，繁忙的 Broker 每次重启都会有请求撞上。}
  notes: {en: "Ask: what should the alert for order 3 say, so that an operator doesn't resend it manually?", zh: 可以追问：订单 3 的报警里该写什么，才不会有人再手工补发一遍？}
