scenario: pipeline-under-faults
title: Two processors and a consumer with an inbox, under random faults
duration: 70s
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 2}
  topics:
    input: {partitions: 2, replication.factor: 3}
    output: {partitions: 3, replication.factor: 3}
    final: {partitions: 1, replication.factor: 3}
    dlq: {partitions: 1, replication.factor: 3}
clients:
  source:
    send: {topic: input, count: 400, every: 100ms, key: "k{n % 7}", value: '{"id": {n}}'}
  stream:
    instances: 2
    consumer: {group.id: stream, auto.offset.reset: earliest, session.timeout.ms: 7000}
    producer: {acks: all, linger.ms: 30}
    subscribe: [input]
    process: {takes: 30ms, emit: output}
  second:
    consumer: {group.id: second, auto.offset.reset: earliest, session.timeout.ms: 7000}
    subscribe: [output]
    process: {effect: apply, commit: after, emit: final}
  last:
    consumer: {group.id: last, auto.offset.reset: earliest, session.timeout.ms: 7000}
    subscribe: [final]
    process: {effect: store, commit: after, sink: {sqlite: t, inbox: insert-first}}
faults:
  - every: "uniform(3s, 9s)"
    to: 40s
    do: {one.of: [{crash: any(client)}, {crash: stream-1}, {shutdown: any(client)}, {pause: any(client)}, {isolate: any(client)}, {crash: any(broker)}, {isolate: any(broker)}]}
    for: 8s
expect: {guarantee: at-least-once, dup-effect: {store: 0}}
variants:
  - {name: each-record, set: {clients.stream.process.commit: {every: record, on.refusal: retry}, clients.second.process.commit: {every: 3, async: true, on.refusal: retry}}}
  - {name: stop, set: {clients.stream.process.commit: {on.refusal: stop}, clients.last.process.commit: {async: true, on.refusal: stop}}, expect: {guarantee: none}}
  - {name: before, set: {clients.stream.process.commit: {when: before, on.refusal: stop}, clients.second.process.commit: {when: before, on.refusal: retry}}, expect: {guarantee: none}}
  - {name: pool, set: {clients.stream.process: {emit: output, takes: 50ms, threads: 3, hands.over: true, commit: after, fails: [{record: source/50}], on.error: {dead-letter: dlq}}}, expect: {guarantee: none}}
  - {name: librdkafka, set: {clients.stream.profile: librdkafka-2.0, 'clients.stream.consumer."enable.auto.offset.store"': false,  'clients.stream.consumer."auto.commit.interval.ms"': 100}}
  - {name: weak-acks, set: {clients.stream.producer: {acks: 0}, clients.second.producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 3000}}, expect: {guarantee: none}}
  - {name: no-group, set: {clients.second: {assign: [output/0], consumer: {auto.offset.reset: earliest}, process: {takes: 20ms, emit: final}}}, expect: {guarantee: none}}
  - {name: small-disks, set: {cluster.disk: {size: 150KiB}}, expect: {guarantee: none}}
