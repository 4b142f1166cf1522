scenario: unread-requests-on-a-slow-disk
title: Unread requests on a slow disk
seed: 10529499
cluster:
  brokers: 3
  config: {unclean.leader.election.enable: true, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: hdd
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
    payments: {partitions: 2, replicas: [[1], [2]], config: {flush.messages: 1}}
    mails: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 0, compression.type: lz4}
    send: {topic: payments, count: 300, rate: 500/s, key: "customer-{n % 12}", size: 2KiB}
  billing:
    consumer: {auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    assign: [payments/0, payments/1]
faults:
  - {at: 477ms, do: {disk.flush: broker-1}}
  - {when: {record.appended: {}, nth: 3}, do: {one.of: [{crash: broker-1}, {pause: shop}]}, for: 11844ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: lose}
expect: {guarantee: none}
