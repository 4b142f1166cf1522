# effectively-once violated; dup-effect 4
scenario: processor-crashes-before-the-ack
title: Processor crashes before the ack
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {emit: out, commit: after}}
faults: [{when: {message.sent: {to: billing, api: Produce, kind: response}}, do: {crash: billing}, for: 1s}]
expect: {guarantee: effectively-once}
