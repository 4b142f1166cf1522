scenario: empty-log-moves-its-start-back
title: A wiped follower restarts at the start of a partly deleted batch
seed: 10086755
cluster:
  brokers: 2
  config: {min.insync.replicas: 2}
  topics:
    orders: {replication.factor: 2}
clients:
  shop:
    send: {topic: orders, count: 2}
faults:
  - {at: 2.921s, do: {delete-records: {partition: orders/0, before: 1}}}
  - {at: 3.265s, do: {crash: broker-2}}
  - {at: 5.047s, do: {wipe: broker-2}}
expect: {}
