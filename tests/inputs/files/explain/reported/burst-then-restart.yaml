scenario: burst-then-restart
title: After a burst the lag does not fall, and a restart makes it vanish
source: "spring-projects/spring-kafka #497"
cluster: {topics: {jobs: {}}}
clients:
  app: {send: {topic: jobs, count: 1000, start: 10s}}
  listener:
    consumer: {group.id: listeners, max.poll.interval.ms: 30s, enable.auto.commit: false}
    subscribe: [jobs]
    process: {takes: 100ms, effect: apply, commit: after}
faults:
  - {at: 90s, do: {shutdown: listener}, for: 5s}
expect: {guarantee: at-least-once}
