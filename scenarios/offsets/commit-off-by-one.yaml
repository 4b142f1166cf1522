scenario: commit-off-by-one
title:
  en: "An off-by-one offset commit"
  zh: 每次都少提交一个
summary:
  en: >-
    Which offset should a consumer commit? The committed offset is the offset of the next record to read, but billing
    commits the offset of the last record it processed. The bug stays hidden until billing restarts. Then it processes
    that record again, on every restart.
  zh: 该提交哪个偏移量？提交给消费者组的应该是“下一条要读的”。billing 提交的却是“最后做完的”。平时谁也看不出来，直到它重启：每重启一次，就把那一条重做一遍。
group: offsets
teaches: [committed-offset, commit, lag]
source: ["spring-kafka issue 3186", "franz-go issue 64"]
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 5}
    send: {topic: orders, count: 10, start: 1s, key: "customer-{n}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: {when: after, offset: last}}
faults:
  - {at: 10s, do: {shutdown: billing}, for: 1s}
  - {at: 20s, do: {shutdown: billing}, for: 1s}
expect: {acked: 10, dup-effect: {charge: 1}, dup-delivery: 2, lost-effect: 0, commit-regress: 0}
variants:
  - name: next
    title: {en: "Commit the next offset to read", zh: 提交下一条要读的}
    set: {clients.billing.process.commit: after}
    expect: {acked: 10, dup-effect: 0, lost-effect: 0}
lesson:
  id: up-to-here
  title: {en: "Which offset should a consumer commit?", zh: 该提交哪个偏移量}
  minutes: 3
  needs: [crash-before-commit]
  terms: [commit, committed-offset, lag, offset]
  show: {views: [stage, logs], nodes: [shop, billing], metrics: [dup-effect], hide: [replicas, acks]}
  steps:
    - say:
        en: "Billing has charged ten orders, at offsets 0 to 9. It commits the offset of the last order it processed."
        zh: billing 扣完了十笔订单，偏移量 0 到 9。它把最后做完的那一条的偏移量提交上去。
      until: {offsets.committed: {group: billing}}
      focus: [billing]
      pace: express
    - ask:
        en: "Billing shuts down cleanly and restarts. No new orders have arrived. What does it do?"
        zh: billing 正常停止，又重新启动。期间没有新订单。它会做什么？
      answers:
        - text: {en: "It charges the last order again", zh: 把最后一笔再扣一次款}
          right: {record.effect: {record: shop/10}, nth: 2}
        - text: {en: "Nothing: it has committed all ten", zh: 什么也不做：十笔都提交了}
          right: {dup-effect: {charge: 0}}
          why: {en: "Kafka treats the committed offset as the next one to read, not the last one processed.", zh: 提交的应该是“下一条要读的”，而不是“最后做完的”。}
        - text: {en: "It charges all ten again", zh: 十笔全部重扣}
          right: {dup-effect: {charge: ">= 10"}}
          why: {en: "It resumes from the committed offset.", zh: 它从提交的位置开始。}
      hints:
        - {en: "Compare the committed offset with the log end offset.", zh: 比一比“已提交”和日志末端。}
      until: {record.effect: {record: shop/10}, nth: 2}
      focus: [billing]
      pace: express
      reveal:
        en: "It charges the last order again. It committed 9, so it resumes at 9. This happens on every restart, and its [[lag|lag]] never reaches 0."
        zh: 把最后一笔重做了。提交的是 9，下一条就读 9。每次重启都这样，[[lag]]也永远降不到 0。
    - compare: next
      pace: express
      look: [processed, dup-effect]
      ask:
        en: "This time, billing commits the last processed offset plus one. How many duplicate charges do two restarts cause?"
        zh: 另一个程序提交时多加一：最后做完的加一。重启两次，多扣几次款？
      answers:
        - text: {en: None, zh: 没有}
          right: {dup-effect: {charge: 0}}
        - text: {en: "One for each restart", zh: 每次重启一次}
          right: {dup-effect: {charge: 1}}
          why: {en: "It commits the offset after the last order, not that order's own offset.", zh: 它提交的是最后一笔之后的位置，而不是那一笔的。}
        - text: {en: "None, but the next new order is skipped", zh: 没有，但会漏掉下一笔新订单}
          right: {lost-effect: {charge: ">= 1"}}
          why: {en: "The last offset plus one is exactly where the next new order will be written.", zh: 加一之后，正好就是下一笔新订单的位置。}
      reveal:
        en: "None. The [[committed-offset|committed offset]] is where the next consumer starts reading."
        zh: 没有。[[committed-offset]]告诉下一个消费者：从这里开始。
  takeaway:
    en: "Commit the next offset to read: the last processed offset plus one."
    zh: 提交的是下一条要读的偏移量：最后处理的那条加一。
  practice:
    settings: [enable.auto.commit]
    signs: {en: "Lag never drops below 1 on any partition, and each restart reprocesses one record per partition.", zh: 每个分区的积压日夜都停在 1，每次重启每个分区都重复一条。}
  simplified: {en: "Calling commitSync() without arguments avoids this mistake, because the client commits its position, which is already the next offset.", zh: 调用不带参数的 commitSync() 不会犯这个错：客户端会自己加一。}
  notes: {en: "Client libraries have had this bug too, not just beginners. Ask: how would a test catch it? (Restart the consumer and count.)", zh: 不只是新手，一些知名的库也犯过。可以追问：怎样的测试能发现它？（重启，再数一数。）}
