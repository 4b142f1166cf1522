scenario: streams-killed-writes-twice
title: A stream processor is killed between two commits and writes its results again
source: "kafka-streams-examples #21"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    input: {partitions: 1, replication.factor: 3}
    output: {partitions: 1, replication.factor: 3}
clients:
  source:
    producer: {}
    send: {topic: input, count: 50, every: 200ms, value: "event {n}"}
  stream:
    consumer: {group.id: stream, auto.offset.reset: earliest, auto.commit.interval.ms: 30000}
    producer: {acks: all}
    subscribe: [input]
    process: {takes: 1ms, emit: output}
  downstream:
    consumer: {group.id: downstream, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: [output]
    process: {effect: apply, commit: after}
faults:
  - {at: 8s, do: {crash: stream}, for: 2s}
expect: {dup-effect: ">= 1"}
