scenario: shorter-stall-by-giving-up
title: Shorter stall by giving up
seed: 36708089
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 2, config: {min.insync.replicas: 2}}
clients:
  shop:
    producer: {retries: 2}
    send:
      - {topic: orders, count: 49, every: 100ms, size: 2KiB}
      - {topic: orders, count: 45, every: 10ms, key: "{n}", value: "order {n}"}
faults:
  - {when: {producer.identified: {}}, do: {elect: {partition: orders/2, leader: "follower(orders/2, 1)"}}}
  - {at: 1048ms, do: {crash-at: {node: "follower(orders/2, 1)", operation: 1, applied: part}}, for: 53442ms}
  - {at: 2725ms, do: {isolate: any(broker)}, for: ever}
  - {at: 15568ms, do: {heal: all}}
expect: {}
