scenario: eos-abort-without-rewind
title:
  en: "An abort does not move the consumer back"
  zh: 中止不会让消费者回退
summary:
  en: >-
    Why are results missing after an aborted transaction? The abort discards the output and the offsets, but the
    consumer keeps its position. An application that just continues commits a later offset with its next
    transaction, and the aborted input is never processed again.
  zh: 为什么事务中止之后少了结果？中止丢弃了输出和偏移量，消费者的位置却不变。应用如果直接继续，下一个事务就会提交更靠后的偏移量，被中止的那些输入再也不会被处理。
group: transactions
teaches: [transaction, exactly-once]
source: "KafkaProducer documentation; ExactlyOnceMessageProcessor.java"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
    invoices: {partitions: 1, replicas: [[2, 3, 1]]}
clients:
  shop:
    send: {topic: orders, count: 6, start: 5s, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed, session.timeout.ms: 6000}
    producer: {transactional.id: billing-tx}
    subscribe: orders
    process: {emit: invoices, commit: {when: in-transaction, every: 2}, abort: 2, on.abort: continue}
  books:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [invoices/0]
expect: {lost-effect: 2, eos-loop: 2, torn-txn: 0}
variants:
  - name: rewind
    title: {en: The application seeks back, zh: 应用自己回退}
    set: {'clients.billing.process."on.abort"': rewind}
    expect: {guarantee: exactly-once}
