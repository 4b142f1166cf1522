scenario: later-send-blocks
title: Later send blocks
seed: 34580867
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  topics:
    orders: {replicas: [[1]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 157, every: 100ms, key: all, partition: 0}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 20ms, effect: charge, commit: after}
faults:
  - {when: {message.sent: {api: FindCoordinator, kind: request, from: billing-1}}, do: {isolate: broker-1}, for: 9579ms}
  - {at: 5612ms, do: {shutdown: "coordinator(group billing)"}, for: 38356ms}
  - {at: 2066ms, do: {isolate: "leader(orders/0)"}, for: ever}
  - {at: 5535ms, do: {heal: all}}
expect: {}
