scenario: an-answer-from-before-an-unclean-election
title: The old leader's answer comes when its log is another
seed: 6731
cluster:
  brokers: 2
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics: {orders: {}}
clients:
  shop:
    send: {topic: orders}
  billing:
    consumer: {group.id: billing}
    subscribe: orders
  mailer:
    consumer: {group.id: mailer}
    subscribe: orders
  stats: {assign: orders/0}
faults:
  - {when: {offsets.committed: {}}, do: {power-loss: {node: broker-2}}, for: 5s}
  - {when: {record.polled: {}}, do: {partition: [broker-1, [controller-1, broker-2]]}, until: {partition.revoked: {}}}
expect: {guarantee: none}
