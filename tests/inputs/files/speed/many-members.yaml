scenario: many-members
title: A group of 1,000 members on 1,000 partitions
cluster: {brokers: 3, topics: {orders: {partitions: 1000, replication.factor: 3}}}
clients:
  shop:
    send: {topic: orders, count: 1000, key: "k{n}"}
  # A client can have at most 100 instances.
  billing-a: {instances: 100, consumer: {group.id: billing, auto.offset.reset: earliest},
              subscribe: [orders], process: {effect: charge, commit: after}}
  billing-b: {instances: 100, consumer: {group.id: billing, auto.offset.reset: earliest},
              subscribe: [orders], process: {effect: charge, commit: after}}
  billing-c: {instances: 100, consumer: {group.id: billing, auto.offset.reset: earliest},
              subscribe: [orders], process: {effect: charge, commit: after}}
  billing-d: {instances: 100, consumer: {group.id: billing, auto.offset.reset: earliest},
              subscribe: [orders], process: {effect: charge, commit: after}}
  billing-e: {instances: 100, consumer: {group.id: billing, auto.offset.reset: earliest},
              subscribe: [orders], process: {effect: charge, commit: after}}
  billing-f: {instances: 100, consumer: {group.id: billing, auto.offset.reset: earliest},
              subscribe: [orders], process: {effect: charge, commit: after}}
  billing-g: {instances: 100, consumer: {group.id: billing, auto.offset.reset: earliest},
              subscribe: [orders], process: {effect: charge, commit: after}}
  billing-h: {instances: 100, consumer: {group.id: billing, auto.offset.reset: earliest},
              subscribe: [orders], process: {effect: charge, commit: after}}
  billing-i: {instances: 100, consumer: {group.id: billing, auto.offset.reset: earliest},
              subscribe: [orders], process: {effect: charge, commit: after}}
  billing-j: {instances: 100, consumer: {group.id: billing, auto.offset.reset: earliest},
              subscribe: [orders], process: {effect: charge, commit: after}}
expect: {acked: 1000, processed: 1000}
