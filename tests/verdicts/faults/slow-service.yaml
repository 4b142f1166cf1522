scenario: slow-service
title: One call that takes a second
cluster: {brokers: 1}
services: {stock: {takes: 1s}}
clients:
  shop:
    send: {calls: stock, count: 1, start: 1s}
expect: {}
