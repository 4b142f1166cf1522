scenario: shop-6-replicas
title: {en: "The leader crashes before its followers have an order", zh: Follower 还没复制，Leader 就宕机了}
summary:
  en: >-
    When is an order safe? Three brokers each keep a replica. With acks=1, the leader acknowledges order 3 alone, and
    crashes. With acks=all it waits for the in-sync replicas, but those can shrink to one unless min.insync.replicas is 2.
  zh: 订单什么时候才算安全？三个 Broker 各存一个副本。acks=1 时，Leader 独自确认订单 3 后宕机，订单丢失。acks=all 会等待同步副本，但如果不把 min.insync.replicas 设为 2，同步副本可能只剩一个。
group: basics
teaches: [replica, leader, follower, isr, acks, min-isr]
source: "Kafka documentation, design, 4.7"
cluster:
  brokers: 3
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1}
    send:
      - {topic: orders, count: 3, start: 1s, every: 500ms}
      - {topic: orders, count: 2, start: 14s, every: 500ms}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 10ms, effect: charge}
faults:
  - {at: 1.9s, do: {partition: [[broker-1], [broker-2, broker-3]]}, for: 15s}
  - {at: 2.3s, do: {crash: broker-1}, for: 15s}
expect: {acked: 5, lost-acked: 1, processed: 4}
variants:
  - name: acks-all
    title: {en: "acks=all, enable.idempotence=true", zh: "acks=all，enable.idempotence=true"}
    set: {clients.shop.producer: {acks: all}}
    expect: {acked: 5, lost-acked: 0, processed: 5}
  - name: alone
    title: {en: "Default settings", zh: 默认配置}
    set:
      clients.shop.producer: &patient {acks: all, delivery.timeout.ms: 10s, request.timeout.ms: 3s}
      clients.shop.send: &later {topic: orders, count: 5, start: 5s, every: 500ms}
    faults: &followers_down
      - {at: 1s, do: {shutdown: [broker-2, broker-3]}, for: 30s}
    expect: {acked: 5, failed: 0}
  - name: min-two
    title: {en: "With one more setting", zh: 多加一项配置}
    set: {clients.shop.producer: *patient, clients.shop.send: *later, cluster.topics.orders.config: {min.insync.replicas: 2}}
    faults: *followers_down
    expect: {acked: 0, failed: 5, lost-acked: 0}
  - name: safe
    title: {en: "acks=all and min.insync.replicas=2", zh: acks=all 且 min.insync.replicas=2}
    set:
      clients.shop.producer: {acks: all, delivery.timeout.ms: 30s, request.timeout.ms: 3s}
      clients.shop.send: {topic: orders, count: 5, start: 1s, every: 500ms}
      cluster.topics.orders.config: {min.insync.replicas: 2}
    faults: []
    expect: {acked: 5, processed: 5}
