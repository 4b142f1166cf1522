scenario: abort-waits-for-a-wiped-partition
title: A transaction cannot be aborted while a wiped partition has no leader
seed: 9328793
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, auto.leader.rebalance.enable: false, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  topics:
    orders: {replicas: [[2]]}
clients:
  shop:
    producer: {acks: all, transactional.id: shop-tx}
    send: {topic: orders, count: 11, every: 500ms, key: "customer-{n % 12}", transaction: {records: 3}}
    on.restart: again
faults:
  - {at: 1573ms, do: {crash: broker-2}}
  - {at: 6199ms, do: {wipe: broker-2}}
  - {at: 6209ms, do: {start: broker-2}}
  - {when: {txn.changed: {state: Ongoing}}, do: {pause: shop}, for: 1650ms}
expect: {guarantee: none}
