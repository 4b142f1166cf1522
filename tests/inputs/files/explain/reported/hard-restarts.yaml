scenario: hard-restarts
title: Killing each broker in turn duplicates records
source: "IBM/sarama #1965"
cluster:
  config: {min.insync.replicas: 2}
  topics: {data: {partitions: 3, replication.factor: 3}}
clients:
  app:
    profile: sarama
    producer: {acks: all, retries: 1000}
    send: {topic: data, count: 1500, every: 1ms, start: 1s, key: "{n}"}
faults:
  - {when: {hw.advanced: {node: broker-1, role: leader}, nth: 50}, do: {crash: broker-1}, for: 15s}
  - {at: 25s, do: {crash: broker-2}, for: 15s}
expect: {dup-log: 0}
