scenario: queue
title: Ways to lose or repeat a record in a share group
cluster:
  version: "4.2"
  topics: {jobs: {}}
  groups: {g: {share.auto.offset.reset: earliest}}
clients:
  shop: {send: {topic: jobs, count: 10}}
  worker:
    share-consumer: {group.id: g}
    subscribe: jobs
    process: {effect: charge, takes: 1s}
faults:
  - {at: 8s, do: {crash: worker}, for: 1s}
expect: {}
variants:
  - name: hands-over
    set: {'clients.worker.process."hands.over"': true}
  - name: latest
    set: {cluster.groups: {}, faults: []}
  - name: reset
    set:
      faults:
        - {at: 8s, do: {crash: worker}, for: 60s}
        - {at: 60s, do: {reset-offsets: {group: g, topic: jobs, to: latest}}}
