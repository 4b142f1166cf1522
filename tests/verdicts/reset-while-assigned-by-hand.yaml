scenario: reset-while-assigned-by-hand
title: Offsets are reset while a consumer with a manual assignment waits at the end of the log
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 3}}
  mailer: {start: 1s, consumer: {group.id: mailer}, assign: [orders/0], process: {commit: after}}
faults:
  - {at: 5s, do: {reset-offsets: {group: mailer, topic: orders, to: earliest}}}
expect: {unseen: 0, lost-delivery: 3}
