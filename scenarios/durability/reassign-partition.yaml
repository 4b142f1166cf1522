scenario: reassign-partition
title:
  en: "Moving a partition to another broker"
  zh: 把分区迁移到另一个 Broker
summary:
  en: >-
    Can a partition move while producers write to it? An operator replaces the leader, broker-1, with broker-3. The new
    replica copies the log and joins the ISR. Only then does the controller remove the old replica and elect a new
    leader.
  zh: 生产者正在写入时，分区能迁移吗？运维人员用 broker-3 替换 Leader broker-1。新副本先复制日志并加入 ISR，之后控制器才移除旧副本，选出新 Leader。
group: durability
teaches: [reassignment, isr, controller]
source: [KIP-455, KIP-73]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 10, every: 1s, key: customer-1, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process: {effect: charge, commit: after}
faults:
  - {at: 5500ms, do: {reassign: {partition: orders/0, replicas: [2, 3]}}}
expect: {acked: 10, lost-acked: 0, dup-effect: 0, reaches: [reassignment.ended, log.deleted]}
variants:
  - name: target-down
    title: {en: "The new broker is down", zh: 新 Broker 宕机}
    faults:
      - {at: 5s, do: {crash: broker-3}, for: 15s}
      - {at: 5500ms, do: {reassign: {partition: orders/0, replicas: [2, 3]}}}
    expect: {acked: 10, lost-acked: 0, reaches: [reassignment.ended], metrics: {produce.latency.max: "<= 1s"}}
  - name: canceled
    title: {en: "The move is canceled", zh: 迁移被取消}
    faults:
      - {at: 5s, do: {crash: broker-3}, for: 15s}
      - {at: 5500ms, do: {reassign: {partition: orders/0, replicas: [2, 3]}}}
      - {at: 7500ms, do: {reassign: {partition: orders/0, cancel: true}}}
    expect: {acked: 10, lost-acked: 0, reaches: [reassignment.ended]}
  - name: under-load
    title: {en: "A throttled move under load", zh: 高负载下的限流迁移}
    set:
      clients.shop.send: {topic: orders, count: 1000, every: 10ms, key: customer-1, size: 1KB}
    faults:
      - {at: 5s, do: {reassign: {partition: orders/0, replicas: [2, 3], throttle: 200KB/s}}}
    expect: {acked: 1000, lost-acked: 0, dup-effect: 0, order-key: 0, reaches: [reassignment.ended]}
lesson:
  id: moving-a-partition
  title: {en: "Partition reassignment", zh: 分区迁移}
  minutes: 4
  needs: [who-is-in-sync, what-the-controller-does]
  terms: [reassignment, isr, controller]
  show: {views: [stage], nodes: [shop, broker-1, broker-2, broker-3]}
  steps:
    - say:
        en: "The partition has replicas on broker-1 and broker-2. broker-3 has none: Kafka never moves replicas automatically."
        zh: 分区的副本在 broker-1 和 broker-2 上。broker-3 上没有：Kafka 从不自动迁移副本。
      until: {batch.acknowledged: {node: shop, record: shop/6}}
      focus: [broker-1, broker-2, broker-3]
      pace: express
    - ask:
        en: "An operator starts a [[reassignment]] that replaces broker-1 with broker-3. What happens first?"
        zh: 运维人员发起[[reassignment]]，用 broker-3 替换 broker-1。最先发生什么？
      answers:
        - text: {en: "broker-3 becomes a third replica", zh: broker-3 成为第三个副本}
          right: {follower.started: {node: broker-3, partition: orders/0}}
        - text: {en: "broker-1 deletes its replica", zh: broker-1 删除自己的副本}
          right: {log.deleted: {node: broker-1}}
          why: {en: "That would leave a single replica during the move.", zh: 那样迁移期间就只剩一个副本了。}
      hints:
        - {en: "How many in-sync replicas does min.insync.replicas=2 need during the move?", zh: 迁移期间，min.insync.replicas=2 需要几个同步副本？}
      until: {follower.started: {node: broker-3, partition: orders/0}}
      focus: [orders/0]
      reveal:
        en: "The controller adds broker-3 as a follower with an empty log. It is not in the ISR, so writes do not wait for it."
        zh: 控制器把 broker-3 加为 Follower，它的日志是空的。它不在 ISR 中，所以写入不用等它。
    - say:
        en: "broker-3 fetches the whole log from the leader. For a large partition this takes hours, so operators set a throttle."
        zh: broker-3 从 Leader 拉取整份日志。大分区要复制几个小时，所以运维人员会设置限流。
      until: {batch.appended: {node: broker-3, partition: orders/0, base_offset: 5}}
      focus: [broker-3]
    - say:
        en: "broker-3 has joined the ISR, so the move is complete. {leader(orders/0)} is the new leader, and broker-1 deletes its log."
        zh: broker-3 加入了 ISR，迁移完成。{leader(orders/0)} 成为新 Leader，broker-1 删除自己的日志。
      until: {leader.started: {node: broker-2, partition: orders/0}}
      focus: [broker-1, broker-2, broker-3]
    - compare: target-down
      from: {node.crashed: {node: broker-3}}
      ask:
        en: "Suppose broker-3 is down when the move starts. What happens to the shop's writes?"
        zh: 假设迁移开始时 broker-3 已宕机。shop 的写入会怎样？
      answers:
        - text: {en: "They continue as usual", zh: 照常进行}
          right: {metrics: {produce.latency.max: "<= 1s"}}
        - text: {en: "They wait for broker-3", zh: 等待 broker-3}
          right: {metrics: {produce.latency.max: ">= 5s"}}
          why: {en: "acks=all waits only for the ISR, and broker-3 has not joined it.", zh: acks=all 只等 ISR，而 broker-3 还没有加入。}
      hints:
        - {en: "Which replicas does acks=all wait for?", zh: acks=all 要等哪些副本？}
      until: {batch.acknowledged: {node: shop, record: shop/10}}
      look: [acked]
      pace: express
      reveal:
        en: "Writes continue, and the move waits for broker-3. Billing stalls only because broker-3 was also its group coordinator."
        zh: 写入照常，迁移等着 broker-3。billing 停下只因 broker-3 也是它的组协调者。
  takeaway:
    en: "A reassignment adds the new replicas first, and removes the old ones only when the new ones are in sync."
    zh: 分区迁移先添加新副本，等新副本同步之后才移除旧副本。
  practice:
    settings: [min.insync.replicas]
    signs: {en: "kafka-reassign-partitions.sh --list shows the move. Without --throttle, the copy can slow down other partitions.", zh: kafka-reassign-partitions.sh --list 会列出迁移。不加 --throttle，复制可能拖慢其他分区。}
  notes: {en: "Ask: what happens if the throttle is lower than the rate of new writes? (The move never completes.)", zh: 可以追问：如果限流速率低于新消息的写入速率，会怎样？（迁移永远完不成。）}