lesson:
  id: a-broker-fails
  title: {en: "6. Replicas", zh: 六、副本}
  question: {en: "When is an order safe from the failure of a broker?", zh: 订单什么时候才不怕 Broker 宕机？}
  minutes: 6
  needs: [share-the-work]
  terms: [replica, leader, follower, controller, acks, isr, min-isr]
  show: {views: [stage], nodes: [shop, broker-1, broker-2, broker-3], layers: [producer-code], hide: [requests, watermarks, buffers]}
  steps:
    - say:
        en: "Three brokers now each keep a [[replica]] of one partition. The shop writes to the [[leader]], and two [[follower|followers]] copy from it."
        zh: 三个 Broker 各存分区的一个[[replica]]。商店写入 [[leader]]，两个 [[follower]] 从它复制。
      until: {record.appended: {record: shop/2, node: broker-3}}
      pace: express
    - say:
        en: "The replicas that keep up are the [[isr|in-sync replicas (ISR)]]. If the leader fails, the [[controller]] makes one of them the leader."
        zh: 跟得上的副本组成[[isr|同步副本集合（ISR）]]。Leader 故障时，[[controller]]从中选出新的 Leader。
      focus: [controller-1]
    - say:
        en: "The followers' network stalls. With [[acks]]=1, the leader acknowledges order 3 as soon as its own log has it."
        zh: Follower 的网络卡住了。[[acks|acks]]=1 时，Leader 自己写完就确认订单 3。
      until: {batch.acknowledged: {record: shop/3}}
      focus: [shop/3]
      pace: express
    - ask:
        en: "The leader now crashes, and a follower takes over. Is order 3 ever charged?"
        zh: Leader 马上宕机，由一个 Follower 接替。订单 3 还会被扣款吗？
      answers:
        - text: {en: "Yes, the shop sends it again", zh: 会，商店会重发}
          right: {lost-acked: 0, retries: ">= 1"}
          why: {en: "The shop was told that it had succeeded.", zh: 商店收到的是“成功”，不会重发。}
        - text: {en: "Yes, when the old leader is back", zh: 会，等原来的 Leader 恢复}
          why: {en: "It returns as a follower, and removes what the new leader lacks.", zh: 它恢复后成为 Follower，会截断新 Leader 没有的消息。}
        - text: {en: "No", zh: 不会}
          right: {lost-acked: 1}
      until: {record.processed: {record: shop/5}}
      pace: express
      reveal:
        en: "No. The new leader never had order 3, and the shop does not send an acknowledged order again. It is lost."
        zh: 不会。新 Leader 从未收到订单 3，而商店不会重发已确认的订单。它就这样丢了。
    - compare: acks-all
      pace: express
      look: [acked, lost-acked]
      recap: true
      ask:
        en: "With acks=all, the leader waits for the whole ISR. The same failure happens. Is order 3 charged?"
        zh: acks=all 时，Leader 要等 ISR 里的全部副本。同样的故障再来一次，订单 3 会被扣款吗？
      answers:
        - text: {en: "Yes, the shop sends it again", zh: 会，商店会重发}
          right: {lost-acked: 0, processed: 5}
        - text: {en: "No, the followers never got it", zh: 不会，Follower 根本没收到}
          right: {processed: 4}
          why: {en: "Then the shop gets no response, and it retries.", zh: 那么商店就收不到响应，于是会重试。}
      reveal:
        en: "Yes. The leader waited for its followers and never responded, so the shop retried with the new leader."
        zh: 会。Leader 在等 Follower，一直没有响应，于是商店向新 Leader 重试。
    - compare: [min-two, alone]
      pace: express
      until: {record.processed: {}, nth: 5}
      look: [acked]
      ask:
        en: "Both followers are shut down, so only the leader is in sync. With acks=all and default settings, does it take orders?"
        zh: 两个 Follower 都停机了，只有 Leader 是同步的。acks=all 加默认配置，它还接收订单吗？
      answers:
        - text: {en: "Yes, and it acknowledges them alone", zh: 接收，并且独自确认}
          right: true
        - text: {en: "No, it waits for all three replicas", zh: 不接收，要等三个副本}
          why: {en: "“All” means all in-sync replicas, even if that is one.", zh: all 指的是全部同步副本，哪怕只剩一个。}
      reveal:
        en: "Yes, so one broken disk would lose them. On the left, [[min-isr]] is 2 instead of 1, and the leader rejects them."
        zh: 接收，坏一块盘就会丢。左边把 [[min-isr|min.insync.replicas]] 从 1 改为 2，才会拒绝。
    - try:
        en: "Now acks=all and min.insync.replicas=2, and the shop gives up after 30 s. Crash as few brokers as it takes to make an order fail."
        zh: 现在 acks=all，min.insync.replicas=2。让尽量少的 Broker 宕机，使下单失败。
      in: safe
      goal: {acked: "<= 4"}
      acts: {allow: [crash], on: [broker-1, broker-2, broker-3], at.most: 2}
      hints:
        - {en: "After one crash, how many replicas are in sync?", zh: 一个 Broker 宕机后，还有几个同步副本？}
        - {en: "Crash one broker. Then go back on the timeline, and crash a second one.", zh: 先让一个 Broker 宕机，再回到时间轴上的那一刻，让第二个也宕机。}
      solution:
        - {at: 1.7s, do: {crash: broker-2}, for: 60s}
        - {at: 1.7s, do: {crash: broker-3}, for: 60s}
      debrief:
        en: "It takes two. No acknowledged order is lost. An order that timed out may still be in the log, and be charged later."
        zh: 需要两个。已确认的订单一笔也不会丢。超时报错的订单可能已经写入日志，之后仍会被扣款。
  takeaway:
    en: "Use three replicas, acks=all and min.insync.replicas=2. Then one broker can fail without a loss, and the shop keeps selling."
    zh: 三副本、acks=all、min.insync.replicas=2：坏一个 Broker，既不丢消息，也不停止服务。
  practice:
    settings: [acks, min.insync.replicas, default.replication.factor]
    says: [NOT_ENOUGH_REPLICAS]
  simplified:
    en: "The controller runs on a machine of its own, which never fails here. A real cluster has three or five controllers."
    zh: 控制器运行在单独的机器上，这里它从不出故障。真实的集群有三个或五个控制器。
  notes:
    en: "Common misconception: acks=all means all replicas. Ask: why not set min.insync.replicas=3? For which data would you accept acks=1?"
    zh: 常见误解：acks=all 指全部副本。可以追问：为什么不把 min.insync.replicas 设为 3？什么样的数据可以接受 acks=1？
