# seeds 1..5
scenario: upgrade-in-an-interrupted-rebalance
title: A group is upgraded while its coordinator has cleared the assignments of cooperative members
cluster: {brokers: 1, topics: {orders: {partitions: 4}}}
clients:
  shop:
    send: {topic: orders, count: 60, every: 500ms, key: "customer-{n % 30}"}
  classic:
    consumer:
      group.id: billing
      auto.offset.reset: earliest
      partition.assignment.strategy: cooperative-sticky
    subscribe: orders
  modern:
    instances: 0
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
faults:
  - {at: 8s, do: {lose: {api: SyncGroup, kind: request}}, for: 10s}
  - {at: 9s, do: {scale: {client: classic, instances: 2}}}
  - {at: 16s, do: {scale: {client: modern, instances: 1}}}
expect: {}
