scenario: expire-a-kip-848-member
title: A member expires in the middle of its work, and has to repeat it
cluster: {brokers: 3, topics: {orders: {replication.factor: 3}}}
clients:
  shop:
    send: {topic: orders, count: 4, start: 8s}
  billing:
    consumer: {group.id: billing, group.protocol: consumer, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 500ms, effect: charge, commit: after}
faults:
  - {at: 8500ms, do: {expire: {group: billing, member: billing}}}
expect: {lost-effect: 0, dup-effect: 4}
