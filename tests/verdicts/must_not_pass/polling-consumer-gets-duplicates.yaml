# exactly-once violated; dup-log 4
scenario: polling-consumer-gets-duplicates
title: Polling consumer gets duplicates
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}, producer: {enable.idempotence: false}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders]}
faults: [{when: {message.sent: {api: Produce, kind: response}}, do: lose}]
expect: {guarantee: exactly-once}
