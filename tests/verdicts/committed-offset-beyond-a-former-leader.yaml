scenario: committed-offset-beyond-a-former-leader
title: A new owner asks an isolated former leader for a committed offset
seed: 3018723
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3s, group.initial.rebalance.delay.ms: 0}
  topics:
    orders:
      partitions: 2
      replication.factor: 3
      replicas: [[2, 3, 1], [3, 1, 2]]
clients:
  shop:
    send: [{topic: orders, count: 160, every: 20ms, start: 0s, key: "customer-{n % 12}", value: "{n}", wait: false}]
  billing:
    instances: 4
    consumer: {auto.offset.reset: earliest, group.id: billing, max.poll.interval.ms: 5s}
    subscribe: [orders]
    process:
      takes: [{is: 100ms}]
      threads: {count: 1, by: record}
      fails: [{record: shop/4, until: 12s}]
      on.error: retry
      commit: {when: after, every: poll, async: true, offset: next, upto: contiguous, rescan: false}
faults:
  - {at: 1.846s, do: {pause: broker-2}, for: 3.477s}
  - {at: 775ms, do: {partition: [broker-3, [controller-1, broker-1, broker-2]]}}
expect: {}
