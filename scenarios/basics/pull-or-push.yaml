scenario: pull-or-push
title:
  en: Push vs. pull and long polling
  zh: 推送、拉取与长轮询
summary:
  en: >-
    Does Kafka push or pull? For four seconds, the shop sends 500 orders per second, but billing can process only 100.
    If the shop pushes them to billing, billing's queue fills up and the rest are rejected. If billing pulls them from
    a log, it reads at its own pace and the log keeps the backlog. While the log is empty, long polling avoids
    thousands of empty fetches.
  zh: Kafka 是推还是拉？四秒内 shop 每秒产生五百笔订单，而 billing 每秒只能处理一百笔。若由 shop 推给 billing，它的队列很快就满，其余的都被拒绝；若由 billing 自己从日志里拉取，就能做多少取多少，其余的先存着。日志空了的时候，让请求在 Broker 那里等着，能省下成千上万次空轮询。
group: basics
teaches: [pull, backpressure, lag]
source: "Kafka documentation, design, 4.5 Push vs. pull"
cluster:
  brokers: 1
  topics:
    orders: {partitions: 1, replicas: [[1]]}
clients:
  shop:
    send:
      - {topic: orders, rate: 500/s, from: 1s, to: 5s}
      - {topic: orders, count: 1, start: 30s}
    on.failure: ignore
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 10ms, effect: charge}
expect: {sent: 2001, acked: 2001, processed: 2001, failed: 0, lost-effect: 0, dup-effect: 0, metrics: {requests.fetch: "< 1000"}}
variants:
  - name: direct
    title: {en: The shop pushes, zh: 由 shop 推送}
    set:
      clients.billing: null
      clients.shop.send:
        - {calls: billing, rate: 500/s, from: 1s, to: 5s}
        - {calls: billing, count: 1, start: 30s}
      services.billing: {rate: 100/s, queue: 100, effect: charge}
    expect: {sent: 2001, failed: ">= 1000", lost-unheard: ">= 1000"}
  - name: busy-poll
    title: {en: Busy polling, zh: 不停地轮询}
    set: {'clients.billing.consumer."fetch.max.wait.ms"': 0}
    expect: {acked: 2001, processed: 2001, failed: 0, metrics: {requests.fetch: ">= 9000"}}
