# at-most-once violated; dup-effect 2; guarantee {default: at-most-once, out: none}
scenario: second-member-names-no-effect
title: Second member names no effect
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}}
  mailer: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [out], process: {effect: mail}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {takes: 10ms, commit: after}}
faults: [{when: {record.processed: {node: billing}, nth: 2}, do: {crash: billing}, for: 1s}]
expect: {guarantee: at-most-once}
