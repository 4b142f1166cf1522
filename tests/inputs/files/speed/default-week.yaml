scenario: default-week
title: A consumer is offline for longer than Kafka's default retention of seven days
duration: 2h
cluster: {brokers: 3, topics: {orders: {partitions: 1, replication.factor: 3}}}
clients:
  shop:
    send:
      - {topic: orders, count: 10, every: 10s}
      - {topic: orders, count: 2, start: 65min}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process: {effect: charge, commit: after}
faults:
  - {at: 45s, do: {shutdown: billing}, for: 65min}
  - {at: 2min, do: {clock.forward: 7d}}
expect: {guarantee: none, acked: 12, processed: 7}
variants:
  - name: six-days
    title: The consumer returns in time
    faults:
      - {at: 45s, do: {shutdown: billing}, for: 65min}
      - {at: 2min, do: {clock.forward: 6d}}
    expect: {guarantee: none, acked: 12, processed: 12, lost-delivery: 0}
