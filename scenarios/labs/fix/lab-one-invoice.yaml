scenario: lab-one-invoice
title: &title {en: "Fix it: one invoice for each order", zh: "修好它：一个订单一张发票"}
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1, group.initial.rebalance.delay.ms: 0}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
    invoices: {partitions: 1, replicas: [[2, 3, 1]]}
clients:
  shop:
    producer: {linger.ms: 5}
    send: {topic: orders, count: 4, start: 2s, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000}
    producer: {transactional.id: billing-tx}
    subscribe: orders
    process: {takes: 20ms, emit: invoices, commit: after}
  books:
    consumer: {auto.offset.reset: earliest, isolation.level: read_uncommitted}
    assign: [invoices/0]
expect: {dup-log: 0}
lesson:
  title: *title
  question: {en: "What does exactly-once need besides a transaction?", zh: "除了事务，精确一次还需要什么？"}
  minutes: 10
  show: {views: [stage], hide: [replicas, acks]}
  lab:
    vary:
      clients.billing.consumer."max.poll.records": ["500", "1"]
      clients.shop.producer."linger.ms": ["5", "500"]
    cases:
      - set: {clients.shop.send.every: 100ms}
        goal: {polled: 8, metrics: {requests.produce: "<= 5"}}
        solution.set: {clients.billing.process.commit: in-transaction, 'clients.books.consumer."isolation.level"': read_committed, 'clients.shop.producer."linger.ms"': "500"}
  steps:
    - say: {en: "Billing writes an invoice for each order in a [[transaction]], and books reads the invoices. The search crashes and pauses the clients.", zh: "billing 在[[transaction]]里为每个订单写发票，books 读取发票。搜索会让客户端宕机或暂停。"}
    - try: {en: "Each order must get one invoice, and books must never see an aborted one.", zh: "每个订单要正好有一张发票，books 不能读到已中止的发票。"}
      goal: {polled: 8, metrics: {produce.latency.max: "<= 300ms"}}
      search: {faults: clients, expect: {eos-loop: 0, aborted-read: 0}}
      acts:
        set:
          clients.billing.process.commit: [after, in-transaction]
          clients.books.consumer."isolation.level": [read_uncommitted, read_committed]
          clients.billing.consumer."max.poll.records": ["500", "1"]
          clients.shop.producer."linger.ms": ["5", "500"]
        at.most: 3
      solution.set: {clients.billing.process.commit: in-transaction, 'clients.books.consumer."isolation.level"': read_committed, 'clients.shop.producer."linger.ms"': "5"}
      hints:
        - {en: "What happens if billing crashes between its two commits?", zh: "如果 billing 在两次提交之间宕机，会怎样？"}
        - {en: "Aborted records stay in the log. Who skips them?", zh: "已中止的消息仍留在日志里，由谁来跳过？"}
      debrief: {en: "The offsets now commit or abort with the invoices, and books skips the aborted ones.", zh: "偏移量现在和发票一起提交或中止，books 会跳过已中止的发票。"}
  takeaway: {en: "Exactly-once needs the offsets in the transaction, and read_committed in every consumer downstream.", zh: "精确一次要求把偏移量放进事务，且下游的每个消费者都用 read_committed。"}
