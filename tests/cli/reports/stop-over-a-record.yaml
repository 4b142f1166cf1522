# Public source: BEagle1984/silverback issue #253 (a record fails, the consumer stops, after the rebalance the group resumes behind the failing record)
scenario: stop-over-a-record
title: The consumer stops over a record, the group goes on behind it
source: "BEagle1984/silverback #253"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    invoices: {partitions: 1, replication.factor: 3}
clients:
  sales:
    producer: {acks: all}
    send: {topic: invoices, count: 6, every: 200ms, start: 5s, key: "c-{n}", value: "invoice {n}"}
  accounts:
    profile: librdkafka-2.0
    instances: 2
    consumer: {group.id: accounts, auto.offset.reset: earliest, max.poll.records: 1}
    subscribe: invoices
    process: {takes: 50ms, effect: book, fails: [{record: sales/3, until: 20s}], on.error: stop}
expect: {guarantee: none, acked: 6, lost-effect: {book: 1}, lost-silent: 1, lost-acked: 0}
variants:
  - name: commit-when-done
    title: Offsets are stored by hand after the work (enable.auto.offset.store=false)
    set: {clients.accounts.process.commit: after}
    expect: {guarantee: none, acked: 6, lost-effect: 0, lost-silent: 0}
