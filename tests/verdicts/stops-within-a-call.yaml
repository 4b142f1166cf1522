scenario: stops-within-a-call
title: A program that stood still is to send all that is due at once, hears of a time-out meanwhile, and ends
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 157, rate: 500/s, size: 2KiB}
    on.failure: stop
faults:
  - {at: 100ms, do: {pause: shop}, for: 300s}
expect: {guarantee: none}
