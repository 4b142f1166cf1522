scenario: started-late-before-the-topic-is-deleted
title: A group starts at the end, and the topic is deleted before its first commit
cluster: {brokers: 1, config: {auto.create.topics.enable: false}, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 5}}
  billing: {consumer: {group.id: billing}, subscribe: orders, process: {commit: after}}
faults:
  - {at: 10s, do: {delete-topic: orders}}
expect: {lost-delivery: 5, lost-effect: 5}
