scenario: restarts-on-bad-records
title: A record that cannot be parsed restarts the consumer again and again
source: "open-telemetry/opentelemetry-collector-contrib #39909"
duration: 2min
cluster: {topics: {spans: {}}}
clients:
  app: {send: {topic: spans, count: 50, every: 100ms}}
  collector:
    consumer: {group.id: collector, auto.offset.reset: earliest}
    subscribe: [spans]
    restart.after: 1s
    process: {effect: store, commit: {when: after, every: record}, fails: [{record: app/10}], on.error: stop}
expect: {guarantee: at-least-once}
