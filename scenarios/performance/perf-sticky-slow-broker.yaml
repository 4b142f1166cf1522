scenario: perf-sticky-slow-broker
title: {en: The sticky partitioner favors a slow broker, zh: 越慢的 Broker 分得越多}
summary:
  en: >-
    Where do records without a key go when one broker is slow? From Kafka 2.4 to 3.2, the Java producer stuck to one
    partition until its batch was full or sent. Batches for a slow broker wait longest, so that broker got the most
    records and became even slower.
  zh: 有一个 Broker 很慢时，没有键的消息会去哪里？Kafka 2.4 到 3.2 的 Java 生产者会一直写同一个分区，直到批次装满或发走。慢 Broker 的批次走得最晚，于是它分得最多，变得更慢。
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
    title: {en: "Kafka 3.3 and later", zh: Kafka 3.3 及以后}
    set: {cluster.without: []}
    expect: {acked: 2000, lost-acked: 0}
lesson:
  id: who-gets-the-most
  title: {en: "The sticky partitioner and a slow broker", zh: 粘性分区器与慢 Broker}
  minutes: 4
  needs: [one-by-one-or-by-the-box]
  terms: [partitioner, record-batch, key]
  show: {views: [stage], nodes: [shop, broker-1, broker-2, broker-3]}
  steps:
    - say:
        en: "These orders have no [[key|key]]. The shop uses the Kafka 3.2 producer, which sticks to one partition until the [[record-batch|batch]] is full or sent."
        zh: 这些订单没有[[key]]。shop 用 Kafka 3.2：一个[[record-batch|批次]]装满或发走之前，一直写同一个分区。
      until: {batch.acknowledged: {record: shop/15}}
      focus: [shop]
      pace: express
    - ask:
        en: "Now the network link to broker-3 slows down. How many of the 2000 orders will broker-3 get?"
        zh: 现在去 broker-3 的线路变慢了。2000 笔订单里，它会分到多少？
      answers:
        - text: {en: "Fewer than the other brokers", zh: 比别的少}
          why: {en: "This partitioner does not take broker speed into account.", zh: 这个生产者不管谁快谁慢。}
        - text: {en: "A third", zh: 三分之一}
          why: {en: "Its partition is chosen as often as the others, but the producer sticks to it longer.", zh: 它被选中的次数一样，每次却停留得更久。}
        - text: {en: "More than the other two combined", zh: 比另外两个加起来还多}
          right: {record.appended: {partition: orders/2, offset: 1000}}
      hints:
        - {en: "A batch for a fast broker is sent immediately. How many orders does it hold by then?", zh: 给快 Broker 的批次马上就走。那时里面有几笔？}
      until: end
      focus: [broker-3]
      pace: express
      reveal:
        en: "Broker-3 got {leo(orders/2)} orders; the others got {leo(orders/0)} and {leo(orders/1)}. Its batches fill up while they wait, but theirs are sent with one order each."
        zh: 它分到 {leo(orders/2)} 笔，另两个是 {leo(orders/0)} 和 {leo(orders/1)}。它的批次边等边装，别人的装一笔就走。
    - compare: today
      focus: [broker-3]
      chart: {figure: produce.latency.p50, of: [story, today]}
      pace: express
      ask:
        en: "Since 3.3, the [[partitioner|partitioner]] switches after batch.size bytes and avoids partitions with long queues. What is the median latency now?"
        zh: "3.3 起，[[partitioner]]按字节计数，还会避开排队长的分区。一般的订单要等多久？"
      answers:
        - text: {en: "A few milliseconds", zh: 几毫秒}
          right: {metrics: {produce.latency.p50: "< 20ms"}}
        - text: {en: "At least the slow link's round-trip time", zh: 至少和那条慢线路一样久}
          right: {metrics: {produce.latency.p50: ">= 200ms"}}
          why: {en: "Only the orders for broker-3 take that long, and they are now a minority.", zh: 只有去 broker-3 的才这样，而它们现在是少数。}
        - text: {en: "Many never arrive", zh: 很多根本到不了}
          right: {failed: ">= 1"}
          why: {en: "A slow link delays records, but does not lose them.", zh: 慢不等于丢。}
      hints:
        - {en: "Where do most of the orders go now?", zh: 现在大多数订单去了哪里？}
      reveal:
        en: "Most orders now go to the fast brokers. Broker-3 gets only {right: leo(orders/2)}, about as many as its link can carry."
        zh: "现在大多去了快的 Broker：broker-3 只分到 {right: leo(orders/2)} 笔，线路刚好送得动。"
  takeaway:
    en: "The old sticky partitioner sent the most records to the slowest broker. Since 3.3, it counts bytes and favors partitions with short queues."
    zh: 旧的粘性分区器给最慢的 Broker 分得最多。3.3 起改为按字节分配，并优先选排队短的分区。
  practice:
    settings: [partitioner.adaptive.partitioning.enable, partitioner.availability.timeout.ms, linger.ms]
    signs: {en: "Records have no key, yet the partitions on one broker grow fastest.", zh: 消息没有键，某个 Broker 上的分区却涨得最快。}
  simplified:
    en: "The scenario is scaled down to 2000 orders of 2 KB. The broker itself is not slow: its network link takes 100 ms each way."
    zh: 按比例缩小为 2000 笔 2 KB 的订单。慢的是通往 Broker 的线路，单程 100 毫秒。
  notes:
    en: "Before Kafka 2.4, the producer spread records without a key round-robin. Ask: why can't the partitioner avoid a slow broker when records have keys?"
    zh: Kafka 2.4 之前，没有键的消息是轮询分配的。可以追问：消息有键时，为什么分区器都避不开慢的 Broker？
