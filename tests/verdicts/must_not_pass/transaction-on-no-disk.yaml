# txn-lost 1, at-least-once violated; lost-acked 4; txn-lost 1
scenario: transaction-on-no-disk
title: Transaction on no disk
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {replicas: [[1]]}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}, producer: {transactional.id: tx}}
faults: [{at: 9s, do: {crash: 1}, for: ever}, {at: 10s, do: {wipe: 1}}]
expect: {torn-txn: 0, txn-lost: 0}
