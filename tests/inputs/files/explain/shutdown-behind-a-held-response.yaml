scenario: shutdown-behind-a-held-response
title: Shutdown behind a held response
seed: 22912365
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.flush.interval.messages: 1, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send:
      - {topic: orders, count: 57, every: 200ms, partition: 0, size: 2KiB, wait: true}
      - {topic: orders, count: 25}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
  mailer:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {effect: charge, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {at: 6868ms, do: {shutdown: "leader(orders/0)"}, for: 10182ms}
  - {at: 0ms, do: {hold: {api: ListOffsets, kind: response}}, for: 13073ms}
expect: {}
