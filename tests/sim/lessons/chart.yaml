scenario: chart
title: {en: One by one, zh: 逐条}
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop:
    producer: {acks: all, linger.ms: 5, batch.size: 0}
    send: {topic: orders, count: 20, size: 1KB}
expect: {acked: 20}
variants:
  - {name: together, title: {en: Together, zh: 一起}, set: {'clients.shop.producer."batch.size"': 16384}, expect: {acked: 20}}
lesson:
  title: {en: Requests, zh: 请求}
  steps:
    - say: {en: "{figure(requests.produce)} requests.", zh: "{figure(requests.produce)} 个请求。"}
      until: end
    - ask: {en: "Fewer together?", zh: 一起更少吗？}
      answers:
        - {text: {en: "Yes", zh: 是}, right: {compare: [{metric: requests.produce, variant: together, at.least: 10x}]}}
        - {text: {en: "No", zh: 否}, right: {compare: [{metric: requests.produce, variant: together, at.most: 1x}]}}
      chart: {figure: requests.produce, of: [story, together]}
      reveal: {en: Fewer., zh: 更少。}
    - ask: {en: "And then?", zh: 然后呢？}
      answers: [{text: {en: "One", zh: 一}, right: true}, {text: {en: "Two", zh: 二}}]
    - try: {en: "Send fewer.", zh: 少发一些。}
      goal: {metrics: {produce.throughput: ">= 1", requests.produce: "<= 2"}}
      acts: {set: {'clients.shop.producer."batch.size"': [0, 16384]}}
      solution.set: {'clients.shop.producer."batch.size"': 16384}
      debrief: {en: Batches., zh: 批次。}
  takeaway: {en: Together., zh: 一起。}
