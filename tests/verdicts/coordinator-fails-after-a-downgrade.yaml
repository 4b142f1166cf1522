scenario: coordinator-fails-after-a-downgrade
title: The next coordinator does not know that a downgraded group must rebalance
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics: {orders: {partitions: 2, replication.factor: 3}}
clients:
  shop:
    send: {topic: orders, count: 100, every: 300ms, key: "customer-{n % 30}"}
  classic:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
  modern:
    instances: 0
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
faults:
  - {at: 5s, do: {scale: {client: modern, instances: 1}}}
  - {at: 20s, do: {shutdown: modern}, for: ever}
  - {when: {member.left: {}}, do: {crash: coordinator(group billing)}, for: 5s}
expect: {guarantee: none}
