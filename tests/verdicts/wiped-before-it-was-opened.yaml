# seeds 1..20
scenario: wiped-before-it-was-opened
title: Both brokers lose power, and one its disk
cluster:
  brokers: 2
  config: {min.insync.replicas: 2}
  topics:
    orders: {replication.factor: 2}
clients:
  app:
    send: {topic: orders}
faults:
  - {at: 3.565s, do: {power-loss: {node: broker-2}}}
  - {at: 15.398s, do: {wipe: broker-2}}
  - {at: 4.308s, do: {power-loss: {node: broker-1}}}
  - {at: 10.788s, do: {start: broker-1}}
expect: {guarantee: none}
