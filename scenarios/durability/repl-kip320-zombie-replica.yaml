scenario: repl-kip320-zombie-replica
title:
  en: "A replica with stale metadata rejoins the ISR"
  zh: 元数据过期的副本重新加入 ISR
summary:
  en: >-
    broker-3 gets no metadata while leadership moves away from broker-1 and back. It keeps a record that the others
    have truncated. Before KAFKA-7395, a Fetch had no leader epoch, so broker-3 looked in sync. When it becomes the
    leader, its stale record replaces an acknowledged one.
  zh: Leader 从 broker-1 换走又换回，其间 broker-3 收不到元数据，留着一条别的副本已截掉的消息。KAFKA-7395 之前，Fetch 不带 Leader epoch，broker-3 看起来是同步的。它当上 Leader 后，这条过期消息顶替了一条已确认的消息。
group: durability
teaches: [leader-epoch, isr, fencing]
source: [KIP-320, KAFKA-6880, KAFKA-7395]
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 2s}
  without: [KAFKA-7395]
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0}
    send: {topic: orders, count: 2, every: 4s, value: "order {n}"}
  kiosk:
    producer: {acks: all, enable.idempotence: false, retries: 0, linger.ms: 0}
    send: {topic: orders, count: 1, start: 2s, value: "never acknowledged"}
faults:
  - {at: 1s, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 15s}
  - {at: 1900ms, do: {hold: {api: Fetch, kind: response, from: broker-1, to: broker-2}}, for: 1s}
  - {at: 2100ms, do: {elect: {partition: orders/0, leader: broker-2}}}
  - {at: 10s, do: {elect: {partition: orders/0, leader: broker-1}}}
  - {at: 15s, do: {crash: [broker-1, broker-2]}, for: 20s}
expect: {acked: 2, lost-acked: 1, broken: [I-truehw, I-match, I-leader, I-strong]}
variants:
  - name: today
    title: {en: Since KAFKA-7395, zh: KAFKA-7395 之后}
    set: {cluster.without: []}
    expect: {acked: 2, lost-acked: 0, failed: 1}
