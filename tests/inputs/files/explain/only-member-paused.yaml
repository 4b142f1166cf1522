scenario: only-member-paused
title: Only member paused
seed: 30888709
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {linger.ms: 0}
    send: {topic: orders, count: 160, every: 20ms, key: all, partition: 0, value: "order {n}"}
    on.restart: next
  web:
    producer: {acks: all}
    send: {topic: orders, count: 155, key: "customer-{n % 12}", size: 2KiB}
    on.failure: stop
    on.restart: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false}
    subscribe: orders
    process: {effect: charge}
faults:
  - {after: {message.sent: {api: BrokerHeartbeat, kind: response}, by: 1000ms}, do: {crash: any(broker)}, for: 4323ms}
  - {at: 1195ms, do: {one.of: [{crash: controller-1}, {pause: billing}]}, for: 9591ms}
expect: {}
