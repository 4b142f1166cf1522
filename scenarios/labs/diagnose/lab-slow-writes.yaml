scenario: lab-slow-writes
title: &title {en: "Diagnose it: slow writes", zh: "诊断它：写入变慢"}
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 10, every: 500ms, start: 1s, value: "order {n}"}
expect: {acked: 10}
# A title of its own would give a variant away.
variants:
  - name: case-1
    title: *title
    faults: [{when: {record.sent: {record: shop/5}}, do: {crash: broker-1}, for: 60s}]
    expect: {}
  - name: case-2
    title: *title
    faults: [{when: {record.sent: {record: shop/5}}, do: {crash: broker-2}, for: 60s}]
    expect: {}
  - name: case-3
    title: *title
    faults: [{when: {record.sent: {record: shop/5}}, do: {crash: [broker-2, broker-3]}, for: 40s}]
    expect: {}
  - name: case-4
    title: *title
    faults: [{when: {record.sent: {record: shop/5}}, do: {shutdown: broker-1}, for: 20s}]
    expect: {}
  - name: case-5
    title: *title
    faults: [{when: {message.sent: {api: Produce, kind: response}, nth: 5}, do: lose}]
    expect: {}
lesson:
  title: *title
  question: {en: "Why did the producer have to wait?", zh: "生产者为什么要等？"}
  minutes: 5
  show: {views: [stage]}
  lab:
    vary:
      clients.shop.send.count: [8, 10, 12]
    symptoms: [produce.latency.max, append.latency.max, retries, elections]
  steps:
    - say: {en: "The shop uses acks=all, with three replicas and min.insync.replicas=2. The controller notices a crash after about 9 s.", zh: "shop 使用 acks=all，三个副本，min.insync.replicas=2。控制器约 9 秒后才发现宕机。"}
    - ask: {en: "Which fault explains these symptoms? Only your first answer counts.", zh: "哪种故障能解释这些症状？只记第一次作答。"}
      until: end
      pace: express
      answers:
        - variant: case-1
          text: {en: "The leader crashed", zh: "Leader 宕机了"}
          why: {en: "That causes an election after about 9 s.", zh: "那会在约 9 秒后引起一次选举。"}
        - variant: case-2
          text: {en: "One follower crashed", zh: "一个 Follower 宕机了"}
          why: {en: "Writes then wait about 9 s for the ISR to shrink, with no election and no retry.", zh: "那样写入会等约 9 秒让 ISR 收缩，没有选举，也没有重试。"}
        - variant: case-3
          text: {en: "Both followers crashed", zh: "两个 Follower 都宕机了"}
          why: {en: "The leader then rejects every write, and the shop retries until a follower is back.", zh: "那样 Leader 会拒绝所有写入，shop 一直重试到 Follower 回来。"}
        - variant: case-4
          text: {en: "The leader shut down cleanly", zh: "Leader 正常关闭了"}
          why: {en: "That causes an election, but almost no wait.", zh: "那会引起选举，但几乎不用等。"}
        - variant: case-5
          text: {en: "A connection dropped", zh: "一条连接断了"}
          why: {en: "That costs one retry and a short backoff.", zh: "那只需一次重试和短暂的退避。"}
      hints:
        - {en: "Was there an election? Did the shop get an error, or only wait?", zh: "发生选举了吗？shop 收到了错误，还是只在等待？"}
      reveal: {en: "An election points to the leader, and a wait without retries points to a follower.", zh: "有选举，问题在 Leader；只等待不重试，问题在 Follower。"}
  takeaway: {en: "The length of a stall names the timeout that ended it.", zh: "卡住多久，就说明是哪个超时让它结束的。"}
