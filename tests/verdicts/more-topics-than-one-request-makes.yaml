scenario: more-topics-than-one-request-makes
title: The controller refuses so many partitions at once, and all topics are made
cluster:
  brokers: 1
  topics:
    other-1: {partitions: 1000}
    other-2: {partitions: 1000}
    other-3: {partitions: 1000}
    other-4: {partitions: 1000}
    other-5: {partitions: 1000}
    other-6: {partitions: 1000}
    other-7: {partitions: 1000}
    other-8: {partitions: 1000}
    other-9: {partitions: 1000}
    other-10: {partitions: 1000}
    orders: {partitions: 1}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 5}
expect: {acked: 5}
