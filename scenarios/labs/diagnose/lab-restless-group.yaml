scenario: lab-restless-group
title: &title {en: "Diagnose it: a restless group", zh: "诊断它：不安分的消费者组"}
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 2, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    send: {topic: orders, count: 40, every: 1s, start: 4s, key: "customer-{n}", value: "order {n}"}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 15000}
    subscribe: orders
    process: {takes: 10ms, effect: charge, commit: after}
expect: {rebalances: 1}
# A title of its own would give a variant away.
variants:
  - name: case-1
    title: *title
    faults: [{when: {record.effect: {node: billing-2}, nth: 2}, do: {crash: billing-2}, for: ever}]
    expect: {}
  - name: case-2
    title: *title
    faults: [{when: {record.effect: {node: billing-2}, nth: 2}, do: {pause: billing-2}, for: 25s}]
    expect: {}
  - name: case-3
    title: *title
    faults: [{when: {record.effect: {node: billing-2}, nth: 2}, do: {pause: billing-2}, for: 8s}]
    expect: {}
  - name: case-4
    title: *title
    faults: [{when: {record.effect: {node: billing-2}, nth: 2}, do: {shutdown: billing-2}, for: 10s}]
    expect: {}
  - name: case-5
    title: *title
    faults: [{when: {record.effect: {node: billing-2}, nth: 2}, do: {shutdown: billing-2}, for: ever}]
    expect: {}
lesson:
  title: *title
  question: {en: "What happened to one of the consumers?", zh: "其中一个消费者出了什么事？"}
  minutes: 5
  show: {views: [stage], hide: [replicas, acks]}
  lab:
    vary:
      clients.shop.send.every: [1s, 1100ms, 1200ms]
    symptoms: [rebalances, consume.latency.max, dup-effect]
  steps:
    - say: {en: "Two consumers share a topic, and commit after they process. Their [[session-timeout]] is 15 s. One of them had an incident.", zh: "两个消费者分读一个主题，处理完再提交，[[session-timeout]]为 15 秒。其中一个出了状况。"}
    - ask: {en: "Which fault explains these symptoms? Only your first answer counts.", zh: "哪种故障能解释这些症状？只记第一次作答。"}
      until: end
      pace: express
      answers:
        - variant: case-1
          text: {en: "It crashed, and stayed down", zh: "它宕机了，没再回来"}
          why: {en: "That causes one more rebalance, after the session timeout.", zh: "那会在会话超时后多出一次重平衡。"}
        - variant: case-2
          text: {en: "It paused for longer than its session timeout", zh: "它暂停的时间超过了会话超时"}
          why: {en: "That causes a wait of 15 s, and two more rebalances.", zh: "那会造成 15 秒的等待，并多出两次重平衡。"}
        - variant: case-3
          text: {en: "It paused for less than its session timeout", zh: "它暂停了，但没到会话超时"}
          why: {en: "Its records then wait, but the group does not rebalance.", zh: "那样它的消息要等，但组不会重平衡。"}
        - variant: case-4
          text: {en: "It was restarted cleanly", zh: "它正常重启了"}
          why: {en: "That causes two more rebalances, and only a short wait.", zh: "那会多出两次重平衡，但等待很短。"}
        - variant: case-5
          text: {en: "It shut down cleanly, and stayed down", zh: "它正常关闭了，没再回来"}
          why: {en: "That causes one more rebalance, and only a short wait.", zh: "那会多出一次重平衡，等待很短。"}
      hints:
        - {en: "Leaving and joining each cause a rebalance. Did the group wait for a timeout?", zh: "离开和加入各引起一次重平衡。组有没有等到超时？"}
      reveal: {en: "The rebalances count the leaves and joins. A wait of a whole session timeout means that the member went silent.", zh: "重平衡的次数就是离开和加入的次数。等满一个会话超时，说明成员是悄悄消失的。"}
  takeaway: {en: "A clean shutdown commits and leaves immediately. A crash or a long pause costs a session timeout, and repeats work.", zh: "正常关闭会立即提交并退组。宕机或长时间暂停要等一个会话超时，还会重做工作。"}
