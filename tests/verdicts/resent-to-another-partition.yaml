scenario: resent-to-another-partition
title: A wiped record that is sent again to another partition was lost where it was acknowledged
cluster:
  brokers: 1
  topics:
    orders:
      replicas: [[1], [1], [1]]
clients:
  shop:
    send: {topic: orders}
    on.restart: again
faults:
  - {at: 5.883s, do: {crash: broker-1}, for: 9.509s}
  - {at: 5.933s, do: {wipe: broker-1}}
  - {at: 2.641s, do: {crash: shop}}
expect: {guarantee: none}
