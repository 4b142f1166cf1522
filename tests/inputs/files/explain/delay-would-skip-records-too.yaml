scenario: delay-would-skip-records-too
title: Delay would skip records too
seed: 26465942
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3}
    payments: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
    mails: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {acks: 0, compression.type: zstd}
    send: {topic: payments, count: 53, every: 100ms, start: 1000ms, key: "customer-{n % 12}", size: 100B}
    on.restart: again
  billing:
    consumer: {group.id: billing, group.instance.id: desk}
    subscribe: payments
    process: {effect: charge, commit: after}
faults:
  - {when: {message.sent: {api: Fetch, kind: response}, nth: 2}, do: {delay: 22179ms}}
  - {at: 5142ms, do: {disk.corrupt: {node: broker-1, partition: payments/0, offset: 1}}}
  - {when: {message.delivered: {api: BrokerHeartbeat, kind: response}}, do: {shutdown: billing}, for: 8626ms}
expect: {}
