scenario: client-own-program
title:
  en: A program like yours, and a lost answer
  zh: 一个像你写的程序，和一个丢失的响应
summary:
  en: >-
    Does my program lose messages, or send them twice? Two programs do the same work with the defaults of two client
    libraries. With the third variant a real program of your own takes the part: start it against this cluster.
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
    title: {en: "The same program in Java", zh: "同一个程序，用 Java 写"}
    set: {clients.my-app.profile: java-4.1}
    expect: {sent: 5, acked: 5, lost-acked: 0, dup-log: 0}
  - name: yours
    title: {en: "Your own program (client.id=my-app)", zh: "你自己的程序（client.id=my-app）"}
    set: {clients.my-app: {profile: outside}}
    expect: {lost-acked: 0}
lesson:
  id: your-own-client
  title: {en: Your own client, zh: 换上你的程序}
  minutes: 6
  needs: [once-or-twice]
  terms: [retry, idempotent-producer, at-least-once]
  show: {views: [stage, logs], nodes: [my-app, broker-1]}
  steps:
    - say:
        en: "my-app is a small program in Python. It sends orders, and its library, librdkafka, has its default settings."
        zh: my-app 是一个 Python 小程序，负责发送订单；它用的 librdkafka 全是默认设置。
      until: {batch.acknowledged: {record: my-app/2}}
      focus: [my-app]
      pace: express
    - say:
        en: "Order 3 is written and copied. Its answer leaves for my-app."
        zh: 订单 3 已写入并复制完成，响应正发往 my-app。
      until: {message.sent: {api: Produce, kind: response, to: my-app}, nth: 3}
      focus: [broker-1, my-app]
    - ask:
        en: "This answer is lost. What will lie in the log in the end?"
        zh: 这个响应丢了。最后日志里会有什么？
      answers:
        - text: {en: "Order 3 once", zh: 一条订单 3}
          right: {dup-log: 0}
          why: {en: "That takes numbered batches, and this library does not number them by itself.", zh: 那需要给批次编号，而这个库默认不编号。}
        - text: {en: "Order 3 twice", zh: 两条订单 3}
          right: {dup-log: 1}
        - text: {en: "No order 3", zh: 没有订单 3}
          right: {lost-acked: ">= 1"}
          why: {en: "It was written before the answer was lost.", zh: 响应丢失之前，它已经写入了。}
      hints:
        - {en: "The program did not say anything about enable.idempotence.", zh: 程序里没有设置 enable.idempotence。}
      until: {record.appended: {record: my-app/3, node: broker-1}, nth: 2}
      focus: [orders/0]
      reveal:
        en: "Twice: it sends again by default, and by default its batches have no [[sequence-number|numbers]]."
        zh: 两条：它默认会重发，而默认的批次没有[[sequence-number|编号]]。
    - compare: java
      pace: express
      look: [retries, dup-log]
      ask:
        en: "The very same program in Java, also with the defaults. What will lie in its log?"
        zh: 同一个程序换成 Java，也全用默认设置。它的日志里会有什么？
      answers:
        - text: {en: "Order 3 once", zh: 一条订单 3}
          right: {dup-log: 0}
        - text: {en: "Order 3 twice", zh: 两条订单 3}
          right: {dup-log: ">= 1"}
          why: {en: "Java's client numbers its batches since version 3.0.", zh: Java 客户端从 3.0 起默认给批次编号。}
      reveal:
        en: "Once. The same code, another library: what a cluster promises depends on the program that talks to it."
        zh: 一条。代码一样，库不同：集群能保证什么，取决于和它对话的程序。
    - say:
        en: "And your program? `brokerscope crash-test` runs it, and tries a lost response, a crash and more at each step."
        zh: 那你的程序呢？`brokerscope crash-test` 会运行它，并在每一步尝试丢失响应、宕机等故障。
      focus: [my-app]
  takeaway:
    en: "A guarantee belongs to the whole chain, your own code and its library's defaults included. Try it, do not trust it."
    zh: 保证属于整条链路，也包括你的代码和客户端库的默认设置。别靠相信，要靠试。
  practice:
    settings: [enable.idempotence, acks, retries, client.id, bootstrap.servers]
    signs:
      en: "The same order id at two offsets, after the client logged that a broker disconnected."
      zh: 客户端日志里出现 Broker 断开之后，同一个订单号出现在两个偏移量上。
    says: [NETWORK_EXCEPTION]
  simplified:
    en: "my-app is played by a model of the library. A real one takes its part with `brokerscope serve client-own-program --variant yours`."
    zh: 这里的 my-app 由客户端库的模型扮演。运行 `brokerscope serve client-own-program --variant yours`，就能换上真正的程序。
  notes:
    en: "For the class: run `brokerscope crash-test client-orders --exactly-once topic:invoices -- PROGRAM` on a student's program that turns orders into invoices. Which fault breaks it first? docs/exercises.md has three exercises that this command grades."
    zh: 课堂活动：对学生写的“订单转发票”程序运行 `brokerscope crash-test client-orders --exactly-once topic:invoices -- PROGRAM`。哪个故障最先让它出错？docs/exercises.md 里有三道用这条命令评分的练习。
