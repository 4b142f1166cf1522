# seeds 1..20
scenario: group-of-both-protocols
title: A classic group is upgraded to KIP-848 and downgraded again, while its coordinator fails
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics: {orders: {partitions: 6, replication.factor: 3}}
clients:
  shop:
    send: {topic: orders, count: 500, every: 300ms, key: "customer-{n % 30}"}
  eager:
    consumer:
      group.id: billing
      auto.offset.reset: earliest
      partition.assignment.strategy: range,cooperative-sticky
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
  cooperative:
    consumer:
      group.id: billing
      auto.offset.reset: earliest
      partition.assignment.strategy: cooperative-sticky
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
  modern:
    instances: 0
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
faults:
  - {at: 10s, do: {scale: {client: modern, instances: 2}}}
  - {at: "uniform(10s, 25s)", do: {crash: coordinator(group billing)}, for: 5s}
  - {at: 35s, do: {shutdown: eager}, for: 5s}
  - {at: "uniform(30s, 38s)", do: {lose: {api: SyncGroup}}, for: 12s}
  - {at: 60s, do: {shutdown: modern-1}, for: ever}
  - {at: 65s, do: {crash: modern-2}, for: ever}
  - {at: "uniform(115s, 125s)", do: {crash: coordinator(group billing)}, for: 5s}
expect: {acked: 500, lost-effect: 0, unseen: 0, rebalances: ">= 7"}
