scenario: isolated-with-a-parked-record
title: Isolated with a parked record
seed: 39546124
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, replica.selector.class: RackAwareReplicaSelector}
  disk: none
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
    payments: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    send: {topic: payments, count: 21, every: 200ms, partition: 0, value: "order {n}"}
  web:
    producer: {acks: all, linger.ms: 50}
    send: {topic: payments, count: 39, every: 1ms, start: 1000ms, key: "customer-{n % 12}", size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, client.rack: b}
    subscribe: payments
  mailer:
    consumer: {max.poll.records: 10, client.rack: c}
    assign: [payments/0]
    process: {takes: 20ms, fails: [{record: web/8, until: 14s}], on.error: park-key}
faults:
  - {at: 1889ms, do: {cut: [broker-3, broker-1]}, for: 12406ms}
  - {at: 3689ms, do: {crash: broker-3}, for: 955ms}
  - {when: {message.sent: {api: BrokerHeartbeat, kind: request}}, do: lose}
  - {when: {isr.shrunk: {}}, do: {isolate: mailer}, for: 9353ms}
expect: {}
