scenario: assigned-consumers-share-a-group
title: The run waits for each manually assigned consumer, although they share a group
seed: 3523810
cluster:
  brokers: 3
  topics:
    orders: {partitions: 4, replication.factor: 3}
clients:
  shop:
    producer: {batch.size: 200}
    send: {topic: orders, count: 9, every: 1s}
  billing:
    consumer: {enable.auto.commit: false, group.id: billing}
    assign: [orders/1, orders/3]
faults:
  - {when: {message.sent: {}}, do: {scale: {client: billing, instances: 2}}}
  - {at: 7.361s, do: {power-loss: {node: "follower(orders/2, 2)"}}, for: 9.144s}
  - {at: 5.556s, do: {crash: broker-1}}
expect: {guarantee: none}
