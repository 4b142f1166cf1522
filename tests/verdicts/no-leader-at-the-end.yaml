scenario: no-leader-at-the-end
title: A coordinator answers, and then its log has no leader
seed: 700435
cluster:
  brokers: 1
  topics:
    orders: {partitions: 3}
clients:
  shop:
    send: {topic: orders, count: 47, every: 100ms, key: "customer-{n % 5}", size: 100B}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {sink: {sqlite: payments, inbox: check-first}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, group.instance.id: desk}
    subscribe: orders
    process: {effect: charge, sink: {sqlite: payments-2, inbox: insert-first}}
faults:
  - {when: {message.sent: {api: BrokerHeartbeat, kind: response}, nth: 7}, do: {partition: [[broker-1], [controller-1]]}}
  - {after: {record.appended: {}, by: 20s}, do: {pause: "leader(orders/1)"}, for: 20s}
expect: {}
