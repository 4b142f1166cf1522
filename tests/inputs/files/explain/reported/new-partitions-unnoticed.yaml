scenario: new-partitions-unnoticed
title: A group takes minutes to notice new partitions
source: "bsm/sarama-cluster #126"
cluster: {topics: {events: {partitions: 6}}}
clients:
  app:
    producer: {metadata.max.age.ms: 5s}
    send: {topic: events, count: 60, every: 500ms, key: "{n}"}
  reader:
    consumer: {group.id: readers, auto.offset.reset: earliest}
    subscribe: [events]
faults:
  - {at: 10s, do: {add-partitions: {topic: events, to: 8}}}
expect: {metrics: {consume.latency.max: "<= 30s"}}
