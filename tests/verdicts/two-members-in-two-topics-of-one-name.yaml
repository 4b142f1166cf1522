scenario: two-members-in-two-topics-of-one-name
title: One member processes the deleted topic while another processes the new one
seed: 3206604
cluster:
  brokers: 1
  topics: {orders: {}}
clients:
  web:
    send: {topic: orders, count: 23, every: 100ms}
  app:
    send: {topic: orders, count: 2}
  mailer:
    instances: 2
    consumer: {auto.offset.reset: earliest, group.id: mailer, group.protocol: consumer}
    subscribe: orders
    process:
      takes: 500ms
      sink: {sqlite: payments}
faults:
  - {at: 2.188s, do: {delete-topic: orders}}
expect: {guarantee: none}
