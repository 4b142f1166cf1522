scenario: topic-comes-later
title: A consumer that starts before its topic exists gets no records
source: "ah-/rdkafka-dotnet #27"
cluster: {brokers: 1, topics: {}}
clients:
  app: {send: {topic: x, count: 10, start: 19s}}
  reader:
    profile: librdkafka-2.0
    consumer: {group.id: readers, allow.auto.create.topics: false}
    subscribe: [x]
faults:
  - {at: 19s, do: {create-topic: {topic: x}}}
expect: {polled: 10}
