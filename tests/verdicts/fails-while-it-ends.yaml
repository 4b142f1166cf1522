scenario: fails-while-it-ends
title: An application is shut down, and hears only then that its records cannot be written
cluster: {brokers: 1, topics: {orders: {config: {max.message.bytes: 100B}}}}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, linger.ms: 500}
    send: {topic: orders, count: 10, size: 200B}
    on.failure: stop
faults:
  - {at: 100ms, do: {shutdown: shop}, for: 10s}
expect: {guarantee: none}
