scenario: cut-off-with-the-old-log
title: Cut off for good, a broker keeps what the other lost
cluster:
  brokers: 2
  topics:
    orders: {partitions: 2, replication.factor: 2}
clients:
  shop:
    send: {topic: orders, count: 6, every: 50ms, key: "customer-{n % 5}"}
faults:
  - {at: 219ms, do: {partition: [broker-1, [controller-1, broker-2]]}, for: ever}
  - {after: {hw.advanced: {}, by: 10s}, do: {power-loss: {node: leader(orders/1), torn: {partition: orders/1}}}, for: 200ms}
expect: {guarantee: none}
