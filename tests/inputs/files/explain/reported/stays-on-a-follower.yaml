scenario: stays-on-a-follower
title: A consumer keeps reading from a follower after the preferred leader returns
source: "strimzi/strimzi-canary #204"
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector}
  topics: {canary: {replicas: [[1, 2, 3]]}}
clients:
  probe: {send: {topic: canary, count: 40, every: 1s, start: 20s}}
  reader:
    profile: sarama
    consumer: {auto.offset.reset: earliest, client.rack: b}
    assign: [canary/0]
faults:
  - {at: 2s, do: {shutdown: broker-1}, for: 5s}
  - {at: 15s, do: {elect: {partition: canary/0}}}
expect: {metrics: {consume.latency.p50: "<= 100ms"}}
