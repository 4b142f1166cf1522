scenario: only-replica-wiped-among-others
title: Only replica wiped among others
seed: 33373405
cluster:
  brokers: 2
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 3, replicas: [[1], [2], [1]]}
clients:
  shop:
    producer: {batch.size: 200B}
    send: {topic: orders, count: 146, every: 100ms, key: "{n}"}
    on.failure: ignore
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, fails: [{record: shop/6, until: 5s}], on.error: retry, commit: after}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: latest}
    subscribe: orders
faults:
  - {when: {offsets.committed: {}}, do: {crash: broker-1}, for: 1838ms}
  - {at: 3201ms, do: {crash: broker-2}, for: 10198ms}
  - {at: 3251ms, do: {wipe: broker-2}}
  - {at: 3218ms, do: {reassign: {partition: orders/1, replicas: [1], throttle: 1MB/s}}}
  - {at: 3983ms, do: {reassign: {partition: orders/1, replicas: [2], throttle: 20KB/s}}}
expect: {}
