scenario: lab-once-and-in-order
title: &title {en: "Fix it: once and in order", zh: "修好它：不重不乱"}
cluster:
  brokers: 3
  network: {latency: 5ms}
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false, linger.ms: 0, batch.size: 0, retries: 2147483647}
    send: {topic: orders, count: 10, every: 1ms, start: 1s, key: customer-1, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
expect: {acked: 10}
lesson:
  title: *title
  question: {en: "Can a producer retry safely and still be fast?", zh: "生产者能既安全地重试，又保持速度吗？"}
  minutes: 10
  show: {views: [stage]}
  lab:
    vary:
      clients.shop.producer."linger.ms": ["0", "200"]
      clients.shop.producer."max.in.flight.requests.per.connection": ["5", "1"]
      clients.shop.producer."batch.size": ["0", "16384"]
    cases:
      - set: {clients.shop.send.every: 20ms}
        try: {en: "Each order must be in the log once and in sequence, with few requests.", zh: "每个订单都要按顺序在日志里出现一次，并且请求要少。"}
        goal: {processed: 10, metrics: {requests.produce: "<= 2"}}
        solution.set: {'clients.shop.producer."enable.idempotence"': "true", 'clients.shop.producer."batch.size"': "16384", 'clients.shop.producer."linger.ms"': "200"}
  steps:
    - say: {en: "The shop sends a burst of ten orders over an unreliable network. After each change that you make, a search tries network faults.", zh: "shop 通过不可靠的网络连发十个订单。你每改一次配置，搜索都会尝试各种网络故障。"}
    - try: {en: "Each order must be in the log once and in sequence, and be acknowledged quickly.", zh: "每个订单都要按顺序在日志里出现一次，并且很快得到确认。"}
      goal: {processed: 10, metrics: {produce.latency.max: "<= 90ms"}}
      search: {faults: network, expect: {dup-log: 0, order-log: 0, acked: 10}}
      acts:
        set:
          clients.shop.producer."enable.idempotence": ["false", "true"]
          clients.shop.producer."max.in.flight.requests.per.connection": ["5", "1"]
          clients.shop.producer."batch.size": ["0", "16384"]
          clients.shop.producer."linger.ms": ["0", "200"]
        at.most: 3
      solution.set: {'clients.shop.producer."enable.idempotence"': "true", 'clients.shop.producer."batch.size"': "16384", 'clients.shop.producer."linger.ms"': "0"}
      hints:
        - {en: "How many requests do ten orders need?", zh: "十个订单需要几个请求？"}
        - {en: "How can the leader tell a retry from a new batch?", zh: "Leader 怎样区分重试和新的批次？"}
      debrief: {en: "Sequence numbers make retries safe, and batches need fewer round trips.", zh: "序列号让重试变得安全，批次减少了往返次数。"}
  takeaway: {en: "One request in flight keeps the order, but only idempotence also prevents duplicates.", zh: "只留一个在途请求能保住顺序，但只有幂等还能防止重复。"}
