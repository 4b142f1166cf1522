scenario: quota-noisy-neighbour
title: {en: "A flood, and a shop beside it", zh: 洪水般的发送方，和旁边的商店}
summary:
  en: >-
    Why is my producer slow when somebody else sends much? Two clients share a broker, and one of them floods it. A
    quota makes the flood wait for its answers; nothing of it is refused, and the shop is served as if it were alone.
  zh: 别人发得多，为什么我的生产者变慢？两个客户端共用一个 Broker，其中一个猛发数据。配额让它等响应，却不拒绝任何消息；旁边的商店又像独享一样快。
group: performance
teaches: [producer, broker, request]
source:
  - "KIP-13, KIP-219"
  - "Kafka documentation, operations, 6.3 Quotas"
cluster:
  brokers: 1
  config: {num.io.threads: 1, quota.window.num: 2}
  cpu: {per.KiB: 100us}
  topics: {orders: {}, logs: {}}
clients:
  shop:
    producer: {linger.ms: 0}
    send: {topic: orders, count: 3000, every: 2ms, start: 500ms, value: "order {n}"}
  backup:
    producer: {linger.ms: 0}
    send: {topic: logs, count: 600, size: 100KB, start: 1s}
expect: {failed: 0, lost-acked: 0}
variants:
  - name: alone
    title: {en: "The shop alone", zh: 只有商店}
    set: {clients.backup.send.count: 1}
    expect: {failed: 0, lost-acked: 0}
  - name: quota
    title: {en: "The backup has a quota of 1 MB a second", zh: 给备份设配额：每秒 1 MB}
    set: {clients.backup.quota: {producer.byte.rate: 1MB/s}}
    expect: {failed: 0, lost-acked: 0}
