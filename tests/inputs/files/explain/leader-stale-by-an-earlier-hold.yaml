scenario: leader-stale-by-an-earlier-hold
title: Leader stale by an earlier hold
seed: 23305680
cluster:
  brokers: 3
  version: "4.2"
  controllers: 5
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, transaction.state.log.segment.bytes: 2KiB}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
    payments: {config: {unclean.leader.election.enable: true}}
    mails: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {acks: 1, retries: 0}
    send: {topic: mails, count: 160, every: 50ms, start: 200ms, key: "{n}", size: 100B}
  billing:
    assign: [mails/0, mails/1, mails/2]
    process: {takes: 500ms, sink: {sqlite: payments}}
  mailer:
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: mails
    process: {takes: 20ms, effect: charge, commit: {when: after, async: true}}
  stats:
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, auto.commit.interval.ms: 1000}
    subscribe: mails
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
faults:
  - {at: 1972ms, do: {cut: [broker-3, broker-1]}, for: 749ms}
  - {at: 2272ms, do: {delay: {api: Fetch, kind: response, from: controller(), to: broker-2, by: 1875ms}}, for: 1975ms}
  - {at: 2272ms, do: {elect: {partition: mails/0, leader: broker-1}}}
  - {at: 2671ms, do: {hold: {api: Fetch, kind: response, from: controller(), to: broker-1}}, for: 4043ms}
  - {at: 2671ms, do: {elect: {partition: mails/0}}}
  - {at: 1106ms, do: {cut: [broker-3, broker-1]}, for: 428ms}
  - {at: 1406ms, do: {delay: {api: Fetch, kind: response, from: controller(), to: broker-2, by: 1708ms}}, for: 1808ms}
  - {at: 1406ms, do: {elect: {partition: mails/0, leader: broker-1}}}
  - {at: 1484ms, do: {hold: {api: Fetch, kind: response, from: controller(), to: broker-1}}, for: 2908ms}
  - {at: 1484ms, do: {elect: {partition: mails/0}}}
  - {when: {message.sent: {api: Produce, kind: request, from: shop}, nth: 9}, do: lose}
  - {at: 4744ms, do: {shutdown: controller()}, for: 8993ms}
expect: {}
