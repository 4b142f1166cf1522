scenario: marker-for-a-wiped-partition
title: A producer waits behind a marker for a partition without a leader
cluster:
  brokers: 2
  config: {auto.leader.rebalance.enable: false}
  topics:
    orders:
      replicas: [[1], [2]]
clients:
  shop:
    producer: {transactional.id: shop-tx}
    send:
      topic: orders
      count: 22
      every: 200ms
      key: "customer-{n % 12}"
      transaction: {records: 3}
faults:
  - {at: 3.952s, do: {crash: broker-1}}
  - {at: 4.002s, do: {wipe: broker-1}}
expect: {guarantee: none}
