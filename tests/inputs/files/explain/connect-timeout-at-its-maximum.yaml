scenario: connect-timeout-at-its-maximum
title: Connect timeout at its maximum
seed: 37069240
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  disk: nvme
  topics:
    orders: {partitions: 2, replication.factor: 3}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {acks: 0, linger.ms: 0}
    send:
      - {topic: orders, count: 71, every: 200ms, start: 5000ms, key: "customer-{n % 12}"}
      - {topic: orders, count: 27, rate: 500/s, key: "{n}", partition: 0, value: "order {n}"}
    database: {orders: {write: outbox, relay.every: 20ms, rollback: [shop/1]}}
    on.restart: resend
faults:
  - {when: {message.delivered: {api: BrokerHeartbeat, kind: response}}, do: {delay: 2338ms}}
  - {at: 10494ms, do: {crash: broker-3}, for: 10ms}
  - {at: 12360ms, do: {cut: ["leader(orders/0)", "follower(orders/0, 1)"]}, for: 13322ms}
  - {at: 12360ms, do: {cut: ["leader(orders/0)", "follower(orders/0, 2)"]}, for: 11573ms}
  - {at: 14160ms, do: {power-loss: "leader(orders/0)"}, for: 14358ms}
expect: {}
