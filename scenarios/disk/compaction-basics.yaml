scenario: compaction-basics
title:
  en: "Log compaction keeps the latest record for each key"
  zh: 每个键只留最新一条的日志
summary:
  en: >-
    What does log compaction keep? Thermometers write to one log, each using its room name as the key. The log cleaner
    removes every record that has a newer record with the same key. A consumer that starts late reads three records
    instead of ten, and ends up with the same state as one that read them all.
  zh: 日志压实会留下什么？几支温度计写进同一份日志，键就是房间名。同一个键有了更新的消息，旧的就被清掉。来晚的消费者只读到三条而不是十条，知道的却和全部读过的一样多。
group: disk
teaches: [key, log, offset]
source: ["Kafka documentation, design, 4.8 log compaction"]
cluster:
  brokers: 1
  config: {group.initial.rebalance.delay.ms: 0, log.cleaner.backoff.ms: 100ms}
  topics:
    # Roll a new segment every 1.5 s, because the active segment is never compacted.
    rooms: {partitions: 1, config: {cleanup.policy: compact, segment.ms: 1500ms, min.cleanable.dirty.ratio: 0.01}}
clients:
  roof:
    producer: {acks: all}
    send:
      - {topic: rooms, count: 2, every: 400ms, key: roof, value: "{8 + n} °C"}
      - {topic: rooms, start: 3s, key: roof, value: null}
  kitchen:
    producer: {acks: all}
    send: {topic: rooms, count: 5, every: 200ms, start: 100ms, key: kitchen, value: "{20 + n} °C"}
  cellar:
    producer: {acks: all}
    send:
      - {topic: rooms, start: 200ms, key: cellar, value: 12 °C}
      - {topic: rooms, count: 2, every: 200ms, start: 600ms, key: cellar, value: "{12 + n} °C"}
  hall:
    producer: {acks: all}
    send: {topic: rooms, count: 2, every: 2s, start: 2s, key: hall, value: "{17 + n} °C"}
  display:
    consumer: {group.id: display, auto.offset.reset: earliest}
    subscribe: rooms
    process: {takes: 1ms, effect: show, commit: after}
  tablet:
    instances: 0
    consumer: {group.id: tablet, auto.offset.reset: earliest}
    subscribe: rooms
    process: {takes: 1ms, effect: list, commit: after}
faults:
  - {at: 2.5s, do: {scale: {client: tablet, instances: 1}}}
expect: {acked: 13, polled: 19, lost-acked: 0, lost-delivery: 0, poll-skip: 0, guarantee: latest-value, reaches: [records.compacted]}
variants:
  - name: by-age
    title: {en: "Time-based retention instead of compaction", zh: 按时间清理，而不是按键}
    set: {'cluster.topics.rooms.config."cleanup.policy"': delete}
    expect: {acked: 13, polled: 26, lost-acked: 0, lost-delivery: 0}
