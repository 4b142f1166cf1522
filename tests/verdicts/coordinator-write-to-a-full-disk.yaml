scenario: coordinator-write-to-a-full-disk
title: Only the group coordinator writes to a log directory while it is full
cluster:
  brokers: 1
  config: {log.dirs: "/data/1,/data/2", offsets.topic.num.partitions: 1}
  topics: {orders: {}}
clients:
  billing:
    consumer: {group.id: billing}
    subscribe: orders
faults:
  - {at: 1.755s, do: {disk.full: {node: broker-1}}, for: 1.73s}
expect: {}
