scenario: a-waiting-producer-ends-each-transaction
title: A producer that waits for each result keeps the size of its transactions with a backlog
cluster:
  brokers: 3
  topics:
    orders: {replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx}
    send: {topic: orders, count: 10, every: 1ms, wait: true, transaction: {records: 2, abort: 2}}
  billing:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0]
expect: {polled: 8}
