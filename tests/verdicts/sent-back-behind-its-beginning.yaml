scenario: sent-back-behind-its-beginning
title: A reader that began at the latest is sent back
cluster:
  brokers: 1
  topics: {orders: {}}
clients:
  shop:
    send: {topic: orders, count: 5, every: 1s, key: all}
  mailer:
    consumer: {group.id: mailer}
    subscribe: orders
    process: {}
faults:
  - {at: 7.418s, do: {scale: {client: mailer, instances: 0}}}
  - {at: 9.418s, do: {reset-offsets: {group: mailer, topic: orders, to: 1s}}}
  - {at: 10.418s, do: {scale: {client: mailer, instances: 1}}}
expect: {guarantee: none}
