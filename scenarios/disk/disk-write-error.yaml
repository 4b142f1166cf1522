scenario: disk-write-error
title:
  en: A write that fails halfway
  zh: 写到一半出错
summary:
  en: >-
    What if a disk takes half of an order, and then reports an error? Whatever was written behind that half could never
    be read. So the broker writes nothing more there: it ends, another one leads, and the shop sends the order again.
  zh: 磁盘只写了半笔订单就报错，会怎样？再往后面写什么都读不出来。所以 Broker 不再往那里写：它直接退出，由另一个接任，shop 把订单重发一次。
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
    title: {en: There is no other copy, zh: 没有别的副本}
    set: {cluster.topics.orders.replicas: [[1]]}
    expect: {acked: 5, lost-acked: 0, dup-log: 0, reaches: [disk.failed, log.recovered]}
lesson:
  id: half-written
  title: {en: The disk reports an error, zh: 磁盘报错了}
  minutes: 3
  needs: [half-an-order]
  terms: [leader, log, retry]
  show: {views: [stage], nodes: [shop, broker-1, broker-2, broker-3]}
  steps:
    - say:
        en: "Two orders lie in the [[log]] of all three brokers. Order 3 sets out for the [[leader]]."
        zh: 三个 Broker 的[[log]]里都有两笔订单。订单 3 正发往 [[leader]]。
      until: {batch.sent: {record: shop/3}}
      focus: [shop, broker-1]
      pace: express
    - ask:
        en: "Its disk takes half of order 3, and reports an error. It has room, and would take more. What does broker-1 do?"
        zh: 磁盘写了半笔订单 3 就报错。它还有空间，也还能写。broker-1 会怎么做？
      answers:
        - text: {en: "It refuses order 3, and writes order 4", zh: 拒绝订单 3，接着写订单 4}
          right: {record.appended: {record: shop/4, node: broker-1}}
          why: {en: "Every reader would stop at the half, and never come to order 4.", zh: 谁读到那半笔都会停下，永远读不到订单 4。}
        - text: {en: "It ends its process", zh: 结束自己的进程}
          right: {node.stopped: {node: broker-1}}
        - text: {en: "It says yes: half is there", zh: 回答成功：毕竟写了一半}
          right: {batch.acknowledged: {record: shop/3}}
          why: {en: "Half a batch has a wrong checksum: it is no order.", zh: 半个批次的校验和不对，算不上订单。}
      hints:
        - {en: "A log is read from the front. What does a reader do at half an order?", zh: 日志是从前往后读的。读到半笔订单会怎样？}
      until: {node.stopped: {node: broker-1}}
      focus: [broker-1]
      reveal:
        en: "It ends: after one error it writes nothing more to that disk, and it has no other."
        zh: 它退出了：出过一次错，就不再往这块盘上写，而它只有这一块。
    - ask:
        en: "broker-2 will lead, and the shop tries again. At which offset will order 3 lie?"
        zh: broker-2 将接任，shop 会重试。订单 3 会写在哪个偏移量？
      kind: number
      answer: offset(shop/3)
      hints:
        - {en: "Has broker-2 ever seen the half?", zh: broker-2 见过那半笔吗？}
      until: {batch.acknowledged: {record: shop/5}}
      show: {views: [logs]}
      focus: [orders/0]
      pace: express
      reveal:
        en: "The half was never copied, so it leaves no gap. broker-1 cuts it off when it starts again."
        zh: 那半笔从未被复制，所以不留空位。broker-1 重启时会把它截掉。
  takeaway:
    en: "Behind a failed write nothing may be written: it would be acknowledged, and could never be read."
    zh: 写入失败之后不能再往后写：那样写的会被确认，却永远读不出来。
  practice:
    settings: [log.dirs, delivery.timeout.ms]
    signs: {en: "A broker halts, or one of its log directories goes offline.", zh: Broker 自己停机，或者它的某个日志目录下线。}
    says: [KAFKA_STORAGE_ERROR]
  notes:
    en: "Until KAFKA-10778 another thread could still append between the error and the moment when the directory went offline. Ask: what became of that order?"
    zh: KAFKA-10778 之前，从出错到目录下线之间，别的线程还能追加。可以追问：那笔订单会怎样？
