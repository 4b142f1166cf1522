scenario: redelivery-outlives-its-topic
title: A consumer is still processing redelivered records when their topic is re-created
cluster:
  brokers: 1
  topics: {orders: {}}
clients:
  shop:
    send: {topic: orders, count: 10}
  stats:
    consumer: {auto.offset.reset: earliest, group.id: stats, max.poll.interval.ms: 5s}
    subscribe: orders
    process:
      takes: 500ms
      sink: {sqlite: payments}
faults:
  - {at: 15.029s, do: {delete-topic: orders}}
expect: {}
