scenario: start-undoes-a-fault
title: A start only undoes an unrelated power loss
seed: 28095830
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, controlled.shutdown.enable: false, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  disk: nvme
  network: {latency: "40ms"}
  topics:
    orders: {replication.factor: 2, replicas: [[1, 2]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 160, every: 20ms, partition: 0}
  web:
    profile: java-3.0
    producer: {acks: all, max.in.flight.requests.per.connection: 1}
    send:
      - {topic: orders, count: 56}
      - {topic: orders, count: 27, every: 1ms}
  app:
    producer: {linger.ms: 50}
    send: {topic: orders, count: 58, every: 50ms, start: 200ms, value: "order {n}"}
    on.failure: alarm
faults:
  - {at: 10ms, do: {power-loss: app}}
  - {at: 120ms, do: {start: app}}
  - {when: {message.delivered: {api: Metadata, kind: response, to: shop}}, do: {crash: shop}, for: 39686ms}
  - {at: 1687ms, do: {crash: broker-2}, for: 9040ms}
  - {at: 1737ms, do: {wipe: broker-2}}
expect: {}
