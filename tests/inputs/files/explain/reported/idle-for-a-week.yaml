scenario: idle-for-a-week
title: A transactional producer fails after a week without records
source: "micronaut-projects/micronaut-kafka #542"
cluster:
  config:
    transaction.remove.expired.transaction.cleanup.interval.ms: 10s
    offsets.retention.check.interval.ms: 10s
    log.retention.check.interval.ms: 10s
    producer.id.expiration.check.interval.ms: 10s
    log.retention.ms: -1
  topics: {holdings: {}}
clients:
  sender:
    producer: {transactional.id: holdings}
    send: {topic: holdings, count: 3, every: 2min, transaction: {records: 1}}
faults:
  - {at: 10s, do: {clock.forward: {by: 8d, over: 1min}}}
expect: {acked: 3}
