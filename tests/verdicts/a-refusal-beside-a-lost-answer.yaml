scenario: a-refusal-beside-a-lost-answer
title: One batch is refused, another written twice because its answer is lost
cluster: {brokers: 1, config: {log.segment.bytes: 1KiB}, network: {latency: 20ms}, topics: {mails: {}}}
clients:
  shop:
    producer: {linger.ms: 0}
    send:
      - {topic: mails, count: 1, start: 1s, size: 2KiB}
      - {topic: mails, count: 1, start: 1075ms}
faults:
  - {when: {message.sent: {api: Produce, kind: response}, nth: 2}, do: {lose: {}}}
expect: {guarantee: none}
