scenario: shop
title: A healthy shop, with one thing wrong in each variant
cluster:
  config: {offsets.topic.num.partitions: 1}
  topics: {orders: {replicas: [[1, 2, 3]]}}
clients:
  shop:
    producer: {}
    send: {topic: orders, count: 30, every: 500ms, key: customer}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process: {takes: 10ms, effect: charge, commit: after}
expect: {}
variants:
  - name: group-full
    set:
      cluster.config."group.max.size": 1
      clients.billing.instances: 2
    expect: {}
  - name: two-consumers
    set:
      clients.billing.instances: 2
      clients.billing.process.commit: before
      faults: [{when: {record.taken: {}, nth: 12}, do: {pause: "owner(orders/0, billing)"}, for: 60s}]
    expect: {}
  - name: invalid-timestamp
    set:
      faults: [{at: 5s, do: {clock.skew: {node: shop, by: 2h}}, for: 5s}]
    expect: {}
  - name: broker-side-session
    set:
      clients.billing.instances: 2
      clients.billing.consumer."group.protocol": consumer
      faults: [{at: 8250ms, do: {crash: "owner(orders/0, billing)"}, for: 80s}]
    expect: {}
  - name: throttled
    set:
      clients.shop.quota: {producer.byte.rate: 1KB/s}
      clients.shop.send: {topic: orders, count: 3, every: 1s, size: 30KB}
    expect: {}
  - name: no-reset
    set:
      clients.billing.consumer."auto.offset.reset": none
    expect: {}
  - name: rejoined-late
    set:
      clients.billing.instances: 2
      clients.billing.consumer."max.poll.interval.ms": 15s
      faults: [{at: 6250ms, do: {pause: billing-1}, for: 60s}, {at: 7s, do: {scale: {client: billing, instances: 3}}}]
    expect: {}
  - name: instance-fenced
    set:
      clients.billing.consumer."group.instance.id": one
      clients.twin: {start: 8250ms, consumer: {group.id: billing, group.instance.id: one}, subscribe: [orders], process: {effect: charge, commit: after}}
    expect: {}
  - name: no-group
    set:
      clients.billing: {consumer: {auto.offset.reset: earliest}, assign: [orders/0], process: {effect: charge}}
      faults: [{at: 8250ms, do: {shutdown: billing}, for: 1s}]
    expect: {}
  - name: session-out-of-range
    set:
      clients.billing.consumer."session.timeout.ms": 4s
    expect: {}
  - name: commit-lost
    set:
      cluster.topics.orders.config: {flush.messages: 1}
      faults: [{at: 6s, do: {disk.flush: brokers}}, {at: 9s, do: {shutdown: billing}, for: 30s}, {at: 10s, do: {power-loss: {node: brokers, keep: none}}, for: 1s}]
      clients.shop.send.every: 1200ms
    expect: {}
  - name: records-deleted
    set:
      clients.billing.start: 5s
      faults: [{at: 4s, do: {delete-records: {partition: orders/0, before: 5}}}]
    expect: {}
  - name: new-epoch
    set:
      faults: [{when: {message.sent: {api: Produce, kind: response}, nth: 3}, do: {answer: {error: OUT_OF_ORDER_SEQUENCE_NUMBER}}}]
    expect: {}
  - name: slow-followers
    set:
      clients.shop.producer.acks: 1
      cluster.network: {latency: 5ms}
      cluster.config."min.insync.replicas": 2
      clients.shop.send.count: 100
      faults: [{at: 40s, do: {cut: [broker-1, [broker-2, broker-3]]}, for: 5s}, {at: 41250ms, do: {crash: broker-1}, for: 20s}]
    expect: {}
  - name: busy-member
    set:
      cluster.topics.orders: {partitions: 2}
      clients.shop.send: [{topic: orders, partition: 0, start: 8s}, {topic: orders, partition: 1, count: 30, every: 1s}]
      clients.billing.process.takes: 100s
      clients.second: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
      faults: [{at: 12500ms, do: {shutdown: second}, for: 1s}]
    expect: {}
