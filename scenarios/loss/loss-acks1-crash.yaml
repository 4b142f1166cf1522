scenario: loss-acks1-crash
title:
  en: "Leader crash after an acks=1 write"
  zh: Leader 刚点头就宕机
summary:
  en: >-
    Why was an acknowledged message lost? With acks=1, the leader does not wait for its followers. It acknowledges the
    third record and crashes before any follower has fetched it. The new leader does not have the record. When the old
    leader returns, it truncates the record from its log.
  zh: 消息丢失怎么办？明明写入成功，怎么还是丢了？acks=1 时 Leader 一个说了算。它确认了第三条消息，随即在 Follower 拉取之前宕机。新 Leader 没有这条消息；旧 Leader 回来后把它截掉。
group: loss
teaches: [acks, leader, follower, truncation]
source: "Kafka documentation, ProducerConfig, acks"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false, max.in.flight.requests.per.connection: 1, linger.ms: 0, batch.size: 0}
    send: {topic: orders, count: 5, every: 50ms, key: customer-1, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
faults:
  - after: {record.appended: {record: shop/2, node: broker-2}}
    do: {hold: {api: Fetch, kind: request, from: broker-2, to: broker-1}}
    until: {node.crashed: {node: broker-1}}
  - after: {record.appended: {record: shop/2, node: broker-3}}
    do: {hold: {api: Fetch, kind: request, from: broker-3, to: broker-1}}
    until: {node.crashed: {node: broker-1}}
  - when: {message.delivered: {api: Produce, kind: response, from: broker-1, to: shop}, nth: 3}
    do: {crash: broker-1}
    for: 20s
expect:
  sent: 5
  acked: 5
  failed: 0
  lost-acked: 1
  lost-silent: 1
  dup-log: 0
  processed: 4
  elections: ">= 1"
  reaches: [leader.elected, log.truncated]
variants:
  - name: acks-all
    title: {en: With acks=all, zh: 使用 acks=all}
    set: {clients.shop.producer.acks: all}
    faults:
      - after: {record.appended: {record: shop/3, node: broker-1}}
        do: {crash: broker-1}
        for: 20s
    expect: {sent: 5, acked: 5, failed: 0, lost-acked: 0, dup-log: 0, processed: 5, elections: ">= 1", reaches: [leader.elected, log.truncated]}
  - name: acks-0
    title: {en: With acks=0, zh: 使用 acks=0}
    set: {clients.shop.producer.acks: 0}
    faults:
      - when: {message.delivered: {api: Produce, kind: request, from: shop, to: broker-1}, nth: 3}
        do: {crash: broker-1}
        for: 20s
    expect: {sent: 5, acked: 5, failed: 0, retries: 0, lost-acked: 1, lost-silent: 1, dup-log: 0, elections: ">= 1"}
lesson:
  id: when-is-it-safe
  title: {en: "acks and durability: when is a record safe?", zh: 怎样才算写入成功}
  minutes: 7
  needs: [life-of-a-record]
  terms: [acks, acknowledged, leader, follower, isr, log-end-offset, leader-epoch, truncation]
  show: {views: [stage, logs], nodes: [shop, broker-1, broker-2, broker-3], metrics: [lost-acked]}
  steps:
    - say:
        en: "This shop uses [[acks|acks]]=1. Orders 1 and 2 are acknowledged, and the log end offset is {leo(orders/0)} on all three replicas."
        zh: 这一次 shop 使用 [[acks]]=1。订单 1、2 已确认，三份日志的末端都是 {leo(orders/0)}。
      until: {record.appended: {record: shop/2, node: broker-3}}
      focus: [broker-1, broker-2, broker-3]
      pace: express
    - say:
        en: "Then the network gets congested. The next fetch [[request|requests]] from both [[follower|followers]] are stuck in flight."
        zh: 接着通往 Leader 的网络拥堵起来：两个 [[follower]] 的下一个请求卡在了半路。
      until: {message.held: {}, nth: 2}
      focus: [broker-2, broker-3]
    - ask:
        en: "Next, the shop sends order 3. When will the leader acknowledge it?"
        zh: 接着 shop 发送订单 3。它什么时候会得知写入成功？
      answers:
        - text: {en: When every in-sync replica has it, zh: 等所有同步副本都写入}
          right: {record.appended: {record: shop/3, node: broker-3}}
          why: {en: "That would be acks=all.", zh: 那是 acks=all。}
        - text: {en: "When one follower also has it", zh: 等有一个 Follower 也写入}
          right: {record.appended: {record: shop/3, node: broker-2}}
          why: {en: "With acks=1, only the leader has to write it.", zh: acks=1 只看 Leader。}
        - text: {en: As soon as the leader has appended it, zh: Leader 一追加完就告诉它}
          right: {produce.answered: {node: broker-1}, nth: 3}
      hints:
        - {en: "What does the 1 in acks=1 count?", zh: acks=1 里的 1 数的是什么？}
      until: {message.sent: {api: Produce, kind: response, from: broker-1, to: shop}, nth: 3}
      focus: [shop, broker-1]
      reveal:
        en: "Immediately. The leader's log end offset is {leo(broker-1, orders/0)}, while the followers are still at {leo(broker-2, orders/0)}."
        zh: 立刻。Leader 的日志到 {leo(broker-1, orders/0)}，两个 Follower 还只到 {leo(broker-2, orders/0)}。
    - say:
        en: "The shop receives the response: order 3 is [[acknowledged|acknowledged]]. At that moment, the leader crashes."
        zh: shop 收到响应，订单 3 是一条[[acknowledged]]。就在这一刻，Leader 宕机了。
      until: {batch.acknowledged: {record: shop/3}}
      focus: [broker-1, shop]
    - ask:
        en: "The [[controller]] will notice the missing heartbeats and elect a new leader. Click a broker that is eligible."
        zh: '[[controller]]会发现它失联了。之后谁来当 Leader？请指出一个可能接任的 Broker。'
      kind: point
      answer: [broker-2, broker-3]
      hints:
        - {en: "The in-sync replicas are {isr(orders/0)}.", zh: "同步副本是：{isr(orders/0)}。"}
      until: {leader.started: {partition: orders/0, node: broker-2}}
      focus: [broker-2, broker-3]
      pace: express
      reveal:
        en: "Both followers are in sync, and {leader(orders/0)} comes first in the replica list. Neither has order 3: only the crashed leader does."
        zh: 两个都是同步副本，{leader(orders/0)} 排在前面。原 Leader 比它们多知道一条，可现在问不到它。
    - ask:
        en: "The dashed #3 only marks what is missing. Order 4 goes to the new leader. Which offset will it get?"
        zh: 虚线的订单 3 只表示缺了它。订单 4 发给新 Leader。它会得到哪个偏移量？
      kind: number
      answer: offset(shop/4)
      hints:
        - {en: "Where does the new leader's log end?", zh: 新 Leader 的日志到哪里为止？}
      show: {layers: [epochs]}
      until: {record.appended: {record: shop/4, node: broker-2}}
      focus: [orders/0]
      pace: express
      reveal:
        en: "It gets the [[offset]] that order 3 had on the old leader. The [[leader-epoch|leader epoch]] is now {epoch(orders/0)}."
        zh: 正是订单 3 在旧 Leader 上的偏移量。[[leader-epoch]] 现在是 {epoch(orders/0)}。
    - ask:
        en: "Order 3 counts as lost, but the old leader still has it on its disk. When that broker restarts, what happens to its copy?"
        zh: 订单 3 已算作丢失，但旧 Leader 的磁盘上还有一份。它重启后，这一份会怎样？
      answers:
        - text: {en: "It is replicated to the other brokers", zh: 被复制给其他副本}
          right: {lost-acked: 0}
          why: {en: "Followers fetch from the leader. A leader never fetches from a follower.", zh: 只有 Follower 从 Leader 复制，从不反过来。}
        - text: {en: "It is truncated from the log", zh: 被截掉}
          right: {log.truncated: {node: broker-1}}
        - text: {en: "It stays there, and consumers can read it", zh: 留在那里，谁问给谁}
          right: {lost-acked: 0}
          why: {en: "With two records at one offset, consumers would see two different logs.", zh: 同一偏移量有两条消息，消费者会看到两段不同的历史。}
      hints:
        - {en: "Two different records have the same offset.", zh: 有两条消息要占同一个偏移量。}
      until: {log.truncated: {node: broker-1}}
      focus: [broker-1]
      pace: express
      reveal:
        en: "It is [[truncation|truncated]], because a follower's log must match the leader's. An acknowledged order is lost, and no client gets an error."
        zh: 被截掉了（[[truncation]]）：Follower 必须与 Leader 一致。一笔已确认的订单丢了，没有人知道。
    - compare: acks-0
      pace: express
      look: [acked, retries, failed, lost-acked]
      ask:
        en: "With [[acks|acks]]=0, the shop expects no response. The leader crashes before it writes order 3. What does the shop assume?"
        zh: 换成 [[acks]]=0，shop 不要响应。Leader 还没写入订单 3 就宕机了。shop 以为它怎样了？
      answers:
        - text: {en: "Nothing: it can't tell, so it retries", zh: 它不知道，所以会再发一次}
          right: {retries: ">= 1"}
          why: {en: "It isn't waiting for a response, so it has no reason to retry.", zh: 它什么也不等，自然什么也不缺。}
        - text: {en: "That the write failed", zh: 失败了}
          right: {failed: ">= 1"}
          why: {en: "It asked for no response, so it gets no error.", zh: 没有人告诉它：它根本没要响应。}
        - text: {en: "That the write succeeded", zh: 成功了}
          right: {acked: 5, retries: 0}
      hints:
        - {en: "With acks=0, when does the producer treat a record as delivered?", zh: acks=0 在什么时候算完成？}
      show: {layers: []}
      until: {leader.started: {node: broker-2, partition: orders/0}}
      reveal:
        en: "It assumes success. With acks=0, a record counts as delivered once it is sent, even if no replica has it."
        zh: 成功：acks=0 时发出去就算完成。这样的“确认”背后一份数据也没有。
    - compare: acks-all
      pace: express
      look: [acked, retries, failed, lost-acked]
      ask:
        en: "With [[acks|acks]]=all, the leader crashes right after it appends order 3. Is an acknowledged order lost?"
        zh: 换成 [[acks]]=all：Leader 刚追加完订单 3 就宕机。会丢失已确认的订单吗？
      answers:
        - text: {en: "No: the shop has no response yet, so it retries", zh: 不会：shop 还没收到响应，会再发一次}
          right: {lost-acked: 0, retries: ">= 1"}
        - text: {en: "Yes, order 3 again", zh: 会，又是订单 3}
          right: {lost-acked: ">= 1"}
          why: {en: "Order 3 was not acknowledged yet, because the followers didn't have it.", zh: 副本还没写好，它还没有被确认。}
        - text: {en: "No: the followers already have it", zh: 不会：Follower 已经有了}
          right: {lost-acked: 0, retries: 0}
          why: {en: "They had not fetched it when the leader crashed.", zh: Leader 宕机时它们还没拉到。}
      hints:
        - {en: "Did the shop receive a response for order 3?", zh: 关于订单 3，shop 得到过响应吗？}
      reveal:
        en: "No. The leader acknowledges only when all in-sync replicas have the order. The shop got no response, so it resent order 3."
        zh: 不会。收到响应才意味着全部同步副本都有；没有响应，shop 就留着订单 3 再发一次。
    - try:
        en: "Your turn. The faults are the same as in the first run. Change one setting so that no acknowledged order is lost."
        zh: 轮到你了。还是同样的经过，但已确认的订单一笔也不能丢：只改一项配置。
      goal: {lost-acked: 0}
      acts:
        set:
          clients.shop.producer.acks: ["1", all]
          'clients.shop.producer."linger.ms"': ["0", "20"]
          'cluster.config."min.insync.replicas"': ["2", "3"]
        at.most: 1
      hints:
        - {en: "How many brokers had order 3 when it was acknowledged?", zh: 看订单 3 得到响应的那一刻：有几个 Broker 存着它？}
        - {en: "Only one, and it crashed. The leader must wait until other replicas have the order too.", zh: 只有一个，而它宕机了。响应得等别的 Broker 也有了再发。}
        - {en: "The acks setting determines which replicas the leader waits for.", zh: 响应要等谁，由 acks 决定。}
      solution.set: {clients.shop.producer.acks: all}
      debrief:
        en: "acks=all prevents the loss. Replication was stuck, so order 2 got no response in time. The shop retried, and it is in the log twice."
        zh: 是 acks=all。副本卡住，订单 2 迟迟没有响应；shop 等不及又发一次，所以它来了两次。
    - try:
        en: "Now acks=all is set, and the leader still crashes. Lose an acknowledged order with one more action."
        zh: 换成 acks=all：除这次宕机外，再操作一次，弄丢一笔已确认的订单。
      in: acks-all
      goal: {lost-acked: ">= 1"}
      acts: {allow: [lose, crash], at.most: 1}
      hints:
        - {en: "How many brokers have an order when the shop receives the response?", zh: 看 shop 收到响应时，有几个 Broker 存着这笔订单。}
        - {en: "Crash one of them. Which broker becomes the leader, and does it have the order?", zh: 让其中一个宕机：谁接任 Leader，它有这笔订单吗？}
      impossible:
        en: "It can't be done. All in-sync replicas have an order before it is acknowledged, and the next leader is one of them."
        zh: 做不到：得到响应之前，全部同步副本都已写入，而只有同步副本才能接任 Leader。
    - try:
        en: "Back to acks=1. Lose a second acknowledged order with at most two actions."
        zh: 回到 acks=1：再弄丢一笔已确认的订单。可以操作两次。
      goal: {lost-acked: ">= 2"}
      acts: {allow: [lose, crash, pause], at.most: 2}
      hints:
        - {en: "After the first crash, which broker is the leader, and which one fetches from it?", zh: 看第一次宕机之后，谁是 Leader，谁从它复制。}
        - {en: "A record that only the leader has is lost if the leader crashes. Keep order 4 from being replicated.", zh: 只有 Leader 有的，会随它一起丢掉。所以别让订单 4 复制出去。}
        - {en: "Silently drop broker-2's fetch response that carries order 4 to broker-3. Crash broker-2 once the shop has its ack.", zh: 弄丢 broker-2 把订单 4 带给 broker-3 的响应，shop 得知成功后，让 broker-2 宕机。}
      solution:
        - after: {record.appended: {record: shop/4, node: broker-2}}
          do: {lose: {api: Fetch, kind: response, from: broker-2, to: broker-3}}
          until: {node.crashed: {node: broker-2}}
        - when: {message.delivered: {api: Produce, kind: response, from: broker-2, to: shop}, nth: 1}
          do: {crash: broker-2}
      debrief:
        en: "Only one replica had the order when it was acknowledged, so one crash was enough to lose it."
        zh: 承诺背后只有一份数据，宕机一次，承诺就破了。
  takeaway:
    en: "An acknowledged record is only as durable as the replicas that have it. With acks=1, that may be the leader alone."
    zh: “已确认”有多可靠，就看它背后有几份数据。
  practice:
    settings: [acks, min.insync.replicas, default.replication.factor, unclean.leader.election.enable]
    signs:
      en: "There are no errors. The loss shows up only when you reconcile both ends: some business IDs were sent but never consumed."
      zh: 没有任何报错。只有两头对账才能发现：有些业务 ID 发送成功，却没有任何消费者见过。
    says: [NOT_LEADER_OR_FOLLOWER, NETWORK_EXCEPTION, "Truncating partition orders-0"]
  simplified:
    en: "The followers' fetch requests are delayed on purpose, to make the gap visible. In a real network it lasts only milliseconds, but sooner or later a crash falls inside it. Setting acks=1 also disables idempotence, with a log message and no error. Kafka Connect disables idempotence by default."
    zh: 这里有意卡住 Follower 的请求，好让你看清这个空档；真实网络里它只有几毫秒，但总有一次宕机会撞上。acks=1 还会关掉幂等，只在日志里留一行，并不报错；Kafka Connect 默认就没开幂等。
  notes:
    en: "Common misconceptions: with replication factor 3, three replicas have every record at all times; the old leader will restore its records; acks=all is too slow to use (it is the default). On the board: for acks=0, 1 and all, how many replicas have a record when the producer reports success? Ask: what does acks=all guarantee if only one replica is in sync? (See the lesson “acks=all, the ISR and min.insync.replicas.”)"
    zh: 常见误解：三副本就是随时都有三份；旧 Leader 回来会把数据交还；acks=all 太慢没人用（它其实是默认值）。板书：对 0、1、all 三种，写出生产者得知成功时已有几份数据。可以追问：如果只剩一个同步副本，acks=all 承诺了什么？（见“acks=all 等的是谁”一课。）
