scenario: txn-read-uncommitted
title:
  en: "The default consumer sees aborted records"
  zh: 默认的消费者会看到已中止的消息
summary:
  en: >-
    Why does a consumer process records twice although the producer uses transactions? A job is killed in the middle
    of a transaction. After its restart, it fences the old producer and sends the same records again. A consumer
    with the default isolation level processes both copies.
  zh: 生产者用了事务，为什么消费者还是处理了两次？任务在事务进行到一半时被杀死，重启后屏蔽旧的生产者并重新发送同样的消息。使用默认隔离级别的消费者把两份都处理了。
group: transactions
teaches: [transaction, isolation-level, producer-fencing]
source: "Kafka documentation, Message Delivery Semantics; librdkafka #3020"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    ledger: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  job:
    producer: {transactional.id: job-tx}
    send: {topic: ledger, count: 10, start: 2s, every: 1s, value: "result {n}", transaction: {records: 5}}
    on.restart: resend
  reader:
    consumer: {auto.offset.reset: earliest}
    assign: [ledger/0]
    process: {effect: apply}
faults:
  - {at: 9500ms, do: {crash: job}, for: 2s}
expect: {aborted-read: 3, dup-effect: 3, dup-log: 0, torn-txn: 0}
variants:
  - name: read-committed
    title: {en: With read_committed, zh: 使用 read_committed}
    set: {'clients.reader.consumer."isolation.level"': read_committed}
    expect: {processed: 10, guarantee: exactly-once}
