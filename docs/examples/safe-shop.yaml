scenario: safe-shop
title: A safe configuration, with one variant for each common mistake
cluster:
  brokers: [{id: broker-1, rack: a}, {id: broker-2, rack: b}, {id: broker-3, rack: c}]
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 3}
  topics: {orders: {partitions: 2, replication.factor: 3}}
clients:
  shop:
    producer: {acks: all}
    on.restart: resend
    send: {topic: orders, count: 100, start: 4s, every: 100ms, key: "customer-{n % 5}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
# dup-log and the ordering checks are enforced too, except where Kafka itself makes an exception.
expect: {guarantee: at-least-once}
variants:
  - name: acks-1
    set: {clients.shop.producer.acks: 1}
    expect: {lost-acked: 0}
  - name: min-isr-1
    set: {'cluster.config."min.insync.replicas"': 1}
    expect: {lost-acked: 0}
  - name: unclean-election
    set: {'cluster.config."unclean.leader.election.enable"': true}
    expect: {lost-acked: 0}
  - name: duplicates
    set: {'clients.shop.producer."enable.idempotence"': false}
    expect: {dup-log: 0}
  - name: reordering
    set: {'clients.shop.producer."enable.idempotence"': false}
    expect: {order-log: 0}
  - name: thread-pool
    set:
      clients.billing.process: {takes: 150ms, threads: 4, hands.over: true, effect: charge, commit: auto}
    expect: {lost-effect: 0}
  - name: commit-first
    set: {clients.billing.process.commit: before}
    expect: {lost-effect: 0}
  - name: reset-latest
    set: {'clients.billing.consumer."auto.offset.reset"': latest}
    expect: {lost-effect: 0}
  - name: one-offsets-replica
    set: {'cluster.config."offsets.topic.replication.factor"': 1, clients.billing.process.commit: before}
    expect: {guarantee: at-most-once}
