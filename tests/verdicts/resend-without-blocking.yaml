scenario: resend-without-blocking
title: With max.block.ms=0, send() fails until the producer has metadata
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  web:
    producer: {max.block.ms: 0}
    send: {topic: orders, count: 3}
    on.failure: resend
expect: {acked: 3}