lesson:
  id: only-the-latest
  title: {en: "Log compaction", zh: 日志压实留下什么}
  question: {en: "What does log compaction keep?", zh: 日志压实会留下什么？}
  minutes: 6
  needs: [read-it-again]
  terms: [key, log, offset, log-segment, log-compaction, tombstone]
  show: {views: [stage], nodes: [broker-1, display, tablet], layers: [keys], hide: [acks, buffers, watermarks]}
  steps:
    - say:
        en: "Thermometers write to one log, each using its room as the [[key|key]]. For example, k2 is the kitchen's second record."
        zh: 几支温度计写进同一份日志，[[key]]就是房间名。k2 是厨房（kitchen）发的第二条。
      until: {record.processed: {node: display, record: kitchen/5}}
      focus: [broker-1]
      pace: express
    - ask:
        en: "This topic has cleanup.policy=compact, so it is cleaned by key, not by age. Which of the ten records will remain?"
        zh: 这个主题不按时间清理，而是按键：cleanup.policy=compact。十条消息会留下哪几条？
      answers:
        - text: {en: "The last three: k4, c3, k5", zh: 最后三条：k4、c3、k5}
          why: {en: "That would lose the roof's temperature.", zh: 那样就没人知道屋顶多少度了。}
        - text: {en: "The last for each room: r2, c3, k5", zh: 每个房间的最后一条：r2、c3、k5}
          right: {records.compacted: {partition: rooms/0, from: 7}}
        - text: {en: "The first for each room: r1, k1, c1", zh: 每个房间的第一条：r1、k1、c1}
          why: {en: "Those records are out of date.", zh: 这几条恰恰是过时的。}
        - text: {en: "All ten: keys are just labels", zh: 十条都在：键只是个名字}
          why: {en: "In a compacted topic, a record replaces earlier records with the same key.", zh: 在这里，键说明一条消息取代了谁。}
      hints:
        - {en: "Which records do you need to know each room's current temperature?", zh: 想知道每个房间现在多少度，还需要哪几条？}
        - {en: "Read the log backward, and keep only one record for each letter.", zh: 从日志末尾往回看，每个字母只取一次。}
      until: {log.shrunk: {partition: rooms/0}}
      focus: [broker-1]
      pace: express
      reveal:
        en: "The last for each room. The hall's first record, h1, started a new [[log-segment|segment]], so the old one could be [[log-compaction|compacted]]."
        zh: 每个房间的最后一条。新房间 hall 的 h1 开始了新的[[log-segment]]，旧的那段随即被[[log-compaction|压实]]。
    - ask:
        en: "A tablet starts as a new group with auto.offset.reset=earliest and fetches from offset 0. What is the offset of the first record it gets?"
        zh: 一台平板（tablet）开机了，它是新的组，设了 earliest，从偏移量 0 要起。它拿到的第一条消息，偏移量是几？
      kind: number
      answer: offset(roof/2)
      hints:
        - {en: "The small numbers below the log are offsets. Which is the first one that still has a record?", zh: 看日志下面的小数字：第一个上面有消息的是几？}
      until: {record.processed: {node: tablet, record: hall/1}}
      focus: [broker-1, tablet]
      pace: express
      reveal:
        en: "Each remaining record keeps its [[offset|offset]]. Gaps are not errors: a fetch for a removed offset returns the next record."
        zh: 留下的消息[[offset]]不变。有缺口不算错：要的那条没了，就给下一条。
    - ask:
        en: "The display has read all eleven records, and the tablet only four. Which one knows each room's current temperature?"
        zh: 显示屏（display）读过全部十一条，平板只读了四条。谁知道每个房间现在多少度？
      answers:
        - text: {en: "Only the display", zh: 只有显示屏}
          why: {en: "The extra records that it read are out of date.", zh: 它多读的那些都过时了。}
        - text: {en: Both, zh: 都知道}
          right: true
        - text: {en: "Only the tablet", zh: 只有平板}
          why: {en: "The display read the same four records.", zh: 这四条显示屏也读过。}
      hints:
        - {en: "Find the highest number for each letter in the records that each consumer has read.", zh: 在两个消费者各自读过的消息里，给每个字母找出它最大的编号。}
      focus: [display, tablet]
      reveal:
        en: "Both. A compacted log works like a table: a consumer that reads it from the start gets the latest value for every key."
        zh: 都知道。压实过的日志就像一张表：从头读一遍，就有了每个键的最新值。
    - ask:
        en: "The roof thermometer is taken down. How do you delete its last record, r2, from this log?"
        zh: 屋顶的温度计拆掉了。它的最后一条 r2，怎样才能从这份日志里去掉？
      answers:
        - text: {en: "Wait until r2 expires", zh: r2 够旧了，自己会消失}
          why: {en: "Age doesn't matter here. The latest record for a key is kept indefinitely.", zh: 这里不看时间：每个键的最后一条会一直留着。}
        - text: {en: "Send a record with key roof and a null value", zh: 再发一条：键是 roof，值是 null}
          right: {tombstone.made: {record: roof/3}}
        - text: {en: "You can't: a log is append-only", zh: 去不掉：日志只会增长}
          why: {en: "You can only append, but the record you append can mean “delete this key.”", zh: 日志在末尾增长，而写在末尾的可以是“删除”。}
      hints:
        - {en: "Why was r1 removed?", zh: r1 是怎么没的？}
      until: {records.compacted: {partition: rooms/0, from: 4}}
      focus: [broker-1]
      pace: express
      reveal:
        en: "r3 has a null value: it is a [[tombstone|tombstone]]. r2 is gone. r3 stays for a day, so consumers that catch up in time see the delete."
        zh: "r3 的值是 null，叫[[tombstone]]。r2 没了；r3 还会留一天，及时追上的消费者都能得知。"
    - try:
        en: "Your turn: make the tablet read every record that the display read. Change one setting."
        zh: 轮到你了：让平板也能读到显示屏读过的全部消息。只改一项配置。
      goal: {polled: 26}
      acts:
        set:
          'clients.tablet.consumer."auto.offset.reset"': [earliest, latest]
          'cluster.topics.rooms.config."cleanup.policy"': [compact, delete]
        at.most: 1
      hints:
        - {en: "Is the tablet skipping those records, or are they gone?", zh: 是平板漏读了，还是它们已经没了？}
        - {en: "cleanup.policy=delete removes records by age. By default, it keeps them for a week.", zh: delete 是按时间清理：全部保留一周。}
      solution.set: {'cluster.topics.rooms.config."cleanup.policy"': delete}
      debrief:
        en: "Use delete to keep a history, and compact to keep the current state. With both, a topic is compacted and old records also expire."
        zh: 要历史，选 delete；要当前状态，选 compact。也可以两个都设：太旧的也会删。
  takeaway:
    en: "Compaction keeps the latest record for each key, at its original offset. To delete a key, write a tombstone: a record with a null value."
    zh: 压实只保留每个键的最后一条，偏移量不变。要删掉一个键，就写一条值为 null 的消息。
  practice:
    settings: [cleanup.policy, min.cleanable.dirty.ratio, delete.retention.ms, min.compaction.lag.ms, max.compaction.lag.ms, segment.ms]
    signs:
      en: "A partition's log end offset is far higher than its record count. __consumer_offsets is an example: it keeps the latest commit for each group and partition."
      zh: 日志末端偏移量远大于消息条数的主题。__consumer_offsets 就是这样的主题：每个组的偏移量只留最后一次提交。
  simplified:
    en: "Here the log cleaner checks ten times a second, and a segment rolls after 1.5 s. By default, the cleaner checks every 15 s and waits until half of the log is uncompacted, and a segment stays active for up to a week. The active segment is never compacted, so h1 and h2 are both in the log for a while."
    zh: 这里每秒清理十次，日志段 1.5 秒就换新的。默认每 15 秒看一次，等到一半内容是新写的才动手，一段最长可达一周。正在写的那段不会动，所以 h1 和 h2 会并存一阵子。
  notes:
    en: "Common misconceptions: compaction shrinks bytes (that is compression); a key never has more than one record; offsets are renumbered. On the board: put up a row of ten cards, each with a letter. Have the class remove every card whose letter appears again later, and leave the gaps. Ask: what should the broker do with a record that has no key? (On a compacted topic, it rejects the record.)"
    zh: 常见误解：压实就是压缩字节（那是 compression）；同一个键任何时候都只有一条；偏移量会重新编号。板书：十张卡片排成一排，各写一个字母；让学生拿走后面还有同字母的，空位留着。可以追问：往这种主题发一条没有键的消息，Broker 该怎么办？（拒绝。）
