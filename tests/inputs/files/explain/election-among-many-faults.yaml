scenario: election-among-many-faults
title: Election among many faults
seed: 34638533
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, replica.selector.class: RackAwareReplicaSelector}
  network: {latency: "2ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    instances: 3
    producer: {acks: 0, max.block.ms: 2000}
    send: {topic: orders, count: 123, every: 100ms, start: 5000ms, key: "customer-{n % 12}", size: 2KiB}
    on.failure: stop
  billing:
    profile: java-3.0
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer, client.rack: b}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
  mailer:
    consumer: {group.id: mailer, max.poll.interval.ms: 5000, client.rack: c}
    subscribe: orders
    process: {takes: 100ms, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {at: 9781ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 1231ms}}, for: 1331ms}
  - {at: 9781ms, do: {elect: {partition: orders/0, leader: broker-1}}}
  - {at: 9983ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 2979ms}
  - {at: 9983ms, do: {elect: {partition: orders/0}}}
  - {when: {record.processed: {}, nth: 9}, do: {pause: "owner(orders/0, mailer)"}, for: 48093ms}
  - {at: 11323ms, do: {cut: [broker-3, broker-1]}, for: 4309ms}
  - {at: 11323ms, do: {cut: [broker-3, broker-2]}, for: 3284ms}
  - {at: 11479ms, do: {shutdown: broker-3}, for: 561ms}
expect: {}
