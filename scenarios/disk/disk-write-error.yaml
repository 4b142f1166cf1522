scenario: disk-write-error
title:
  en: "A disk write fails halfway"
  zh: 写到一半出错
summary:
  en: >-
    What if a disk writes half of an order and then reports an error? Anything appended after that partial batch would
    be unreadable, so the broker stops using the disk. It has no other disk, so it shuts down. Another broker becomes
    the leader, and the shop resends the order.
  zh: 磁盘只写了半笔订单就报错，会怎样？再往后面写什么都读不出来，所以 Broker 不再用这块盘。它没有别的盘，只能退出，由另一个接任，shop 把订单重发一次。
group: disk
teaches: [leader, log, retry]
source: [KAFKA-10778, KIP-112]
cluster:
  brokers: 3
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false, linger.ms: 0, batch.size: 0, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 5, every: 20ms, start: 1100ms, key: customer-1, value: "order {n}"}
faults:
  - when: {record.sent: {record: shop/3}}
    do: {disk.error: {node: broker-1, operation: write, nth: 1, partial: 50%}}
    for: 20s
expect: {acked: 5, lost-acked: 0, dup-log: 0, divergent: 0, reaches: [disk.failed, leader.elected, log.recovered]}
variants:
  - name: one-copy
    title: {en: "Only one replica", zh: 没有别的副本}
    set: {cluster.topics.orders.replicas: [[1]]}
    expect: {acked: 5, lost-acked: 0, dup-log: 0, reaches: [disk.failed, log.recovered]}
lesson:
  id: half-written
  title: {en: "Disk write errors", zh: 磁盘写入错误}
  minutes: 3
  needs: [half-an-order]
  terms: [leader, log, retry]
  show: {views: [stage], nodes: [shop, broker-1, broker-2, broker-3]}
  steps:
    - say:
        en: "All three brokers have two orders in their [[log|logs]]. The shop sends order 3 to the [[leader|leader]]."
        zh: 三个 Broker 的[[log]]里都有两笔订单。订单 3 正发往 [[leader]]。
      until: {batch.sent: {record: shop/3}}
      focus: [shop, broker-1]
      pace: express
    - ask:
        en: "The leader's disk writes half of order 3, then reports an error. It has free space and could accept more writes. What does broker-1 do?"
        zh: 磁盘写了半笔订单 3 就报错。它还有空间，也还能写。broker-1 会怎么做？
      answers:
        - text: {en: "Rejects order 3 and appends order 4", zh: 拒绝订单 3，接着写订单 4}
          right: {record.appended: {record: shop/4, node: broker-1}}
          why: {en: "Every consumer would stop at the partial batch and never reach order 4.", zh: 谁读到那半笔都会停下，永远读不到订单 4。}
        - text: {en: "Shuts down", zh: 结束自己的进程}
          right: {node.stopped: {node: broker-1}}
        - text: {en: "Acknowledges order 3, since half is written", zh: 回答成功：毕竟写了一半}
          right: {batch.acknowledged: {record: shop/3}}
          why: {en: "A partial batch fails its checksum, so it isn't a valid order.", zh: 半个批次的校验和不对，算不上订单。}
      hints:
        - {en: "A log is read sequentially. What happens when a consumer reaches half an order?", zh: 日志是从前往后读的。读到半笔订单会怎样？}
      until: {node.stopped: {node: broker-1}}
      focus: [broker-1]
      reveal:
        en: "It shuts down. After one I/O error, the broker takes that log directory offline, and it has no other."
        zh: 它退出了：出过一次错，就不再往这块盘上写，而它只有这一块。
    - ask:
        en: "broker-2 will become the leader, and the shop will retry. At which offset will order 3 be stored?"
        zh: broker-2 将接任，shop 会重试。订单 3 会写在哪个偏移量？
      kind: number
      answer: offset(shop/3)
      hints:
        - {en: "Did broker-2 ever receive the partial batch?", zh: broker-2 见过那半笔吗？}
      until: {batch.acknowledged: {record: shop/5}}
      show: {views: [logs]}
      focus: [orders/0]
      pace: express
      reveal:
        en: "The partial batch was never replicated, so it leaves no gap. broker-1 truncates it on restart."
        zh: 那半笔从未被复制，所以不留空位。broker-1 重启时会把它截掉。
  takeaway:
    en: "A broker must not append after a failed write. Those records would be acknowledged but could never be read."
    zh: 写入失败之后不能再往后写：那样写的会被确认，却永远读不出来。
  practice:
    settings: [log.dirs, delivery.timeout.ms]
    signs: {en: "A broker shuts down, or one of its log directories goes offline.", zh: Broker 自己停机，或者它的某个日志目录下线。}
    says: [KAFKA_STORAGE_ERROR]
  notes:
    en: "Before KAFKA-10778 was fixed, another thread could still append after the error, before the log directory went offline. Ask: what happened to that order?"
    zh: KAFKA-10778 之前，从出错到目录下线之间，别的线程还能追加。可以追问：那笔订单会怎样？
