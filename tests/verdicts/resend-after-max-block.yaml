scenario: resend-after-max-block
title: The last send() times out, and the application resends the record
cluster:
  brokers: 1
  topics:
    orders: {partitions: 3}
clients:
  web:
    send: {topic: orders}
    on.failure: resend
faults:
  - {at: 1ms, do: {crash: leader(orders/2)}, for: 70s}
expect: {acked: 1}
