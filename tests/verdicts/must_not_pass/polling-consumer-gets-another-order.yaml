# key-order violated, total-order violated; guarantee {orders: none}
scenario: polling-consumer-gets-another-order
title: Polling consumer gets another order
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {replicas: [[1,2,3],[2,3,1]]}, out: {}}
clients:
  shop: {send: [{topic: orders, partition: 0, key: k, value: first, start: 6s}, {topic: orders, partition: 1, key: k, value: second, start: 7s}]}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders]}
faults: [{when: {message.sent: {from: shop, api: Produce}}, do: {delay: {by: 3s}}}]
expect: {guarantee: [key-order, total-order]}
