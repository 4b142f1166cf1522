scenario: a-refusal-beside-a-retry
title: One batch is refused while another, which is written, waits for its next try
cluster: {brokers: 1, config: {log.segment.bytes: 1KiB}, network: {latency: 20ms}, topics: {mails: {}}}
clients:
  shop:
    producer: {linger.ms: 0}
    send:
      - {topic: mails, count: 1, start: 1s}
      - {topic: mails, count: 1, start: 1050ms, size: 2KiB}
faults:
  - {when: {batch.appended: {}}, do: {answer: {error: NOT_ENOUGH_REPLICAS_AFTER_APPEND, api: Produce}}, for: 1ms}
expect: {guarantee: none}
