scenario: latest-without-a-commit
title: A group that begins at the end can say nothing before its first commit
cluster: {brokers: 3, topics: {orders: {replication.factor: 3}}}
clients:
  shop: {send: {topic: orders, count: 50, every: 100ms}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest}
    subscribe: [orders]
    process: {takes: 1ms, commit: after}
faults:
  - {at: 0s, do: {hold: {api: OffsetCommit, kind: request}}}
  - {at: 8s, do: {crash: billing}}
expect: {guarantee: none}
