scenario: unclean-winner-never-leads
title: Unclean winner never leads
seed: 34488933
cluster:
  brokers: 2
  config: {unclean.leader.election.enable: true, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  topics:
    orders: {replicas: [[2]]}
clients:
  shop:
    producer: {acks: 1, retries: 0}
    send: {topic: orders, count: 160, every: 20ms, key: "{n}", size: 100B}
    on.failure: resend
faults:
  - {at: 887ms, do: {disk.full: {node: broker-1, log.dir: /data/1}}, until: {broker.fenced: {}}}
  - {at: 3232ms, do: {disk.corrupt: {node: broker-2, partition: orders/0, offset: 16}}}
  - {at: 1963ms, do: {reassign: {partition: orders/0, replicas: [1], throttle: 1MB/s}}}
  - {at: 4206ms, do: {shutdown: "leader(orders/0)"}, for: 9550ms}
expect: {}
