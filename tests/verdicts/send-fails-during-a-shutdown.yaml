scenario: send-fails-during-a-shutdown
title: An application that resends learns of a failure while it shuts down
cluster:
  brokers: 1
  topics: {orders: {}}
clients:
  shop:
    producer: {delivery.timeout.ms: 40s}
    send: {topic: orders, count: 8, size: 2KiB}
    on.failure: resend
faults:
  - {at: 8ms, do: {shutdown: shop}}
  - {when: {message.delivered: {api: Produce}}, do: {answer: {error: NOT_ENOUGH_REPLICAS}}}
expect: {guarantee: none}
