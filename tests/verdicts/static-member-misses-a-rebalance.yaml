scenario: static-member-misses-a-rebalance
title: A static member that no longer polls stays in the group and loses its partitions
seed: 3023833
cluster:
  brokers: 3
  config: {group.initial.rebalance.delay.ms: 0}
  topics:
    orders: {partitions: 4}
    mails:
      replicas: [[3]]
clients:
  shop:
    send: [{topic: mails, partition: 0, count: 160, every: 20ms, start: 1s, value: "{n}"}]
  billing:
    instances: 4
    consumer: {auto.offset.reset: earliest, group.id: billing, group.instance.id: desk}
    subscribe: [mails]
    process:
      commit: {when: stored, every: poll, async: false, offset: next, upto: contiguous, rescan: true}
      sink: {sqlite: payments, inbox: none, unique: id}
faults:
  - {at: 2.264s, do: {shutdown: broker-1}}
  - {at: 8.356s, do: {shutdown: broker-2}}
  - {at: 10.354s, do: {shutdown: broker-3}}
  - {at: 3.307s, do: {disk.corrupt: {node: broker-3, partition: mails/0, offset: 1}}}
  - {when: {message.delivered: {api: SyncGroup}}, do: hold}
expect: {guarantee: none}
