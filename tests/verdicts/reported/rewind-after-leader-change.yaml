scenario: rewind-after-leader-change
title: A broker restarts, the new leader's high watermark is behind the committed offset, and the group starts from the beginning
source: "sarama-cluster #270, sarama #2252"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  without: [KIP-207]
  topics: {events: {partitions: 1, replicas: [[1, 2, 3]]}}
clients:
  app:
    producer: {acks: all}
    send: {topic: events, count: 100, every: 50ms, value: "event {n}"}
  reader:
    profile: sarama
    consumer: {group.id: readers, auto.offset.reset: earliest}
    subscribe: [events]
    process: {effect: apply, commit: after}
faults:
  - when: {offsets.committed: {group: readers, offset: 100}}
    do: {shutdown: broker-1}
    for: 20s
  # The other follower is slow to reach the new leader, whose high watermark therefore stays behind.
  - when: {leader.elected: {partition: events/0}}
    do: {hold: {api: Fetch, kind: request, from: broker-3, to: broker-2}}
    for: 5s
  - when: {leader.elected: {partition: events/0}}
    do: {shutdown: reader}
    for: 100ms
expect: {dup-effect: 100}
