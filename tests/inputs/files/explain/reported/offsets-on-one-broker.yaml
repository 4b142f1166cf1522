scenario: offsets-on-one-broker
title: A consumer gets nothing while a broker is down, although its partition has a leader
source: "confluentinc/librdkafka #2136"
cluster:
  config: {offsets.topic.replication.factor: 1}
  topics: {contexts: {replication.factor: 3}}
clients:
  app: {send: {topic: contexts, count: 60, every: 1s}}
  reader:
    profile: librdkafka-2.0
    consumer: {group.id: readers, auto.offset.reset: earliest}
    assign: [contexts/0]
    process: {effect: apply, commit: after}
faults:
  - {at: 10500ms, do: {shutdown: reader}, for: 5s}
  - {at: 12500ms, do: {shutdown: coordinator(group readers)}, for: 2min}
expect: {metrics: {consume.latency.max: "<= 20s"}}
