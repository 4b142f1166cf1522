scenario: client-own-program
title:
  en: Client library defaults and a lost response
  zh: 客户端库的默认设置与丢失的响应
summary:
  en: >-
    Does my application lose or duplicate messages? Two applications do the same work with the defaults of two
    different client libraries. In the third variant, you connect your own application to this cluster instead.
  zh: 我的程序会丢消息、会重复发送吗？两个程序做同样的事，只是客户端库的默认设置不同。第三个变体由你自己的真实程序来扮演：让它连接这个集群。
group: clients
teaches: [producer, retry, idempotent-producer]
source:
  - "librdkafka, CONFIGURATION.md: enable.idempotence"
  - KIP-679
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  my-app:
    profile: librdkafka-2.0
    send: {topic: orders, count: 5, every: 200ms, start: 500ms, value: "order {n}", wait: true}
faults:
  - when: {message.sent: {api: Produce, kind: response, to: my-app}, nth: 3}
    do: lose
expect: {sent: 5, acked: 5, lost-acked: 0, dup-log: 1}
variants:
  - name: java
    title: {en: "The same application in Java", zh: "同一个程序，用 Java 写"}
    set: {clients.my-app.profile: java-4.1}
    expect: {sent: 5, acked: 5, lost-acked: 0, dup-log: 0}
  - name: yours
    title: {en: "Your own application (client.id=my-app)", zh: "你自己的程序（client.id=my-app）"}
    set: {clients.my-app: {profile: outside}}
    expect: {lost-acked: 0}
lesson:
  id: your-own-client
  title: {en: Test your own client, zh: 测试你自己的客户端}
  minutes: 6
  needs: [once-or-twice]
  terms: [retry, idempotent-producer, at-least-once]
  show: {views: [stage, logs], nodes: [my-app, broker-1]}
  steps:
    - say:
        en: "my-app is a small Python application that sends orders. It uses librdkafka with the default settings."
        zh: my-app 是一个 Python 小程序，负责发送订单；它用的 librdkafka 全是默认设置。
      until: {batch.acknowledged: {record: my-app/2}}
      focus: [my-app]
      pace: express
    - say:
        en: "Order 3 has been written and replicated. The leader sends its response to my-app."
        zh: 订单 3 已写入并复制完成，响应正发往 my-app。
      until: {message.sent: {api: Produce, kind: response, to: my-app}, nth: 3}
      focus: [broker-1, my-app]
    - ask:
        en: "The response is lost. What will end up in the log?"
        zh: 这个响应丢了。最后日志里会有什么？
      answers:
        - text: {en: "Order 3 once", zh: 一条订单 3}
          right: {dup-log: 0}
          why: {en: "That requires idempotence, which librdkafka doesn't enable by default.", zh: 那需要开启幂等，而 librdkafka 默认不开启。}
        - text: {en: "Order 3 twice", zh: 两条订单 3}
          right: {dup-log: 1}
        - text: {en: "No order 3", zh: 没有订单 3}
          right: {lost-acked: ">= 1"}
          why: {en: "Order 3 was written before the response was lost.", zh: 响应丢失之前，它已经写入了。}
      hints:
        - {en: "The application doesn't set enable.idempotence.", zh: 程序里没有设置 enable.idempotence。}
      show: {layers: [sequences]}
      until: {record.appended: {record: my-app/3, node: broker-1}, nth: 2}
      focus: [orders/0]
      reveal:
        en: "Order 3 twice. By default, librdkafka retries but is not idempotent, so its batches have no [[sequence-number|sequence numbers]]."
        zh: 订单 3 出现两次：librdkafka 默认会重试，但不开启幂等，批次没有[[sequence-number|序列号]]。
    - compare: java
      pace: express
      look: [retries, dup-log]
      ask:
        en: "Now the same application uses the Java client, also with the defaults. What will end up in the log?"
        zh: 同一个程序换成 Java，也全用默认设置。它的日志里会有什么？
      answers:
        - text: {en: "Order 3 once", zh: 一条订单 3}
          right: {dup-log: 0}
        - text: {en: "Order 3 twice", zh: 两条订单 3}
          right: {dup-log: ">= 1"}
          why: {en: "The Java client has supported idempotence since 0.11. It is on by default since 3.0.1, 3.1.1 and 3.2.", zh: Java 客户端从 0.11 起支持幂等，从 3.0.1、3.1.1 和 3.2 起默认生效。}
      reveal:
        en: "Order 3 once. Only the library changed. The delivery guarantee depends on the client as well as the cluster."
        zh: 一条。代码一样，库不同：集群能保证什么，取决于和它对话的程序。
    - say:
        en: "To test your own application, run `brokerscope crash-test`. It injects lost responses, crashes and other faults at each step."
        zh: 那你的程序呢？`brokerscope crash-test` 会运行它，并在每一步尝试丢失响应、宕机等故障。
      focus: [my-app]
  takeaway:
    en: "A delivery guarantee depends on the brokers, your code and your client library's defaults. Test it instead of assuming it."
    zh: 保证属于整条链路，也包括你的代码和客户端库的默认设置。别靠相信，要靠试。
  practice:
    settings: [enable.idempotence, acks, retries, client.id, bootstrap.servers]
    signs:
      en: "The same order ID appears at two offsets after the client logs a broker disconnect."
      zh: 客户端日志里出现 Broker 断开之后，同一个订单号出现在两个偏移量上。
    says: [NETWORK_EXCEPTION]
  simplified:
    en: "my-app is a simulated client that models the library. To connect a real one, run `brokerscope serve client-own-program --variant yours`."
    zh: 这里的 my-app 由客户端库的模型扮演。运行 `brokerscope serve client-own-program --variant yours`，就能换上真正的程序。
  notes:
    en: "In class, run `brokerscope crash-test client-orders --exactly-once topic:invoices -- PROGRAM` on a student's application that turns orders into invoices. Which fault breaks it first? docs/guides/crash-test.md has three exercises that this command grades."
    zh: 课堂活动：对学生写的“订单转发票”程序运行 `brokerscope crash-test client-orders --exactly-once topic:invoices -- PROGRAM`。哪个故障最先让它出错？docs/guides/crash-test.md 里有三道用这条命令评分的练习。
