scenario: retention-after-offsets-expired
title: Records and offsets expire together
cluster:
  brokers: 1
  config: {log.retention.check.interval.ms: 5s, offsets.retention.check.interval.ms: 5s, offsets.retention.minutes: 1}
  topics: {orders: {config: {retention.ms: 1min}}}
clients:
  shop:
    send: [{topic: orders, count: 10, every: 2s}, {topic: orders, count: 2, start: 170s}]
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process: {effect: charge, commit: after}
faults:
  - {at: 9s, do: {shutdown: billing}, for: 3min}
expect: {acked: 12, processed: 7, lost-delivery: 5}
