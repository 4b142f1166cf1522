scenario: crash-while-connecting
title: A cut that blocks a connection has an effect, even if the client crashes first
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
  - {at: 0s, do: {isolate: [shop, web]}, for: 3s}
  - {at: 2s, do: {crash: [shop, web]}, for: 2s}
expect: {acked: 40, lost-unheard: 0, dup-log: 0}
