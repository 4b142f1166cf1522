scenario: batches
title: What a batch is worth
cluster:
  brokers: 3
  topics: {orders: {partitions: 6, replication.factor: 3}}
clients:
  shop:
    producer: {linger.ms: 10}
    send: {topic: orders, count: 5000, rate: 5000/s, size: 200B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
expect:
  compare: [{metric: requests.produce, variant: no-linger, at.most: 0.5x}]
variants:
  - {name: no-linger, set: {'clients.shop.producer."linger.ms"': 0}}
