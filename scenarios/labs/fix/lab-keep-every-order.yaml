scenario: lab-keep-every-order
title: &title {en: "Fix it: keep every order", zh: "修好它：保住每个订单"}
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false, linger.ms: 100, retries: 0}
    send: {topic: orders, count: 8, every: 150ms, start: 200ms, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
expect: {acked: 8}
lesson:
  title: *title
  question: {en: "Which settings survive the failure of any one broker?", zh: "哪些配置经得起任意一个 Broker 故障？"}
  minutes: 10
  show: {views: [stage]}
  lab:
    vary:
      clients.shop.producer.acks: ["0", "1"]
      clients.shop.producer."linger.ms": ["5", "100"]
      clients.shop.producer.retries: ["0", "3"]
    cases:
      - set: {clients.shop.send.every: 10ms}
        goal: {processed: 8, metrics: {requests.produce: "<= 2"}}
        solution.set: {clients.shop.producer.acks: all, clients.shop.producer.retries: "2147483647", 'clients.shop.producer."linger.ms"': "100"}
  steps:
    - say: {en: "This shop loses orders when a broker fails. After each change that you make, a search tries to break it again.", zh: "Broker 一出故障，这个 shop 就丢订单。你每改一次配置，搜索都会再试着弄坏它。"}
    - try: {en: "Whichever broker fails, every order must be acknowledged and kept.", zh: "无论哪个 Broker 故障，每个订单都要得到确认并保住。"}
      goal: {processed: 8, metrics: {produce.latency.max: "<= 30ms"}}
      search: {faults: one-broker, expect: {lost-acked: 0, acked: 8}}
      acts:
        set:
          clients.shop.producer.acks: ["1", "0", all]
          clients.shop.producer.retries: ["0", "3", "2147483647"]
          clients.shop.producer."linger.ms": ["100", "5"]
          cluster.config."min.insync.replicas": ["2", "3"]
        at.most: 3
      solution.set: {clients.shop.producer.acks: all, clients.shop.producer.retries: "2147483647", 'clients.shop.producer."linger.ms"': "5"}
      hints:
        - {en: "First meet the goal without faults. Then watch the run that the search has found.", zh: "先满足没有故障时的目标，再看搜索找到的那次运行。"}
        - {en: "A failover takes about ten seconds. How long does the shop keep trying?", zh: "故障切换大约要十秒。shop 会坚持多久？"}
      debrief: {en: "acks=all keeps what was acknowledged, and unlimited retries outlast the failover.", zh: "acks=all 保住已确认的订单，不限次数的重试撑过了故障切换。"}
  takeaway: {en: "Use acks=all, and let delivery.timeout.ms limit the retries. Replication costs far less time than a long linger.ms.", zh: "使用 acks=all，让 delivery.timeout.ms 来限制重试。复制花的时间远少于过长的 linger.ms。"}
