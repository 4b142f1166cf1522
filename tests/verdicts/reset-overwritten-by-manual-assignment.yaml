scenario: reset-overwritten-by-manual-assignment
title: A consumer with a manual assignment starts during a reset, and commits a lower offset
cluster:
  brokers: 4
  topics:
    orders:
      replicas: [[1, 2, 3], [2, 3, 4]]
clients:
  shop:
    send: {topic: orders, count: 80, key: "customer-{n % 12}"}
  billing:
    consumer: {auto.offset.reset: earliest, group.id: billing}
    assign: [orders/0, orders/1]
    process: {takes: 20ms}
faults:
  - {at: 2.814s, do: {scale: {client: billing, instances: 0}}}
  - {at: 4.814s, do: {reset-offsets: {group: billing, topic: orders, to: latest}}}
  - {at: 5.814s, do: {scale: {client: billing, instances: 1}}}
  - {at: 0s, do: {lose: {api: ListOffsets}}, for: 10.026s}
expect: {}