lesson:
  id: the-noisy-neighbour
  title: {en: The noisy neighbour, zh: 吵闹的邻居}
  question: {en: "Why is my producer slow when somebody else sends much?", zh: 别人发得多，为什么我变慢？}
  minutes: 6
  needs: [one-by-one-or-by-the-box]
  terms: [producer, broker, request]
  show: {views: [stage], nodes: [shop, broker-1, backup], metrics: [produce.latency.p50]}
  steps:
    - say:
        en: "The shop sends an order every 2 ms. Its broker answers each within about a millisecond."
        zh: shop 每 2 毫秒发一笔订单，Broker 大约一毫秒就响应。
      until: {batch.acknowledged: {record: shop/100}}
      focus: [shop]
      pace: express
    - ask:
        en: "Now a backup starts on the same broker, and sends 60 MB as fast as it can. What becomes of the shop's answers?"
        zh: 现在同一个 Broker 上开始备份，全速发送 60 MB。shop 的响应会怎样？
      answers:
        - text: {en: "They come as soon as before", zh: 和之前一样快}
          right: {metrics: {produce.latency.p50: "< 5ms"}}
          why: {en: "The broker has only so many threads, and each takes one request at a time.", zh: Broker 的线程就那么几个，每个一次只处理一个请求。}
        - text: {en: "They take many times as long", zh: 慢了很多倍}
          right: {metrics: {produce.latency.p50: ">= 5ms"}}
        - text: {en: "Some orders are refused", zh: 一部分订单被拒绝}
          right: {failed: ">= 1"}
          why: {en: "Nothing is refused here: whoever comes late waits.", zh: 这里不会拒绝谁，来得晚的只能等。}
      hints:
        - {en: "Who stands before the shop at the broker's counter?", zh: 在 Broker 的柜台前，谁排在 shop 前面？}
      until: end
      pace: express
      focus: [broker-1]
      chart: {figure: produce.latency.p50, of: [alone, story]}
      reveal:
        en: "Half of all answers took {figure(produce.latency.p50)} or longer: each order waits behind the backup's large requests."
        zh: 一半的响应至少要 {figure(produce.latency.p50)}：每笔订单都排在备份的大请求后面。
    - compare: quota
      pace: express
      until: {batch.acknowledged: {record: shop/1250}}
      focus: [backup]
      look: [throttle.time, failed]
      ask:
        en: "Now the backup has a quota: 1 MB a second. How does the broker hold it to that?"
        zh: 现在给备份设了配额：每秒 1 MB。Broker 怎么让它遵守？
      answers:
        - text: {en: "It refuses what is too much", zh: 超出的就拒绝}
          right: {failed: ">= 1"}
          why: {en: "A refusal would come back at once, as a retry.", zh: 拒绝了它马上会重发，反而更多。}
        - text: {en: "It writes everything, and lets it wait", zh: 全部写入，但让它等}
          right: {metrics: {throttle.time: ">= 1s"}, failed: 0}
        - text: {en: "It keeps only a part of it", zh: 只留下一部分}
          right: {lost-acked: ">= 1"}
          why: {en: "What was acknowledged stays.", zh: 确认过的消息不会丢。}
      hints:
        - {en: "The answer has a field throttle_time_ms.", zh: 响应里有一个字段：throttle_time_ms。}
      reveal:
        en: "It writes all of it, says in the answer how long to wait, and listens no sooner. So the backup has not come far yet."
        zh: 全部写入，在响应里说明要等多久，到点才继续听。所以备份还没传多少。
    - ask:
        en: "The backup waits, and the broker has time. How long does the shop wait for its answers now?"
        zh: 备份在等，Broker 就有空了。现在 shop 的响应要等多久？
      answers:
        - text: {en: "As long as in the flood", zh: 和洪水时一样久}
          right: {compare: [{metric: produce.latency.p50, variant: quota, at.most: 2x}]}
          why: {en: "Most of the time nobody stands before it any more.", zh: 多数时候，它前面已经没人排队了。}
        - text: {en: "As if it were alone", zh: 像独享时一样快}
          right: {compare: [{metric: produce.latency.p50, variant: quota, at.least: 20x}]}
        - text: {en: "Longer: the quota holds it back, too", zh: 更久：配额也限制了它}
          right: {compare: [{metric: produce.latency.p50, variant: quota, at.most: 1x}]}
          why: {en: "A quota is for one client.id.", zh: 配额只针对一个 client.id。}
      hints:
        - {en: "Does a client that waits take a thread?", zh: 等待中的客户端，会占着线程吗？}
      chart: {figure: produce.latency.p50, of: [alone, story, quota]}
      reveal:
        en: "As if it were alone. Who waits for a quota takes no thread: the broker just does not read its connection."
        zh: 像独享时一样快。等配额的客户端不占线程：Broker 只是不读它的连接。
    - try:
        en: "Your turn: the backup is too slow. Let each record of it succeed within 15 s, and the shop's usually within 5 ms."
        zh: 轮到你了：备份太慢。让它的每条消息 15 秒内成功，shop 的通常仍在 5 毫秒内。
      in: quota
      goal: {metrics: {produce.latency.max: "<= 15s", produce.latency.p50: "<= 5ms"}}
      acts:
        set: {'clients.backup.quota."producer.byte.rate"': [1MB/s, 2MB/s, 4MB/s, 8MB/s]}
        at.most: 1
      hints:
        - {en: "This broker manages 10 MB a second. How much of that may the backup have?", zh: 这个 Broker 每秒能处理 10 MB。可以分给备份多少？}
      solution.set: {'clients.backup.quota."producer.byte.rate"': 4MB/s}
      debrief:
        en: "Less than half of what the broker manages. A quota close to its limit protects nobody."
        zh: 不到 Broker 能力的一半。配额贴近它的上限，就谁也保护不了。
  takeaway:
    en: "Who shares a broker shares its threads. A quota slows the loud one down; it refuses nothing and loses nothing."
    zh: 共用 Broker 就是共用它的线程。配额让吵的那个慢下来，不拒绝，也不丢失。
  practice:
    settings: [producer_byte_rate, consumer_byte_rate, request_percentage, num.io.threads]
    signs:
      en: "produce-throttle-time-avg above zero at one client; request-latency-avg rises at all others of that broker."
      zh: 某个客户端的 produce-throttle-time-avg 大于零；同一 Broker 上其他客户端的 request-latency-avg 升高。
    says: [Quota violated for sensor]
  simplified:
    en: "This broker has one thread instead of eight, and works a hundred times as slowly: so a small flood is enough."
    zh: 这个 Broker 只有一个线程（通常是八个），处理也慢得多，所以小小的洪水就够了。
  notes:
    en: "Usual wrong idea: a quota protects the broker's disk. It protects the other clients. Ask: what happens if the loud client sends under ten client ids?"
    zh: 常见误解：配额是为了保护磁盘。它保护的是其他客户端。可以追问：吵的那个如果换十个 client.id 来发呢？
