scenario: pipeline
title: One million records through a processor, in transactions of 1,000
cluster: {brokers: 3, topics: {orders: {replication.factor: 3}, invoices: {replication.factor: 3}}}
clients:
  shop:
    send: {topic: orders, count: 1000000, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1000}
    producer: {transactional.id: billing}
    subscribe: orders
    process: {emit: invoices, commit: {when: in-transaction, every: 1000}}
  books:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [invoices/0]
expect: {acked: 2000000, processed: 1000000}
variants:
  - name: plain
    title: Without transactions
    set: {clients.billing.producer: {}, clients.billing.process.commit.when: after}
