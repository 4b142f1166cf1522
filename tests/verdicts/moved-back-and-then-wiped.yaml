scenario: moved-back-and-then-wiped
title: A partition returns to its first broker, which is then wiped
cluster:
  brokers: 3
  topics:
    payments:
      replicas: [[3], [1], [2]]
clients:
  shop:
    send: {topic: payments, count: 38, every: 200ms, key: "customer-{n % 12}"}
faults:
  - {at: 6.813s, do: {crash: broker-2}}
  - {at: 6.863s, do: {wipe: broker-2}}
  - {at: 4.848s, do: {reassign: {partition: payments/2, replicas: [3]}}}
  - {at: 5.294s, do: {reassign: {partition: payments/2, replicas: [2]}}}
expect: {guarantee: none}
