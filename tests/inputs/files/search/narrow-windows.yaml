scenario: narrow-windows
title: Each variant is unsafe only during a short window
fault.models: [clients]
cluster:
  config: {min.insync.replicas: 2, default.replication.factor: 3, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1}
  topics: {orders: {partitions: 2}, invoices: {}}
clients:
  shop: {send: {topic: orders, count: 40, every: 200ms, key: "k{n}"}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: [orders]
    process: {takes: 1ms, effect: charge}
expect: {lost-effect: 0}
variants:
  - name: fast-librdkafka
    title: Rare records, and work that is shorter than a commit
    set: {clients.billing.profile: librdkafka-2.0, clients.shop.send.every: 7100ms, clients.shop.send.count: 5}
    expect: {lost-unheard: ">= 0"}
  - name: one-of-two-groups
    title: Only the second group stores offsets early
    set:
      clients.mail: {profile: librdkafka-2.0, consumer: {group.id: mail, auto.offset.reset: earliest}, subscribe: [orders], process: {takes: 3ms, effect: mail}}
    expect: {lost-unheard: ">= 0"}
  - name: queue-first
    title: The record first, then the row
    set: {clients.shop.database: {orders: {write: queue-first}}}
    expect: {ghost-effect: 0}
  - name: check-first
    title: An inbox that is checked before the work, which a second instance can race
    set: {clients.billing.process.sink: {sqlite: charges, inbox: check-first}, clients.billing.process.commit: after}
    expect: {dup-effect: 0}
  - name: late-commit
    title: An OffsetCommit arrives after a later one
    set: {'"fault.models"': [network], clients.billing.process.commit: after}
    expect: {commit-regress: 0}
  - name: late-marker
    title: A marker arrives during the next transaction
    set:
      '"fault.models"': [network]
      clients.shop.producer: {transactional.id: shop}
      clients.shop.send.transaction: {records: 4, abort: [2, 4, 6, 8]}
    expect: {torn-txn: 0, aborted-read: 0, txn-lost: 0}
  - name: old-processor
    title: A processor with the old transaction protocol, which never aborts on purpose
    set:
      '"fault.models"': [network]
      cluster.features: {transaction.version: 1}
      clients.billing.producer: {transactional.id: billing}
      clients.billing.process: {takes: 5ms, emit: invoices, commit: in-transaction}
    expect: {eos-loop: 0, torn-txn: 0}
