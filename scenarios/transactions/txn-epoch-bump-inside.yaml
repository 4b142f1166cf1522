scenario: txn-epoch-bump-inside
title:
  en: "The library silently starts a new transaction"
  zh: 客户端库悄悄开启了新事务
summary:
  en: >-
    Can a successful commit lose records? A broker rejects the third record while the fourth is in flight, so the fourth
    gets a sequence error. Before version 1.8.2, librdkafka recovered by getting a new epoch, which aborted the first
    two records, and then committed the rest. Now the application has to abort the whole transaction.
  zh: 提交成功了，还会丢消息吗？Broker 拒绝了第三条消息，已经发出的第四条因此收到序列号错误。1.8.2 之前的 librdkafka 会换一个新 epoch 继续，前两条消息因此被中止，其余的却提交了。现在应用必须中止整个事务。
group: transactions
teaches: [transaction, producer-fencing]
source: "librdkafka #3575"
cluster:
  brokers: 3
  without: [librdkafka-3575]
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    ledger: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  bank:
    profile: librdkafka-1.8
    producer: {transactional.id: bank-tx}
    send: {topic: ledger, count: 4, start: 2s, every: 1s, value: "entry {n}"}
    on.failure: resend
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0]
faults:
  - {when: {message.sent: {from: bank, api: Produce}, nth: 3}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {when: {message.sent: {to: bank, api: Produce}, nth: 3}, do: {delay: {by: 1500ms}}}
expect: {torn-txn: 1, lost-acked: 2, polled: 2}
variants:
  - name: fixed
    title: {en: The application aborts and resends, zh: 应用中止并重发}
    set: {cluster.without: []}
    expect: {torn-txn: 0, lost-acked: 0, polled: 4}
