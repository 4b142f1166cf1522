scenario: kraft-controller-down
title:
  en: "A cluster without an active controller"
  zh: 没有控制器的集群
summary:
  en: >-
    What still works without a controller? The controller crashes, and the shop's orders are acknowledged as before.
    Then the partition's leader crashes too. Two replicas are in sync, but neither can be elected until the controller
    returns.
  zh: 没有控制器，什么还能用？控制器宕机后，shop 的订单照常得到确认。随后分区的 Leader 也宕机了。虽然还有两个同步副本，但控制器恢复之前，谁也不能当选。
group: durability
teaches: [controller, leader, isr]
source: KIP-631
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 8, every: 1s, key: customer-1, value: "order {n}"}
faults:
  - {at: 2500ms, do: {crash: controller-1}, for: 30s}
  - {at: 5500ms, do: {crash: broker-1}, for: 45s}
expect: {acked: 8, lost-acked: 0, metrics: {produce.latency.max: ">= 30s"}}
variants:
  - name: three-controllers
    title: {en: With three controllers, zh: 使用三个控制器}
    set: {cluster.controllers: 3}
    expect: {acked: 8, lost-acked: 0, metrics: {produce.latency.max: "<= 20s"}}
  - name: no-majority
    title: {en: "Two of three controllers are down", zh: 三个控制器中的两个宕机}
    set: {cluster.controllers: 3, 'clients.shop.producer."delivery.timeout.ms"': 20s, 'clients.shop.producer."request.timeout.ms"': 5s}
    faults:
      - {at: 2500ms, do: {crash: [controller-1, controller-2]}, for: 30s}
      - {at: 5500ms, do: {crash: broker-1}, for: 45s}
    expect: {acked: 6, lost-acked: 0, alarms: 2, failed: 2}
lesson:
  id: what-the-controller-does
  title: {en: "What the controller does", zh: 控制器的作用}
  minutes: 4
  needs: [who-is-in-sync]
  terms: [controller, leader, isr, quorum]
  show: {views: [stage], nodes: [shop, broker-1, broker-2, broker-3, controller-1]}
  steps:
    - say:
        en: "The [[controller]] decides which replica leads each partition and which ones are in sync. Now it crashes."
        zh: "[[controller]]决定每个分区由哪个副本当 Leader、哪些副本是同步的。现在它宕机了。"
      until: {node.crashed: {node: controller-1}}
      focus: [controller-1]
      pace: express
    - ask:
        en: "The shop sends order 4 with acks=all. Is it acknowledged without a controller?"
        zh: shop 用 acks=all 发送订单 4。没有控制器，它能得到确认吗？
      answers:
        - text: {en: "Yes, as fast as before", zh: 能，和之前一样快}
          right: {batch.acknowledged: {node: shop, record: shop/4}}
        - text: {en: "No, the write fails", zh: 不能，写入失败}
          right: {batch.failed: {node: shop}}
          why: {en: "Records never pass through the controller.", zh: 消息从不经过控制器。}
      hints:
        - {en: "Which nodes did orders 1 to 3 pass through?", zh: 订单 1 到 3 经过了哪些节点？}
      until: {batch.acknowledged: {node: shop, record: shop/4}}
      focus: [shop, orders/0]
      reveal:
        en: "Yes. The brokers already know their roles, so producing, replicating and consuming continue."
        zh: 能。Broker 已经知道各自的角色，生产、复制和消费都照常进行。
    - say:
        en: "Now the leader, broker-1, crashes too. broker-2 and broker-3 are in sync and have every acknowledged order."
        zh: 现在 Leader broker-1 也宕机了。另外两个副本是同步的，存着全部已确认的订单。
      until: {node.crashed: {node: broker-1}}
      focus: [orders/0]
      pace: express
    - ask:
        en: "The controller stays down for almost half a minute. Does a follower take over in that time?"
        zh: 控制器还要宕机将近半分钟。这段时间里，会有 Follower 接任 Leader 吗？
      answers:
        - text: {en: "Yes: the followers elect one of themselves", zh: 会：Follower 自己选出一个}
          right: {leader.started: {node: broker-2, partition: orders/0}}
          why: {en: "Replicas do not vote. Only the controller elects a partition's leader.", zh: 副本不投票，只有控制器能为分区选 Leader。}
        - text: {en: "No: the partition is unavailable", zh: 不会：分区不可用}
          right: {metrics: {produce.latency.max: ">= 30s"}}
      hints:
        - {en: "Which node notices that a broker has stopped sending heartbeats?", zh: Broker 不再发送心跳，是哪个节点发现的？}
      until: {node.started: {node: controller-1}}
      focus: [orders/0, controller-1]
      pace: express
      reveal:
        en: "No. Orders 7 and 8 wait in the producer. Only now does the controller start again."
        zh: 不会。订单 7 和 8 在生产者里等待。直到现在，控制器才重新启动。
    - say:
        en: "The controller gets no heartbeat from broker-1, fences it and elects {leader(orders/0)}. The waiting orders are written."
        zh: 控制器收不到 broker-1 的心跳，将它屏蔽，并选出 {leader(orders/0)}。等待中的订单得以写入。
      until: {batch.acknowledged: {node: shop, record: shop/8}}
      focus: [orders/0, controller-1]
      pace: express
    - compare: three-controllers
      look: [produce.latency.max]
      pace: express
      reveal:
        en: "In a [[quorum]] of three, another controller is active. The orders wait only until broker-1's session expires."
        zh: 在三个控制器组成的[[quorum]]里，还有别的控制器在工作。订单只需等到 broker-1 的会话超时。
  takeaway:
    en: "Without a controller, records still flow, but no leader or ISR can change. The next broker failure then stops its partitions."
    zh: 没有控制器，消息照常收发，但 Leader 和 ISR 无法变更。再有 Broker 故障，它的分区就会停摆。
  practice:
    settings: [broker.session.timeout.ms]
    signs: {en: "ActiveControllerCount is 0. Creating a topic times out, and a stopped broker is still listed as a leader.", zh: ActiveControllerCount 为 0。创建主题超时，已停止的 Broker 仍显示为 Leader。}
  notes: {en: "Ask: what happens to acks=all if a follower crashes instead of the leader? (The ISR cannot shrink.)", zh: 可以追问：如果宕机的是 Follower 而不是 Leader，acks=all 会怎样？（ISR 无法缩小。）}
