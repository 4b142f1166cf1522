scenario: elr-cleared-before-a-wipe
title: Setting min.insync.replicas clears the ELR, and the last leader is wiped
cluster:
  brokers: 2
  config: {min.insync.replicas: 2}
  topics:
    orders:
      replicas: [[2, 1]]
clients:
  shop:
    send: {topic: orders}
faults:
  - {at: 3.328s, do: {set-config: {topic: orders, config: {min.insync.replicas: 2}}}}
  - {at: 4.572s, do: {crash: broker-1}}
  - {at: 4.622s, do: {wipe: broker-1}}
  - {when: {producer.identified: {}}, do: {isolate: controller-1}, for: 15.227s}
expect: {guarantee: none}
