scenario: perf-sticky-slow-broker
title: {en: The slow broker gets the most, zh: 越慢的 Broker 分得越多}
summary:
  en: >-
    Where do records without a key go when one broker is slow? Before Kafka 3.3 a producer stayed with a partition until
    its batch had left. The slow broker's batch leaves last, so it got the most, and became slower still.
  zh: 有一个 Broker 很慢时，没有键的消息会去哪里？Kafka 3.3 之前，生产者会一直写同一个分区，直到批次发走。慢 Broker 的批次走得最晚，于是它分得最多，变得更慢。
group: performance
teaches: [partitioner, record-batch]
source: [KIP-480, KIP-794, KAFKA-10888]
cluster:
  brokers: 3
  without: [KIP-794]
  topics:
    orders: {partitions: 3, replicas: [[1], [2], [3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0}
    send: {topic: orders, count: 2000, rate: 1000/s, start: 500ms, size: 2KB}
faults:
  - {when: {batch.acknowledged: {record: shop/20}}, do: {slow: {between: [shop, broker-3], latency: 100ms}}}
expect:
  acked: 2000
  lost-acked: 0
  compare:
    - {metric: produce.latency.p99, variant: today, at.least: 4x}
variants:
  - name: today
    title: {en: "Kafka today", zh: 现在的 Kafka}
    set: {cluster.without: []}
    expect: {acked: 2000, lost-acked: 0}
lesson:
  id: who-gets-the-most
  title: {en: "Who gets the most?", zh: 谁分得最多}
  minutes: 4
  needs: [one-by-one-or-by-the-box]
  terms: [partitioner, record-batch, key]
  show: {views: [stage], nodes: [shop, broker-1, broker-2, broker-3]}
  steps:
    - say:
        en: "These orders have no [[key]]. The shop, of Kafka 3.2, fills one partition's [[record-batch|batch]] until it is full or has left, and then takes another."
        zh: 这些订单没有[[key]]。shop 用 Kafka 3.2：一个[[record-batch|批次]]装满或发走之前，一直写同一个分区。
      until: {batch.acknowledged: {record: shop/15}}
      focus: [shop]
      pace: express
    - ask:
        en: "Now the way to broker-3 becomes slow. How many of the 2000 orders will it get?"
        zh: 现在去 broker-3 的线路变慢了。2000 笔订单里，它会分到多少？
      answers:
        - text: {en: "Fewer than the others", zh: 比别的少}
          why: {en: "This producer does not ask who is slow.", zh: 这个生产者不管谁快谁慢。}
        - text: {en: "A third", zh: 三分之一}
          why: {en: "It is chosen as often as the others, but for longer.", zh: 它被选中的次数一样，每次却停留得更久。}
        - text: {en: "More than the other two together", zh: 比另外两个加起来还多}
          right: {record.appended: {partition: orders/2, offset: 1000}}
      hints:
        - {en: "A batch for a quick broker leaves at once. How many orders are in it by then?", zh: 给快 Broker 的批次马上就走。那时里面有几笔？}
      until: end
      focus: [broker-3]
      pace: express
      reveal:
        en: "It got {leo(orders/2)}, the others {leo(orders/0)} and {leo(orders/1)}. Its batches wait and fill up; theirs leave with one order."
        zh: 它分到 {leo(orders/2)} 笔，另两个是 {leo(orders/0)} 和 {leo(orders/1)}。它的批次边等边装，别人的装一笔就走。
    - compare: today
      focus: [broker-3]
      chart: {figure: produce.latency.p50, of: [story, today]}
      pace: express
      ask:
        en: "Today's [[partitioner]] counts bytes, and avoids partitions for which much waits. How long does a typical order take?"
        zh: 现在的[[partitioner]]按字节计数，还会避开排队长的分区。一般的订单要等多久？
      answers:
        - text: {en: "A few milliseconds", zh: 几毫秒}
          right: {metrics: {produce.latency.p50: "< 20ms"}}
        - text: {en: "As long as the slow way takes, or longer", zh: 至少和那条慢线路一样久}
          right: {metrics: {produce.latency.p50: ">= 200ms"}}
          why: {en: "Only those that go to broker-3, and they are few now.", zh: 只有去 broker-3 的才这样，而它们现在是少数。}
        - text: {en: "Many never arrive", zh: 很多根本到不了}
          right: {failed: ">= 1"}
          why: {en: "Slow is not lost.", zh: 慢不等于丢。}
      hints:
        - {en: "Where do most of the orders go now?", zh: 现在大多数订单去了哪里？}
      reveal:
        en: "Most go to the quick brokers now: broker-3 gets only {right: leo(orders/2)}, about what its way can carry."
        zh: "现在大多去了快的 Broker：broker-3 只分到 {right: leo(orders/2)} 笔，线路刚好送得动。"
  takeaway:
    en: "A rule that gives more work to whoever is slow feeds itself. Spread by bytes, and look at the queues."
    zh: 谁慢就多给谁的规则会越陷越深。要按字节分配，还要看排队长短。
  practice:
    settings: [partitioner.adaptive.partitioning.enable, partitioner.availability.timeout.ms, linger.ms]
    signs: {en: "Records have no key, and the partitions of one broker grow fastest.", zh: 消息没有键，某个 Broker 上的分区却涨得最快。}
  simplified:
    en: "Scaled down to 2000 orders of 2 KB. What is slow is the way to the broker, 100 ms in each direction."
    zh: 按比例缩小为 2000 笔 2 KB 的订单。慢的是通往 Broker 的线路，单程 100 毫秒。
  notes:
    en: "Ask: why can no partitioner avoid a slow broker for records that have a key?"
    zh: 可以追问：消息有键时，为什么分区器都避不开慢的 Broker？
