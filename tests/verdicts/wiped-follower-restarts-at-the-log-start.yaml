scenario: wiped-follower-restarts-at-the-log-start
title: A wiped follower that is still in the ISR restarts its empty log at the leader's start offset
# It had no records, so the truncation removes none.
seed: 3716486
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, replica.fetch.max.bytes: 200, replica.lag.time.max.ms: 5000}
  topics:
    orders: {replication.factor: 2, replicas: [[2, 1]]}
clients:
  shop:
    send: {topic: orders, count: 72, every: 200ms, start: 200ms, size: 100B}
faults:
  - {at: 7140ms, do: {crash: broker-1}, for: 1961ms}
  - {at: 7190ms, do: {wipe: broker-1}}
  - {at: 8688ms, do: {delete-records: {partition: orders/0, before: 2}}}
  - {at: 10642ms, do: {pause: shop}, for: 10ms}
expect: {}
