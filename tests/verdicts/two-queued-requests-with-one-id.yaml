scenario: two-queued-requests-with-one-id
title: Requests from before and after a restart wait with the same correlation ID
cluster:
  brokers: 2
  topics:
    payments: {partitions: 2}
clients:
  app:
    producer: {acks: 0}
    send: {topic: payments, count: 174, every: 10ms, size: 2KiB}
  billing:
    consumer: {auto.offset.reset: earliest, group.id: billing}
    subscribe: payments
    process:
      commit: {}
      sink: {sqlite: payments}
faults:
  - {when: {message.sent: {}}, do: {disk.stall: broker-1}, for: 12.621s}
  - {at: 1.315s, do: {power-loss: {node: app}}}
  - {at: 1.615s, do: {start: app}}
expect: {guarantee: none}
