scenario: parked-behind-a-slow-link
title: Parked behind a slow link
seed: 33037782
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
    payments: {partitions: 4, replication.factor: 2, replicas: [[2, 3], [3, 1], [1, 2], [2, 3]]}
    mails: {replication.factor: 3, replicas: [[3, 1, 2]], config: {segment.bytes: 1KiB}}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: mails, count: 51, every: 100ms, key: "{n}", value: "order {n}"}
  billing:
    profile: librdkafka-2.0
    assign: [mails/0]
    process: {takes: 5ms, sink: {sqlite: payments, inbox: check-first}, fails: [{record: shop/9, until: 17s}], on.error: park-key}
faults:
  - {at: 2500ms, do: {slow: {between: [billing, brokers], bandwidth: 50KB/s}}, until: {leader.elected: {}}}
expect: {}
