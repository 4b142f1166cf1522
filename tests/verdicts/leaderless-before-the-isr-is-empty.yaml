scenario: leaderless-before-the-isr-is-empty
title: The last known leader is elected although the ISR emptied later
# The only replica in the ISR is on a directory that the controller does not know, so the partition has
# no leader while its ISR is not empty. Kafka remembers the last leader from that moment.
seed: 3701073
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {unclean.leader.election.enable: true}}
    payments: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    profile: java-3.0
    producer: {acks: 1, metadata.max.age.ms: 2000}
    send: {topic: payments, count: 107, every: 100ms, partition: 2, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 1ms, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: {when: after, every: record}}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: payments
    process: {takes: 100ms, threads: 4, effect: charge, sink: {sqlite: payments-2, inbox: insert-first}}
faults:
  - {when: {message.delivered: {api: JoinGroup, kind: request, from: mailer-1}}, do: {delay: 22024ms}}
  - {at: 3836ms, do: {crash: broker-3}, for: 110ms}
  - {at: 3886ms, do: {wipe: broker-3}}
  - {at: 2582ms, do: {shutdown: broker-1}, for: 844ms}
  - {at: 4885ms, do: {shutdown: broker-2}, for: 2463ms}
  - {at: 7433ms, do: {shutdown: broker-3}, for: 1217ms}
expect: {guarantee: none, lost-acked: 0}
