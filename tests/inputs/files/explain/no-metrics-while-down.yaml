scenario: no-metrics-while-down
title: A crashed leader reports no under-replicated partitions
seed: 23524524
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {log.flush.scheduler.interval.ms: 500, log.initial.task.delay.ms: 0, offsets.topic.num.partitions: 3, replica.selector.class: RackAwareReplicaSelector}
  disk: hdd
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    producer: {retries: 0}
    send: {topic: orders, count: 11, every: 500ms, key: "customer-{n % 12}", partition: 0}
    on.failure: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky, client.rack: a}
    assign: [orders/0]
    process: {takes: 100ms, effect: charge, commit: {when: after, upto: highest}}
faults:
  - {at: 2983ms, do: {crash: broker-1}, for: 47381ms}
  - {at: 3033ms, do: {wipe: broker-1}}
  - {when: {batch.acknowledged: {}}, do: {crash: "leader(orders/0)"}, until: {broker.fenced: {}}}
expect: {}
