scenario: repl-kip279-fast-failover
title:
  en: "Replicas diverge after several unclean elections"
  zh: 连续几次不干净选举后，副本出现分歧
summary:
  en: >-
    Two brokers take turns as the only one running, so each has a leader epoch that the other lacks. Before KIP-279,
    the leader reported only where the follower's last epoch ends, so the follower truncated too little and kept a
    different record. Now the response also names the epoch, and the follower truncates until the logs agree.
  zh: 两个 Broker 轮流单独运行，各自都有对方没有的 Leader epoch。KIP-279 之前，Leader 只返回 Follower 最后一个 epoch 的结束位置，Follower 截得不够，留下一条不同的消息。现在响应还带上 epoch，Follower 会一直截断到两份日志一致。
group: durability
teaches: [leader-epoch, truncation, unclean-election]
source: [KIP-279, KAFKA-6361]
cluster:
  brokers: 2
  config: {unclean.leader.election.enable: true}
  without: [KIP-279]
  topics:
    orders: {partitions: 1, replicas: [[1, 2]]}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false, linger.ms: 0, batch.size: 0}
    send:
      - {topic: orders, count: 1, value: "on both"}
      - {topic: orders, count: 1, start: 15s, value: "on broker-2"}
      - {topic: orders, count: 3, every: 10ms, start: 35s, value: "on broker-1"}
      - {topic: orders, count: 1, start: 55s, value: "on broker-2 again"}
faults:
  - {at: 2s, do: {crash: broker-1}, for: 19s}
  - {at: 20s, do: {crash: broker-2}, for: 21s}
  - {at: 40s, do: {crash: broker-1}, for: 21s}
expect: {acked: 6, lost-acked: 3, divergent: 1, broken: [I-match, I-strong]}
variants:
  - name: today
    title: {en: Since KIP-279, zh: KIP-279 之后}
    set: {cluster.without: []}
    expect: {acked: 6, lost-acked: 3, divergent: 0, reaches: [log.truncated]}
