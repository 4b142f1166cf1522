scenario: kraft-controller-failover
title:
  en: "The active controller fails"
  zh: 当前控制器宕机
summary:
  en: >-
    The active controller and a partition's leader crash at the same moment. The other two controllers elect a new
    active controller, which fences the broker and elects a new leader for the partition. No record is lost.
  zh: 当前控制器和分区的 Leader 同时宕机。另外两个控制器选出新的当前控制器，由它为分区选出新 Leader。没有消息丢失。
group: durability
teaches: [controller, leader]
source: [KIP-595, KIP-996, KAFKA-15489]
cluster:
  brokers: 3
  controllers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 20, every: 500ms, key: customer-1, value: "order {n}"}
faults:
  - {at: 3s, do: {crash: ["controller()", broker-1]}, for: 20s}
expect:
  acked: 20
  lost-acked: 0
  elections: 1
  reaches: [vote.cast, quorum.elected, controller.activated, broker.fenced]
variants:
  - name: isolated
    title: {en: "The active controller is isolated and resigns", zh: 当前控制器被网络隔离，随后辞职}
    faults:
      - {at: 3s, do: {isolate: "controller()"}, for: 20s}
    expect: {acked: 20, lost-acked: 0, elections: 0, reaches: [quorum.elected, log.truncated]}
  - name: snapshot
    title: {en: "A controller with a new disk fetches a snapshot", zh: 换了磁盘的控制器拉取快照}
    set: {'cluster.config."metadata.log.max.record.bytes.between.snapshots"': 1KiB}
    faults:
      - {at: 3s, do: {crash: "standby(1)"}, for: 3s}
      - {at: 4s, do: {wipe: "standby(1)"}}
    expect: {acked: 20, lost-acked: 0, elections: 0, reaches: [snapshot.written, snapshot.loaded]}
