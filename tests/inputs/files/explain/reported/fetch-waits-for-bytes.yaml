scenario: fetch-waits-for-bytes
title: A small record takes seconds to arrive
source: "Jroland/kafka-net #44"
cluster: {brokers: 1, topics: {messages: {}}}
clients:
  app: {send: {topic: messages, count: 10, every: 3s, start: 1s}}
  reader:
    consumer: {auto.offset.reset: earliest, fetch.min.bytes: 4096, fetch.max.wait.ms: 5s}
    assign: [messages/0]
expect: {metrics: {consume.latency.p50: "<= 100ms"}}
