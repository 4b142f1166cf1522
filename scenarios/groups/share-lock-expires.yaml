scenario: share-lock-expires
title: {en: "A record lock expires during slow work", zh: "处理太慢，消息的锁过期了"}
summary:
  en: "What happens when a share consumer needs longer than its lock? Order 2 takes 20 seconds, and its lock lasts 15. The leader delivers it to the other member while the first is still working, and rejects the late acknowledgment. This repeats up to the delivery limit, so the customer is charged five times."
  zh: "共享消费者的处理时间比锁还长，会怎样？订单 2 要处理 20 秒，锁只有 15 秒。第一个成员还在处理，Leader 就把它投递给了另一个成员，并拒绝迟到的确认。如此反复直到投递次数上限，顾客被扣款五次。"
group: groups
teaches: [share-group, acquisition-lock]
source: [KIP-932]
cluster:
  version: "4.2"
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
  groups:
    billing: {share.auto.offset.reset: earliest, share.record.lock.duration.ms: 15s}
clients:
  shop:
    send: {topic: orders, count: 3, start: 12s, every: 1s, key: "customer-{n}", value: "order {n}"}
  billing:
    instances: 2
    share-consumer: {group.id: billing, share.acknowledgement.mode: explicit}
    subscribe: orders
    process: {takes: [{record: shop/2, is: 20s}, 200ms], effect: charge, commit: after}
expect: {lost-effect: 0, dup-effect: 1, dup-delivery: 4}
variants:
  - name: renew
    title: {en: "The member renews its lock", zh: "成员为锁续期"}
    set: {clients.billing.process.renew: 6s}
    expect: {processed: 3, lost-effect: 0, dup-effect: 0}
  - name: member-crashes
    title: {en: "The members crash, which releases their locks", zh: "成员宕机，锁随即释放"}
    set:
      clients.billing.process.renew: 6s
      faults: [{at: 16s, do: {crash: [billing-1, billing-2]}, for: 2s}]
    expect: {processed: 3, lost-effect: 0, dup-effect: 0, dup-delivery: 1}
  - name: leader-restarts
    title: {en: "A new leader has no locks", zh: "新的 Leader 没有原来的锁"}
    set:
      'cluster.groups.billing."share.record.lock.duration.ms"': 60s
      faults: [{at: 16s, do: {shutdown: broker-1}, for: 5s}]
    expect: {processed: 4, lost-effect: 0, dup-effect: 1}
lesson:
  id: share-lock-expiry
  title: {en: "Share groups: a lock expires during slow work", zh: "共享组：处理太慢，锁过期了"}
  minutes: 4
  needs: [share-groups]
  terms: [share-group, acquisition-lock, delivery-count]
  show: {views: [stage], nodes: [billing-1, billing-2], metrics: [dup-effect], layers: [locks]}
  steps:
    - say: {en: "Orders 1 and 3 are accepted. Order 2 needs 20 seconds of work, but its [[acquisition-lock]] lasts only 15.", zh: "订单 1 和 3 已确认。订单 2 要处理 20 秒，而它的[[acquisition-lock]]只有 15 秒。"}
      until: {share.accepted: {offset: 2}}
      pace: express
    - ask: {en: "The member is healthy, and keeps sending heartbeats. What happens after 15 seconds?", zh: "这个成员运行正常，也一直在发心跳。15 秒后会怎样？"}
      answers:
        - text: {en: "Its heartbeats extend the lock", zh: "心跳会延长锁"}
          right: {share.renewed: {}}
          why: {en: "Heartbeats go to the group coordinator. The partition leader has the locks.", zh: "心跳发给组协调者，而锁在分区的 Leader 上。"}
        - text: {en: "The other member gets order 2 as well", zh: "另一个成员也会收到订单 2"}
          right: {share.acquired: {deliveries: 2}}
        - text: {en: "The member is removed from the group", zh: "这个成员被移出组"}
          right: {member.left: {group: billing}}
          why: {en: "A lock is about one record, and does not affect membership.", zh: "锁只针对一条消息，不影响成员身份。"}
      hints:
        - {en: "Can the leader tell a slow member from one that is stuck?", zh: "Leader 分得清成员是慢还是卡住了吗？"}
      until: {record.taken: {record: shop/2}, nth: 2}
      pace: express
      reveal: {en: "The lock expires, and the [[delivery-count]] rises to 2. Nothing interrupts the first member, so both work on order 2.", zh: "锁过期了，[[delivery-count]]变成 2。第一个成员并没有被打断，所以两个成员都在处理订单 2。"}
    - ask: {en: "The first member charges the customer and accepts order 2. Every attempt takes 20 seconds. How many charges will there be?", zh: "第一个成员扣款并确认订单 2。每次处理都要 20 秒。这笔订单总共会扣几次款？"}
      answers:
        - text: {en: "Two: this accept ends the deliveries", zh: "两次：这次确认之后不再投递"}
          right: {dup-delivery: 1}
          why: {en: "The member no longer has the lock, so the leader rejects its acknowledgment.", zh: "它已经没有锁了，所以 Leader 拒绝它的确认。"}
        - text: {en: "Five: one for each delivery up to the limit", zh: "五次：每投递一次扣一次，直到上限"}
          right: {dup-delivery: 4}
      until: end
      pace: express
      reveal: {en: "No acknowledgment arrives in time. After five deliveries and five charges, order 2 is archived.", zh: "没有一次确认来得及。投递五次、扣款五次之后，订单 2 被归档。"}
    - compare: renew
      pace: express
      look: [dup-effect]
      reveal: {en: "A member that acknowledges with RENEW every six seconds keeps its lock, and the customer is charged once.", zh: "成员每六秒用 RENEW 续期一次，锁就不会过期，顾客只被扣款一次。"}
  takeaway: {en: "Finish or renew a record before its lock expires. A new leader also drops all locks, so side effects must still be idempotent.", zh: "要在锁过期之前处理完消息或者续期。Leader 变更也会丢掉所有的锁，所以业务效果仍然必须幂等。"}
  practice:
    settings: [group.share.record.lock.duration.ms, share.acknowledgement.mode, max.poll.records]
    signs: {en: "Records arrive with a deliveryCount() above 1, and commitSync() returns errors.", zh: "消息的 deliveryCount() 大于 1，commitSync() 返回错误。"}
    says: [INVALID_RECORD_STATE]
  simplified: {en: "The lock lasts 15 seconds here, and 30 by default. All locks of a fetch start together, so many fast records can exceed it too.", zh: "这里的锁是 15 秒，默认是 30 秒。一次拉取的所有锁同时开始计时，所以大量很快的消息也可能超时。"}
  notes: {en: "A longer lock also works, but delays the redelivery when a member hangs. Ask: why does a crashed member lose its locks at once, and a paused one does not?", zh: "把锁设得更长也可以，但成员卡住时，重新投递会更晚。可以追问：为什么宕机的成员立刻失去锁，而暂停的成员不会？"}
