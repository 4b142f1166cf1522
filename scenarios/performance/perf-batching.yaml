scenario: perf-batching
title: {en: "Each order on its own, or many in a batch", zh: 逐笔发送，还是攒成一批}
summary:
  en: >-
    Why wait before sending? More orders come than single requests can carry: they pile up in the shop. Put into
    batches, the same orders need a fraction of the requests, and each is answered sooner although it waits first.
  zh: 为什么先等一等再发？订单来得比单个请求运得快，就会在 shop 里排队。攒成批次后，请求少得多，每笔订单虽然先等了一会儿，反而更早得到响应。
group: performance
teaches: [batch, request, compression]
source:
  - "Kafka documentation, design, 4.3 Efficiency"
  - "ProducerConfig: batch.size, linger.ms, compression.type"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, batch.size: 0, linger.ms: 0}
    send: {topic: orders, count: 2000, rate: 2000/s, start: 100ms, value: "order {n}: 2 books for customer {n % 100}, paid by card, to be sent by post"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
expect:
  lost-acked: 0
  dup-log: 0
  order-log: 0
  compare:
    - {metric: produce.latency.p50, variant: batches, at.least: 20x}
    - {metric: requests.produce, variant: batches, at.least: 5x}
variants:
  - name: batches
    title: {en: "In batches, after 5 ms of waiting", zh: 等 5 毫秒，攒成批次}
    set: {'clients.shop.producer."batch.size"': 16384, 'clients.shop.producer."linger.ms"': 5}
    expect: {lost-acked: 0, order-log: 0}
  - name: compressed
    title: {en: "In compressed batches", zh: 批次再压缩}
    set:
      'clients.shop.producer."batch.size"': 16384
      'clients.shop.producer."linger.ms"': 5
      'clients.shop.producer."compression.type"': zstd
    expect: {lost-acked: 0, order-log: 0}
  - name: alone-compressed
    title: {en: "Each order compressed on its own", zh: 每笔订单单独压缩}
    set: {'clients.shop.producer."compression.type"': zstd}
    expect: {lost-acked: 0, order-log: 0}
  - name: quiet
    title: {en: "At night, one by one", zh: 夜里，逐笔发送}
    set: {clients.shop.send.rate: 10/s, clients.shop.send.count: 20}
    expect: {lost-acked: 0, order-log: 0}
  - name: quiet-batches
    title: {en: "At night, after 5 ms of waiting", zh: 夜里，等 5 毫秒}
    set:
      clients.shop.send.rate: 10/s
      clients.shop.send.count: 20
      'clients.shop.producer."batch.size"': 16384
      'clients.shop.producer."linger.ms"': 5
    expect: {lost-acked: 0, order-log: 0}
lesson:
  id: one-by-one-or-by-the-box
  title: {en: "One by one, or by the box", zh: 一件一件发，还是装箱再发}
  question: {en: "Why wait before sending?", zh: 为什么先等一等再发？}
  minutes: 6
  needs: [life-of-a-record]
  terms: [record-batch, request, linger, in-flight, acks]
  show: {views: [stage], nodes: [shop, broker-1, billing], metrics: [produce.latency.p50, requests.produce]}
  steps:
    - say:
        en: "Every half a millisecond an order comes. The shop sends each at once, in a [[request|request]] of its own. This is order 1."
        zh: 每半毫秒来一笔订单。shop 来一笔就发一笔，每笔单独一个[[request|请求]]。这是订单 1。
      until: {record.sent: {record: shop/1}}
      focus: [shop, broker-1]
      pace: express
    - ask:
        en: "On a connection, the broker takes up a request when the one before is answered. Do the orders leave as fast as they come?"
        zh: 同一个连接上，Broker 答完一个请求才处理下一个。订单能来多快就发多快吗？
      answers:
        - text: {en: "Yes, such small requests are nothing", zh: 能，请求这么小，不算什么}
          right: {metrics: {produce.latency.max: "< 100ms"}}
          why: {en: "Small or not, each has to go there and back.", zh: 再小的请求，也得一来一回。}
        - text: {en: "No, they pile up in the shop", zh: 不能，会堆在 shop 里}
          right: {metrics: {produce.latency.max: ">= 100ms"}}
        - text: {en: "No, the broker refuses some of them", zh: 不能，Broker 会拒绝一部分}
          right: {failed: ">= 1"}
          why: {en: "It answers every request, one after the other.", zh: 它每个请求都会回复，只是一个接一个。}
      hints:
        - {en: "How long is an order on its way, and how many come meanwhile?", zh: 一笔订单在路上要多久？这期间又来几笔？}
      until: {record.sent: {record: shop/1000}}
      focus: [shop, orders/0]
      pace: express
      reveal:
        en: "They pile up: the shop has taken in order 1000, and the log has {leo(orders/0)}. What each request costs is paid for each order."
        zh: 会堆起来：shop 已经收下订单 1000，日志里才有 {leo(orders/0)} 笔。每笔订单都要付一次请求的开销。
    - compare: batches
      pace: express
      look: [produce.latency.p50, requests.produce, batch.records.p50]
      until: {batch.acknowledged: {record: shop/1000}}
      ask:
        en: "The same orders. But now the shop waits 5 ms before it sends, and puts all that came into one [[record-batch|batch]]. When does an order succeed?"
        zh: 订单不变，但 shop 先等 5 毫秒，把来的订单装进一个[[record-batch|批次]]再发。一笔订单何时成功？
      answers:
        - text: {en: "Later, by these 5 ms", zh: 更晚，晚这 5 毫秒}
          right: {metrics: {produce.latency.p50: ">= 300ms"}}
          why: {en: "It waits at the beginning, and no longer in the queue.", zh: 它只在开头等一下，后面不用再排队。}
        - text: {en: "Sooner, though it waits first", zh: 更早，虽然先等了一会儿}
          right: {metrics: {produce.latency.p50: "< 300ms"}}
        - text: {en: "Never, if no full batch comes together", zh: 凑不满一批，就永远发不出去}
          right: {unknown: ">= 1"}
          why: {en: "When linger.ms is over, the batch leaves, full or not.", zh: 到了 linger.ms，不管满没满都会发走。}
      hints:
        - {en: "Where did the orders spend most of their time before?", zh: 刚才订单的时间主要花在哪里？}
      reveal:
        en: "Sooner, by far. The orders of a batch share one request, so nothing piles up. The short wait is called [[linger]]."
        zh: 早得多。同一批订单共用一个请求，就不再排队。先等的这一会儿叫[[linger]]。
    - compare: [quiet, quiet-batches]
      pace: express
      look: [produce.latency.p50, requests.produce]
      until: {batch.sent: {record: shop/5}}
      ask:
        en: "At night ten orders come in a second. At the left each will be sent at once, at the right after 5 ms. Who will be sooner?"
        zh: 夜里每秒只来十笔订单。左边会立刻发，右边先等 5 毫秒。谁会更快？
      answers:
        - text: {en: "The right one again", zh: 还是右边}
          right: {metrics: {produce.latency.p50: "< 2ms"}}
          why: {en: "Who comes to share the request?", zh: 这时候有谁来共用请求呢？}
        - text: {en: "The left one", zh: 左边}
          right: {metrics: {produce.latency.p50: ">= 3ms"}}
        - text: {en: "Both the same", zh: 一样快}
          why: {en: "The right one waits 5 ms for nobody.", zh: 右边白等了 5 毫秒。}
      hints:
        - {en: "How many orders come within 5 ms?", zh: 5 毫秒里会来几笔订单？}
      reveal:
        en: "The left one: each batch at the right holds a single order, and has waited for nothing. Waiting pays under load."
        zh: 左边。右边每批只有一笔订单，白等了。有压力时，等一等才划算。
    - compare: [alone-compressed, compressed]
      show: {views: [disk]}
      pace: express
      look: [batch.records.p50, batch.size.p50]
      ask:
        en: "By day again, and both shops compress what they send: at the left each order alone, at the right whole batches. What gets smaller?"
        zh: 回到白天，两边都压缩：左边逐笔压缩，右边整批压缩。哪边变小了？
      answers:
        - text: {en: "Both, by as much", zh: 两边都变小，效果一样}
          why: {en: "What does a single order have in it twice?", zh: 单独一笔订单里，有什么重复的内容？}
        - text: {en: "Only the orders in batches", zh: 只有成批的订单}
          right: {metrics: {batch.size.p50: "< 500B"}}
        - text: {en: "Only the single orders", zh: 只有单笔的订单}
          right: {metrics: {batch.size.p50: ">= 700B"}}
          why: {en: "Compare the bytes with the records in them.", zh: 把字节数和其中的消息数对照着看。}
      hints:
        - {en: "Compression leaves out what repeats. Where do orders repeat each other?", zh: 压缩就是省掉重复。订单之间有哪些重复？}
      reveal:
        en: "Ten in a batch take {right: figure(batch.size.p50)}, one alone {figure(batch.size.p50)}. What they share is written once, and stays so on disk and to the reader."
        zh: '一批十笔才 {right: figure(batch.size.p50)}，单独一笔就要 {figure(batch.size.p50)}。相同的内容只写一次，存盘、发出都如此。'
    - try:
        en: "Your turn, by day and without batches: let 99 % of the orders succeed within 20 ms. One setting is enough."
        zh: 轮到你了，白天、没有批次：让 99% 的订单在 20 毫秒内成功。改一项设置就够。
      show: {views: [stage]}
      goal: {metrics: {produce.latency.p99: "<= 20ms"}}
      acts:
        set: {'clients.shop.producer."linger.ms"': [0, 5, 500], 'clients.shop.producer."batch.size"': [0, 16384]}
        at.most: 1
      hints:
        - {en: "With batch.size=0 every batch holds one order, however long it waits.", zh: batch.size=0 时，等多久每批也只有一笔。}
        - {en: "What happens to orders that come while a request is on its way?", zh: 请求在路上时，新来的订单会怎样？}
      solution.set: {'clients.shop.producer."batch.size"': 16384}
      debrief:
        en: "Room in the batch is enough: orders gather while requests are on their way. A busy shop fills its boxes without waiting."
        zh: 批次里有位子就够了：请求在路上时，订单自然会聚起来。忙的时候，不等也能装满。
  takeaway:
    en: "What a request costs, its passengers share. Under load a little waiting makes everybody sooner, and a batch compresses as one."
    zh: 一个请求的开销，由同车的消息分摊。有压力时，稍等一下反而都更快；整批一起压缩，也更省。
  practice:
    settings: [batch.size, linger.ms, compression.type, fetch.min.bytes, max.partition.fetch.bytes]
    signs:
      en: "record-queue-time-avg far above linger.ms, and records-per-request-avg near 1: every record pays for a request of its own."
      zh: record-queue-time-avg 远高于 linger.ms，而 records-per-request-avg 接近 1：每条消息都在独自付一个请求的开销。
    says: [BufferExhaustedException, TimeoutException]
  simplified:
    en: "One partition, 2000 orders, and half a millisecond from node to node. Compressing takes no time here; on a real machine it takes a processor, and saves network and disks. Kafka 4 waits 5 ms by default, older clients do not wait."
    zh: 只有一个分区、2000 笔订单，节点之间单程半毫秒。这里压缩不花时间；现实中要占处理器，换来的是网络和磁盘的节省。Kafka 4 默认等 5 毫秒，更早的客户端不等。
  notes:
    en: "Usual wrong idea: “waiting makes it slower”. On the board: a lift that leaves with each single person, and a line before it. Ask: which setting of the consumer does the same on the way out? (fetch.min.bytes with fetch.max.wait.ms.)"
    zh: 常见误解：“等待只会更慢。”板书：一部每次只载一个人的电梯，门前排着长队。可以追问：消费者这边，哪个设置起同样的作用？（fetch.min.bytes 和 fetch.max.wait.ms。）
