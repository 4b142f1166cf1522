# exactly-once violated; dup-effect 4
scenario: processor-crashes-after-its-commit
title: Processor crashes after its commit
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}, producer: {enable.idempotence: false}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {emit: out, commit: in-transaction}, producer: {transactional.id: tx}}
faults: [{when: {message.sent: {api: Produce, kind: response}}, do: lose}, {when: {message.sent: {api: EndTxn, kind: response}}, do: {crash: billing}, for: 1s}]
expect: {guarantee: exactly-once}
