scenario: send-blocks-during-a-registration
title: Send blocks during a registration
seed: 27283442
cluster:
  brokers: 1
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4}
clients:
  shop:
    producer: {max.block.ms: 2000}
    send:
      - {topic: orders, count: 160, every: 50ms, partition: 2, size: 2KiB}
      - {topic: orders, count: 47, every: 1000ms, value: "order {n}"}
faults:
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 4}, do: {crash: any(broker)}, for: 1429ms}
  - {every: "exponential(2s)", to: 10749ms, do: {send: {client: shop, topic: orders, count: 12}}}
  - {when: {message.sent: {api: InitProducerId, kind: response, to: shop}}, do: {delay: 9571ms}}
expect: {}
