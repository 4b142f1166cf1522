scenario: another-stall-without-faults
title: Another stall without faults
seed: 37021584
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 4, replicas: [[1], [1], [1], [1]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 48, every: 100ms, start: 5000ms, key: "{n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk}
    subscribe: orders
    process: {fails: [{record: shop/7, until: 18s}], on.error: park-key, commit: after}
faults:
  - {when: {message.delivered: {api: JoinGroup, kind: request, from: billing}}, do: {delay: 7305ms}}
  - {when: {message.delivered: {api: Fetch, kind: response}}, do: {isolate: controller-1}, for: 4133ms}
  - {at: 10458ms, do: {isolate: "coordinator(group billing)"}, for: 1563ms}
expect: {}
