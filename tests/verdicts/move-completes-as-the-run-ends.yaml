scenario: move-completes-as-the-run-ends
title: The run waits for the leader that a reassignment has elected
cluster:
  brokers: 2
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics: {orders: {}}
clients: {}
faults:
  - {at: 4.678s, do: {crash: broker-2}}
  - {at: 5.633s, do: {reassign: {partition: orders/0, replicas: [2]}}}
expect: {}
