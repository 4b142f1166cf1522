scenario: epoch-bump-after-delivery-timeout
title: A retry fails after delivery.timeout.ms, so the producer renumbers batches that are already written
cluster: {brokers: 3, topics: {payments: {replicas: [[2, 3]]}}}
clients:
  shop:
    producer: {delivery.timeout.ms: 2s, request.timeout.ms: 1s}
    send: {topic: payments, count: 37, every: 200ms}
faults:
  - {at: 6.636s, do: {crash: broker-3}}
expect: {dup-log: ">= 1"}
