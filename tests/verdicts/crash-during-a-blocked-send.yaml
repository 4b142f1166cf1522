scenario: crash-during-a-blocked-send
title: Records that send() had not accepted are sent after the restart
cluster:
  topics: {orders: {}}
clients:
  shop:
    send: {topic: orders, count: 20, start: 1s}
  web:
    producer: {transactional.id: web-tx}
    send: {topic: orders, count: 20, start: 1s, transaction: {records: 5}}
    on.restart: resend
faults:
  - {at: 0s, do: {pause: [broker-1, broker-2, broker-3]}, for: 3s}
  - {at: 2s, do: {crash: [shop, web]}, for: 2s}
expect: {acked: 40, lost-unheard: 0, dup-log: 0}