lesson:
  id: who-sets-the-pace
  title: {en: "Push or pull? Fetching and long polling", zh: 推还是拉：拉取与长轮询}
  minutes: 6
  needs: [life-of-a-record]
  terms: [consumer, pull, lag, backpressure]
  show: {views: [stage], nodes: [shop, broker-1, billing], metrics: [requests.fetch, failed], layers: [polling]}
  steps:
    - say:
        en: "A broker never pushes records, so billing has to fetch them. It sends a fetch request now, but there are no orders yet."
        zh: Broker 从不主动找消费者，billing 得自己来要订单。它现在来要了，可还没有订单。
      until: {message.sent: {api: Fetch, kind: request, from: billing, to: broker-1}}
      focus: [billing, broker-1]
      pace: express
    - ask:
        en: "What does the broker do with this request?"
        zh: Broker 会怎么处理这个请求？
      answers:
        - text: {en: "It sends an empty response immediately", zh: 回答：没有}
          right: {message.sent: {api: Fetch, kind: response, from: broker-1, to: billing}}
          why: {en: "Then billing would have to fetch again right away.", zh: 那样 billing 只好马上再问一次。}
        - text: {en: "It holds the request until records arrive", zh: 先留着，等有了再回答}
          right: {request.parked: {client: billing, api: Fetch}}
        - text: {en: "It saves billing's address and pushes orders later", zh: 记下 billing 的地址，以后主动发给它}
          why: {en: "A broker has no list of consumers to push to.", zh: Broker 没有“要发给谁”的名单。}
      hints:
        - {en: "Which option avoids unnecessary requests?", zh: 怎样做会浪费？}
      until: {request.parked: {client: billing, api: Fetch}}
      focus: [broker-1]
      reveal:
        en: "It holds the request for up to fetch.max.wait.ms. This is called [[pull|long polling]]."
        zh: 先留着，最久不超过 fetch.max.wait.ms：这就是[[pull|长轮询]]。
    - ask:
        en: "Now the first order arrives at the broker. When does billing get it?"
        zh: 第一笔订单到了 Broker。billing 什么时候拿到？
      answers:
        - text: {en: "With its next fetch request", zh: 等它下次来问}
          why: {en: "Its fetch request is already at the broker.", zh: 它的请求已经在 Broker 那里了。}
        - text: {en: "When fetch.max.wait.ms expires", zh: 等满 fetch.max.wait.ms}
          why: {en: "That is only the maximum wait.", zh: 那是上限，不是每次都等满。}
        - text: {en: "Immediately: its fetch request is waiting", zh: 马上：它的请求正等着呢}
          right: {record.polled: {node: billing, record: shop/1}}
      hints:
        - {en: "Where is billing's fetch request right now?", zh: billing 的请求现在在哪里？}
      until: {record.polled: {node: billing, record: shop/1}}
      focus: [billing, shop/1]
      reveal:
        en: "Immediately. With long polling, billing gets orders as quickly as if they were pushed."
        zh: 马上。billing 是自己来取的，却和别人推给它一样及时。
    - ask:
        en: "The shop sends 500 orders per second, but billing can process only 100. What happens to billing?"
        zh: shop 每秒产生 500 笔订单，billing 每秒只能处理 100 笔。billing 会怎样？
      answers:
        - text: {en: "Nothing: it continues at its own pace", zh: 没什么：照自己的节奏来}
          right: {processed: 2001, failed: 0}
        - text: {en: "It runs out of memory", zh: 内存被塞满}
          why: {en: "It gets only what it fetches, and it fetches only when it is ready.", zh: 它要多少才给多少，有空了才来要。}
        - text: {en: "It skips orders", zh: 漏掉一些订单}
          right: {lost-effect: ">= 1"}
          why: {en: "A consumer always continues from its position in the log.", zh: 日志可以从上次停下的地方接着读。}
      hints:
        - {en: "Where are the orders that it hasn't fetched yet?", zh: 它还没来要的订单，在哪里？}
      show: {layers: [positions], hide: [acks]}
      until: {record.appended: {record: shop/2000}}
      focus: [orders/0, billing]
      pace: express
      reveal:
        en: "Nothing. It has processed {count(processed)} orders, and the rest wait in the log. This backlog is called [[lag]]."
        zh: 没什么。做完了 {count(processed)} 笔，其余的在日志里等着：这叫[[lag]]。节奏由消费者定。
    - compare: direct
      pace: express
      look: [acked, failed, processed]
      show: {layers: [calls]}
      focus: [shop, billing]
      ask:
        en: "Now there is no log. The shop pushes each order directly to billing, which can queue 100. What happens?"
        zh: 不要日志：shop 把每笔订单直接推给 billing，那里最多排 100 笔。结果如何？
      answers:
        - text: {en: "The same result, just later", zh: 一样，只是慢一些}
          right: {failed: 0}
          why: {en: "Waiting orders need space, and the queue holds only 100.", zh: 晚处理的订单得有地方等，而位子只有 100 个。}
        - text: {en: "Most orders are rejected", zh: 大部分订单被拒绝}
          right: {failed: ">= 1001"}
        - text: {en: "The shop slows down automatically", zh: shop 会自己慢下来}
          why: {en: "The shop finds out about the overload only when orders are rejected.", zh: 被拒绝之后它才知道出了问题。}
      hints:
        - {en: "The backlog grows by 400 orders per second. How soon is the queue full?", zh: 每秒多出 400 笔，这个队能撑多久？}
      reveal:
        en: "Billing rejects {right: count(failed)} orders. With push, the receiver must keep up with the sender or drop what it can't handle."
        zh: '{right: count(failed)} 笔被拒绝。被推的一方，要么跟上发送方，要么丢掉。'
    - compare: busy-poll
      chart: {figure: requests.fetch, of: [story, busy-poll]}
      pace: express
      look: [processed, requests.fetch]
      ask:
        en: "Billing pulls again, but with fetch.max.wait.ms=0. The broker responds immediately, even with no records. What is the cost?"
        zh: 回到拉取，但这个 billing 很心急：没有订单，也要 Broker 立刻回答。代价是什么？
      answers:
        - text: {en: "None: it gets the same orders", zh: 没有代价：订单一样多}
          right: {metrics: {requests.fetch: "< 1000"}}
          why: {en: "It does, but count the requests.", zh: 订单是一样。再数数请求。}
        - text: {en: "Orders are lost", zh: 丢了订单}
          right: {processed: "< 2001"}
          why: {en: "Extra fetches don't lose records.", zh: 多问几次不会丢东西。}
        - text: {en: "Thousands of empty fetches", zh: 成千上万次空轮询}
          right: {metrics: {requests.fetch: ">= 1000"}}
      hints:
        - {en: "What does billing do while the log is empty?", zh: 日志空着的时候，billing 在做什么？}
      show: {layers: [polling]}
      reveal:
        en: "Billing sends thousands of empty fetches and gets the same orders. Long polling avoids those requests."
        zh: 成千上万次空轮询，订单一笔也没多拿。长轮询省的就是这个。
    - try:
        en: "Billing is busy polling. Change one setting to cut its fetch requests by 90%."
        zh: 轮到你了，还是这个心急的消费者：选一个设置，省掉九成的请求。
      in: busy-poll
      goal: {processed: 2001, metrics: {requests.fetch: "< 1000"}}
      acts:
        set: {'clients.billing.consumer."fetch.max.wait.ms"': [0, 5, 500]}
        at.most: 1
      hints:
        - {en: "How long does the broker hold a fetch request before it responds?", zh: 看 billing 的请求：Broker 把一个请求留多久才回复？}
        - {en: "A longer wait means fewer requests. A new order still ends the wait immediately.", zh: 留得越久，发的请求越少。订单一到，等待马上结束。}
        - {en: "Set fetch.max.wait.ms to the largest available value.", zh: 把 fetch.max.wait.ms 调到可选的最大值。}
      solution.set: {'clients.billing.consumer."fetch.max.wait.ms"': 500}
      debrief:
        en: "Kafka's default is 500 ms. With fetch.min.bytes=1, a longer wait adds no latency, because the first record ends it."
        zh: 半秒是 Kafka 的默认值。fetch.min.bytes=1 时，等得久也不会变慢：订单一到，等待就结束。
  takeaway:
    en: "Consumers pull records at their own pace, and the log keeps the backlog. Long polling gives low latency with few requests."
    zh: Kafka 不推消息：消费者自己来拉，快慢自己定，没拉走的先留在日志里。长轮询让拉取既及时又省请求。
  practice:
    settings: [fetch.max.wait.ms, fetch.min.bytes, max.poll.records, max.partition.fetch.bytes]
    signs:
      en: "If a consumer's fetch-rate is far above its records-consumed-rate, most fetches are empty. Lag that grows during the day and shrinks at night just means that the consumer is slower than the peak load."
      zh: 消费者的 fetch-rate 远高于 records-consumed-rate：在空轮询。积压白天涨、夜里落：消费者慢一点，这是允许的。
    says: [TimeoutException]
  simplified:
    en: "There is one broker and one replica, so all fetch requests are billing's. Every charge takes the same time. No records expire here, but a real log deletes them after the retention period (seven days by default), read or not. A consumer that falls further behind loses records, and with auto.offset.reset=latest it skips to the end."
    zh: 只有一个 Broker、一份副本，这样看到的基本都是 billing 的请求。每次扣款用时相同。这里没有消息过期：真实的日志过了保留时间（默认七天）就删，不管读没读过。比这还慢的消费者会漏消息；若设的是 latest，还会直接跳到末尾。
  notes:
    en: "Common misconceptions: Kafka pushes messages to consumers; pulling adds latency. On the board: compare a buffet with a waiter who brings dishes whenever the kitchen finishes them. Ask: when is push better? (When every message must be handled immediately and the receiver is always faster than the sender.)"
    zh: 常见误解：Kafka 把消息推给消费者；拉取就一定有延迟。板书：厨房一做好就端上桌，对比自助餐。可以追问：什么时候推反而更好？（每条都必须马上处理，而且接收方总比发送方快。）
