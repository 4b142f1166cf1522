scenario: repl-hw-before-truncate
title:
  en: "A follower serves records that it is about to truncate"
  zh: Follower 把即将截断的消息交给了消费者
summary:
  en: >-
    Billing reads from a follower that has three uncommitted records from the old leader. Before KAFKA-14704, the
    follower took the new leader's high watermark first and truncated afterward. In between, billing read those three
    records. Its client predates KIP-320, so it does not notice the leader change.
  zh: billing 从一个 Follower 读取，这个 Follower 存着旧 Leader 的三条未提交消息。KAFKA-14704 之前，Follower 先采用新 Leader 的高水位，然后才截断，billing 就在这个间隙读到了那三条消息。它的客户端早于 KIP-320，察觉不到 Leader 已更换。
group: durability
teaches: [high-watermark, truncation, rack]
source: [KAFKA-14704, KIP-392]
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {replica.lag.time.max.ms: 2s, replica.selector.class: RackAwareReplicaSelector}
  without: [KAFKA-14704, KIP-320]
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send:
      - {topic: orders, count: 1, value: "order"}
      - {topic: orders, count: 3, every: 1ms, start: 6s, value: "next order {n}"}
  kiosk:
    producer: {acks: all, enable.idempotence: false, retries: 0}
    send: {topic: orders, count: 3, every: 1ms, start: 2s, value: "never acknowledged"}
  billing:
    consumer: {auto.offset.reset: earliest, client.rack: c}
    assign: [orders/0]
faults:
  - {at: 1900ms, do: {hold: {api: Fetch, kind: response, from: broker-1, to: broker-2}}, for: 1s}
  - {at: 2100ms, do: {hold: {api: Fetch, kind: request, from: broker-3, to: broker-2}}, for: 6s}
  - {at: 2100ms, do: {elect: {partition: orders/0, leader: broker-2}}}
expect: {acked: 4, lost-acked: 0, inconsistent-offset: 3, lost-delivery: 3, broken: [I-match]}
variants:
  - name: today
    title: {en: Since KAFKA-14704, zh: KAFKA-14704 之后}
    set: {cluster.without: [KIP-320]}
    expect: {acked: 4, lost-acked: 0, inconsistent-offset: 0, polled: 4, failed: 3}
