scenario: kraft-two-sites
title:
  en: "Two sites are not enough"
  zh: 两个机房还不够
summary:
  en: >-
    Each of two sites has two replicas, so either one has all the orders. But one of them must have two of the three
    controllers. When that site fails, the other cannot elect a leader, and the shop's orders fail. One controller on a
    third site keeps the majority, whichever site fails.
  zh: 两个机房各有两个副本，因此任何一个机房都有全部订单。但三个控制器中必有两个在同一个机房。这个机房故障时，另一个机房选不出 Leader，shop 的订单就会失败。把一个控制器放到第三个机房，无论哪个机房故障，都能保住多数。
group: durability
teaches: [controller, quorum]
source: KIP-595
cluster:
  brokers: [{id: 1, rack: east}, {id: 2, rack: east}, {id: 3, rack: west}, {id: 4, rack: west}]
  controllers: [{rack: east}, {rack: east}, {rack: west}]
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3, 4]]}
clients:
  shop:
    rack: west
    producer:
      acks: all
      delivery.timeout.ms: 30s
      request.timeout.ms: 5s
      # While a client connects to a failed broker, it asks no other for the new leader (NetworkClient.leastLoadedNode).
      # With the defaults, that can outlast the delivery timeout, however many sites there are.
      socket.connection.setup.timeout.ms: 1s
      reconnect.backoff.ms: 1s
    send: {topic: orders, count: 8, every: 1s, key: customer-1, value: "order {n}"}
faults:
  - {at: 3500ms, do: {power-loss: rack(east)}, for: 60s}
expect: {acked: 4, lost-acked: 0, alarms: 4, failed: 4}
variants:
  - name: third-site
    title: {en: With a controller on a third site, zh: 在第三个机房放一个控制器}
    set: {cluster.controllers: [{rack: east}, {rack: north}, {rack: west}]}
    expect: {acked: 8, lost-acked: 0, alarms: 0}
