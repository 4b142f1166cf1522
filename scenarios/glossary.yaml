# The glossary, in the order in which a student meets the terms. Lessons link to them as [[term]].
# term is the ID, en and zh_term are the display names, and en_text and zh_text are short definitions.
# A link prints the name without the part in parentheses.
# In Chinese, 消息 always means a record; nodes exchange 请求 and 响应. Never write "committed" alone:
# say whether it is a record, an offset or a transaction.
- term: kafka
  en: "Kafka"
  zh_term: "Kafka"
  en_text: "A distributed platform for real-time data feeds. Its goals are high throughput, low latency, support for large backlogs, partitioned processing and fault tolerance."
  zh_text: "处理实时数据流的分布式平台。设计目标是高吞吐、低延迟、能承受大量积压、可分区并行处理，以及容错。"
- term: broker
  en: "broker"
  zh_term: "Broker（服务节点）"
  en_text: "A server in a Kafka cluster. It stores partitions on its disk and handles requests from producers and consumers."
  zh_text: "集群里的一台服务器：把分区存在自己的磁盘上，并响应生产者和消费者。"
- term: topic
  en: "topic"
  zh_term: "主题"
  en_text: "A named stream of records that producers write to and consumers read from. A topic is split into partitions."
  zh_text: "收发消息时使用的名字；一个主题分成若干个分区。"
- term: partition
  en: "partition"
  zh_term: "分区"
  en_text: "One of the logs that make up a topic. Kafka guarantees record order only within a partition."
  zh_text: "主题的一份日志。只有在同一个分区内，消息才保持先后顺序。"
- term: record
  en: "record (message)"
  zh_term: "消息（记录）"
  en_text: "The unit of data that producers send and consumers read. It has a key, a value, a timestamp and headers. Here, shop/3 is the third record that the shop sent."
  zh_text: "生产者发送、消费者读取的内容：键、值、时间戳和消息头。shop/3 表示 shop 发出的第 3 条消息。"
- term: record-batch
  en: "record batch"
  zh_term: "消息批次"
  en_text: "Records for one partition that are sent and stored together. A batch stays almost unchanged from producer to consumer."
  zh_text: "同一分区的若干条消息打成一包，一起传输和存储；从生产者到消费者，内容几乎不变。"
- term: request
  en: "request (and response)"
  zh_term: "请求 / 响应"
  en_text: "The messages that two nodes exchange. A Produce request carries record batches, and its response reports whether they were written."
  zh_text: "两个节点之间往来的报文。生产请求携带消息批次，对应的响应说明写入结果。"
- term: key
  en: "key"
  zh_term: "消息键"
  en_text: "The part of a record that usually determines its partition. Records with the same key go to the same partition."
  zh_text: "消息中通常用来选择分区的部分：键相同的消息进入同一个分区。"
- term: timestamp
  en: "timestamp"
  zh_term: "时间戳"
  en_text: "The time stored in a record. By default, it is when the producer created the record. A topic can use the time of the leader's append instead."
  zh_text: "消息携带的时间：默认是生产者创建消息的时间，也可按主题设置为 Leader 追加的时间。"
- term: offset
  en: "offset"
  zh_term: "偏移量（位移）"
  en_text: "A record's position in its partition, starting at 0. The leader assigns it when it appends the record."
  zh_text: "消息在分区中的位置，从 0 数起；由 Leader 在追加时分配。"
- term: producer
  en: "producer"
  zh_term: "生产者"
  en_text: "A client that sends records to a topic. The brokers' responses tell it which records were written."
  zh_text: "发送消息的客户端，并从响应得知哪些消息已写入。"
- term: consumer
  en: "consumer"
  zh_term: "消费者"
  en_text: "A client that fetches records and processes them at its own pace."
  zh_text: "主动拉取消息、按自己的节奏处理的客户端。"
- term: consumer-group
  en: "consumer group"
  zh_term: "消费者组"
  en_text: "Consumers that share the work of reading a topic. Each partition is assigned to one member, and each group reads independently of other groups."
  zh_text: "分担同一主题工作的一组消费者：每个分区只分配给组内一个成员，而每个组各读各的，互不影响。"
- term: pull
  en: "pull model (long polling)"
  zh_term: "拉取与长轮询"
  en_text: "Consumers fetch records; brokers never push them. If there are no new records, the broker holds the fetch request until some arrive or the wait times out."
  zh_text: "由消费者发起请求，Broker 从不主动推送；暂无新数据时，Broker 先留住请求，直到有数据或等待超时。"
- term: position
  en: "position"
  zh_term: "消费位置"
  en_text: "The offset of the next record that a consumer will read. It exists only in the consumer's memory."
  zh_text: "消费者下一条要读的偏移量，只保存在消费者的内存里。"
- term: effect
  en: "side effect"
  zh_term: "业务效果"
  en_text: "A change that processing a record makes outside Kafka, such as a charge, an email or a database row."
  zh_text: "处理一条消息对外部世界产生的结果：扣一次款、发一封邮件、写一行数据。"
- term: log
  en: "log"
  zh_term: "日志"
  en_text: "An append-only sequence of records. Consumers can read from any offset, and reading removes nothing."
  zh_text: "只在末尾增长的序列；可以从任意位置读取，读取不会删除任何内容。"
- term: log-end-offset
  en: "log end offset (LEO)"
  zh_term: "日志末端偏移量（LEO）"
  en_text: "The offset that the next record appended to a replica will get: the last offset plus one."
  zh_text: "该副本下一条消息将得到的偏移量，即最后一条的偏移量加一。"
- term: log-start-offset
  en: "log start offset"
  zh_term: "日志起始偏移量"
  en_text: "The first offset that can still be read. All earlier records have been deleted."
  zh_text: "仍能读到的第一个偏移量；更早的消息已被删除。"
- term: retention
  en: "retention"
  zh_term: "保留时间（retention）"
  en_text: "How long a topic keeps records (retention.ms), or how many bytes it keeps per partition (retention.bytes). It does not matter whether they have been read."
  zh_text: "主题把消息保存多久（retention.ms），或者每个分区保存多少字节（retention.bytes）；有没有人读过不影响。"
- term: log-segment
  en: "log segment"
  zh_term: "日志段"
  en_text: "One of the files that store a log on disk. New records go to the last (active) segment. Retention deletes whole segments."
  zh_text: "日志在磁盘上分成的一个个文件。新消息只写进最后一段；旧的整段删除。"
- term: offset-index
  en: "offset index"
  zh_term: "偏移量索引"
  en_text: "A sparse index for each log segment that maps an offset to a file position every few kilobytes. A lookup does a binary search in it, then scans the segment from there."
  zh_text: "每个日志段的稀疏索引：每隔几 KB 记下一个偏移量在文件中的位置。查找时先在索引里二分查找，再从那里顺序扫描。"
- term: log-compaction
  en: "log compaction"
  zh_term: "日志压实"
  en_text: "A cleanup policy that keeps at least the latest record for each key and removes older ones. The remaining records keep their offsets."
  zh_text: "按键清理：同一个键的消息，日志至少保留最后一条，更早的会被清掉；留下的消息偏移量不变。"
- term: tombstone
  en: "tombstone"
  zh_term: "墓碑消息（tombstone）"
  en_text: "A record with a key and a null value. In a compacted log, it deletes the key's earlier records, and is itself removed after delete.retention.ms."
  zh_text: "有键、值为 null 的消息。在压实的日志里，它删掉这个键原有的消息；过了 delete.retention.ms，自己也会被清掉。"
- term: replica
  en: "replica"
  zh_term: "副本"
  en_text: "A copy of a partition on one broker."
  zh_text: "分区在某个 Broker 上的一份拷贝。"
- term: leader
  en: "leader"
  zh_term: "Leader（领导者副本）"
  en_text: "The replica that accepts writes for a partition. The other replicas fetch from it."
  zh_text: "分区中负责接受写入的副本，其他副本都从它那里复制。"
- term: follower
  en: "follower"
  zh_term: "Follower（跟随者副本）"
  en_text: "A replica that fetches records from the leader and can take over as leader."
  zh_text: "向 Leader 拉取数据进行复制的副本，必要时可以接替 Leader。"
- term: replication-factor
  en: "replication factor"
  zh_term: "副本因子（副本数）"
  en_text: "The number of replicas of a partition, including the leader."
  zh_text: "一个分区共有几个副本，Leader 也算在内。"
- term: isr
  en: "in-sync replicas (ISR)"
  zh_term: "同步副本集合（ISR）"
  en_text: "The leader and the followers that are caught up with it. A follower that lags for too long is removed from the set."
  zh_text: "Leader 以及跟得上它的 Follower。这个集合会变化：落后太久的副本会被移出。"
- term: min-isr
  en: "min.insync.replicas"
  zh_term: "最小同步副本数（min.insync.replicas）"
  en_text: "The minimum ISR size. Below it, the leader rejects writes with acks=all. It accepts other writes, but consumers cannot read them until the ISR recovers."
  zh_text: "同步副本集合的下限。低于它时，Leader 拒绝 acks=all 的写入；其他写入照收，但要等集合恢复后消费者才能读到。"
- term: high-watermark
  en: "high watermark (HW)"
  zh_term: "高水位（HW）"
  en_text: "The offset below which all in-sync replicas have every record. Consumers can read only records below it."
  zh_text: "它之下的消息，所有同步副本都有。消费者读不到它之上的消息。"
- term: committed-record
  en: "committed record"
  zh_term: "已提交的消息"
  en_text: "A record below the high watermark. This is not the same as a committed offset or a committed transaction."
  zh_text: "位于高水位之下的消息；与“已提交的偏移量”“已提交的事务”是三回事。"
- term: acks
  en: "acks"
  zh_term: "acks（确认级别）"
  en_text: "The producer setting for which replicas must have a record before the write counts as successful: none (0), the leader (1) or all in-sync replicas (all)."
  zh_text: "生产者要等到什么才算写成：不等（0）、Leader 写入（1）、全部同步副本写入（all）。"
- term: acknowledged
  en: "acknowledged record"
  zh_term: "已确认的消息"
  en_text: "A record that the producer was told was written successfully. Losing it breaks a guarantee."
  zh_text: "生产者已得知写入成功的消息；丢了它就是违背承诺。"
- term: unknown-outcome
  en: "unknown outcome"
  zh_term: "结果未知"
  en_text: "The producer got no response, or an inconclusive error. It cannot tell whether the record is in the log."
  zh_text: "没等到响应，或收到的错误说明不了结果：消息可能已在日志里，也可能没有，生产者无从分辨。"
- term: retry
  en: "retry"
  zh_term: "重试"
  en_text: "Resending a batch after a retriable error or a missing response. If the first attempt succeeded, a retry without idempotence creates a duplicate."
  zh_text: "遇到临时错误或没等到响应时再发一次；如果第一次其实已写入，又没开幂等，就会出现两份。"
- term: delivery-timeout
  en: "delivery.timeout.ms"
  zh_term: "投递超时（delivery.timeout.ms）"
  en_text: "How long a producer tries to deliver a record, including retries, before it reports a failure to the application."
  zh_text: "生产者为一条消息持续尝试（含重试）的总时限，超过后向应用报告失败。"
- term: in-flight
  en: "in-flight requests"
  zh_term: "在途请求"
  en_text: "Requests that have been sent on a connection and have not received a response yet."
  zh_text: "在一条连接上已发出、尚未得到响应的请求。"
- term: linger
  en: "linger.ms"
  zh_term: "攒批等待时间（linger.ms）"
  en_text: "How long a producer waits for more records before it sends a batch that is not full."
  zh_text: "批次未满时，生产者为等待更多消息而推迟发送的时间。"
- term: partitioner
  en: "partitioner"
  zh_term: "分区器"
  en_text: "The producer component that chooses each record's partition: by the hash of its key, round-robin, or by sticking to one partition for a while. An application can also specify the partition."
  zh_text: "为每条消息选择分区的规则：按键的哈希、直接指定、轮流，或放进当前打开的批次。"
- term: idempotent-producer
  en: "idempotent producer"
  zh_term: "幂等生产者"
  en_text: "A producer that gives each batch a sequence number, so the leader can detect a retry and avoid appending a duplicate."
  zh_text: "给批次编号的生产者；Leader 据此认出已有的批次，不再重复追加。"
- term: producer-id
  en: "producer ID (and epoch)"
  zh_term: "生产者 ID 与 epoch"
  en_text: "The ID that identifies a producer session to the brokers. Its epoch is a version number. Sequence numbers are valid only within one ID and epoch."
  zh_text: "一个生产者会话的编号及其版本；序列号在会话之内计数。"
- term: sequence-number
  en: "sequence number"
  zh_term: "序列号"
  en_text: "A counter for the records that one producer sends to one partition. The leader uses it to detect duplicates and gaps."
  zh_text: "某个生产者在某个分区内的消息计数；记得上一个编号的，就能发现重复或缺口。"
- term: controller
  en: "controller"
  zh_term: "控制器"
  en_text: "The node that elects partition leaders and records every change to the cluster's metadata."
  zh_text: "负责选定 Leader、并记录集群一切变更的节点。"
- term: quorum
  en: "quorum (of controllers)"
  zh_term: "仲裁组（控制器）"
  en_text: "The controllers that elect the active one among themselves and replicate the metadata log. A majority of them must be running."
  zh_text: "一组控制器：它们从中选出当前控制器，并复制元数据日志。必须有过半数在运行。"
- term: reassignment
  en: "reassignment (of a partition)"
  zh_term: "分区迁移"
  en_text: "Moving a partition's replicas to other brokers while it stays available. The new replicas catch up before the old ones are removed."
  zh_text: "在分区保持可用的同时，把它的副本移到其他 Broker。新副本追上进度后，旧副本才被移除。"
- term: rack
  en: "rack"
  zh_term: "机架"
  en_text: "A label for brokers that can fail together, such as an availability zone. Kafka spreads a partition's replicas across racks."
  zh_text: "给可能同时故障的一批 Broker 加的标签，例如一个可用区。Kafka 会把分区的副本分散到不同机架。"
- term: leader-epoch
  en: "leader epoch"
  zh_term: "Leader epoch"
  en_text: "A number that increases with each new leader of a partition. Every batch carries the epoch of the leader that appended it."
  zh_text: "分区每换一任 Leader 就加一的编号；写在每个批次上，表明是哪一任写入的。"
- term: truncation
  en: "truncation"
  zh_term: "日志截断"
  en_text: "Removing records from the end of a replica's log, typically because the new leader does not have them."
  zh_text: "副本把自己日志末尾、新 Leader 没有的部分截掉。"
- term: unclean-election
  en: "unclean leader election"
  zh_term: "不干净的 Leader 选举（Unclean Leader Election）"
  en_text: "Electing an out-of-sync replica as leader because no safe candidate is available. The partition becomes available again, but acknowledged records may be lost."
  zh_text: "没有更合适的存活副本时，让可能缺少已确认消息的副本当 Leader：分区恢复可用，但可能丢消息。"
- term: elr
  en: "eligible leader replicas (ELR)"
  zh_term: "合格 Leader 副本（ELR）"
  en_text: "Replicas that have left the ISR but are known to have every committed record. They can still be safely elected leader."
  zh_text: "已离开同步副本集合、但确知拥有全部已提交消息的副本，仍可安全当选。"
- term: fencing
  en: "fencing"
  zh_term: "fencing（屏蔽过期节点）"
  en_text: "Blocking a node whose state may be stale. A fenced node cannot be a leader, and its requests are rejected."
  zh_text: "把可能已过期的节点挡在外面：它不能当 Leader，它的请求会被拒绝。"
- term: zombie
  en: "zombie"
  zh_term: "僵尸实例（zombie）"
  en_text: "A process that is presumed to have failed and has been replaced, but keeps working as if it were still the owner."
  zh_text: "大家都以为它已失效、它却仍照旧工作的进程。"
- term: auto-offset-reset
  en: "auto.offset.reset"
  zh_term: "偏移量重置策略（auto.offset.reset）"
  en_text: "Where a consumer starts when it has no valid offset: at the earliest record, at the end of the log (latest, the default) or a given duration ago. With none, it throws an exception."
  zh_text: "消费者没有有效位置时从哪里开始：最早、最新、某段时间之前，或者报错。默认是最新（latest）。"
- term: committed-offset
  en: "committed offset"
  zh_term: "已提交的偏移量"
  en_text: "The offset at which a group resumes reading a partition: the last processed offset plus one. The group coordinator stores it in the internal topic __consumer_offsets."
  zh_text: "消费者组在某个分区继续读取的起点：即最后处理的那条加一。由组协调者保存在内部主题 __consumer_offsets 里。"
- term: commit
  en: "offset commit"
  zh_term: "提交偏移量（消费确认）"
  en_text: "A consumer's request to store its group's progress. Committing before processing risks loss; committing after it risks duplicates."
  zh_text: "消费者声明“到此为止已完成”的方式；在处理之前还是之后提交，决定了出错时是丢失还是重复。"
- term: lag
  en: "consumer lag"
  zh_term: "消息积压（Lag）"
  en_text: "The number of records between a group's committed offset and the end of the partition."
  zh_text: "消费者组已提交的偏移量与分区末端之间还差多少条消息。"
- term: group-coordinator
  en: "group coordinator"
  zh_term: "组协调者"
  en_text: "The broker that manages a group's membership and committed offsets. It is the leader of the group's partition of __consumer_offsets."
  zh_text: "管理某个组的成员及已提交偏移量的 Broker，即该组所属 __consumer_offsets 分区的 Leader。"
- term: rebalance
  en: "rebalance"
  zh_term: "重平衡（再均衡）"
  en_text: "Reassigning partitions among a group's members after the members or partitions change."
  zh_text: "成员或分区增减后，在组内重新分配分区。"
- term: generation
  en: "generation"
  zh_term: "组世代（generation）"
  en_text: "A number that increases with every rebalance. Offset commits from an older generation are rejected."
  zh_text: "每次重平衡递增的编号；来自旧世代的提交会被拒绝。"
- term: session-timeout
  en: "session timeout"
  zh_term: "会话超时"
  en_text: "How long the group coordinator waits for a member's heartbeat before it removes the member from the group."
  zh_text: "成员多久没有心跳，协调者就判定它已失效。"
- term: max-poll-interval
  en: "max.poll.interval.ms"
  zh_term: "max.poll.interval.ms（两次 poll 的最长间隔）"
  en_text: "The maximum time between two calls to poll(). A consumer that takes longer leaves the group."
  zh_text: "消费者两次 poll 之间允许的最长时间，超过就会被移出组。"
- term: share-group
  en: "share group"
  zh_term: "共享组"
  en_text: "A group whose members can read the same partition, and acknowledge each record separately. Since Kafka 4.2."
  zh_text: "成员可以读同一个分区、逐条确认消息的组。Kafka 4.2 起提供。"
- term: acquisition-lock
  en: "acquisition lock"
  zh_term: "获取锁"
  en_text: "Reserves a record for one member of a share group, until it acknowledges the record or the lock expires."
  zh_text: "把一条消息保留给共享组的一个成员，直到它确认消息或者锁过期。"
- term: delivery-count
  en: "delivery count"
  zh_term: "投递次数"
  en_text: "How often a share group has delivered a record. At the limit, five by default, a record that is not accepted is archived."
  zh_text: "共享组投递一条消息的次数。达到上限（默认五次）仍未被确认的消息会被归档。"
- term: static-membership
  en: "static membership"
  zh_term: "静态成员"
  en_text: "Giving a group member a fixed ID (group.instance.id), so it can restart within its session timeout without a rebalance."
  zh_text: "有固定名字的成员，在会话超时内重启不会引发重平衡。"
- term: at-most-once
  en: "at most once"
  zh_term: "至多一次"
  en_text: "A record never takes effect twice, but after a failure it may not take effect at all."
  zh_text: "消息不会生效两次；但出故障时可能一次也不生效。"
- term: at-least-once
  en: "at least once"
  zh_term: "至少一次"
  en_text: "A record is never skipped, but after a failure it may take effect more than once."
  zh_text: "消息不会漏掉；但出故障时可能再次生效。"
- term: exactly-once
  en: "exactly once"
  zh_term: "精确一次"
  en_text: "Each record takes effect once, with no loss and no duplicates. The guarantee always has a limited scope."
  zh_text: "每条消息恰好生效一次。它只在说明白的边界之内成立。"
- term: inbox
  en: "inbox (deduplication table)"
  zh_term: "去重表（inbox）"
  en_text: "A table of unique message IDs that a consumer uses to detect duplicates. It writes each ID in the same database transaction as the side effect."
  zh_text: "带唯一消息 ID 的表，与业务效果写在同一数据库事务里，从而发现重复消息。"
- term: outbox
  en: "transactional outbox"
  zh_term: "本地消息表（outbox）"
  en_text: "A table in which an application stores outgoing messages, in the same transaction as its data. A relay publishes them later."
  zh_text: "应用把待发消息与业务数据写在同一事务里的表，再由转发程序发送。"
- term: async-processing
  en: "asynchronous processing"
  zh_term: "异步处理"
  en_text: "Responding immediately and sending a message so that less urgent work is done later."
  zh_text: "立即响应，把不紧急的事交给消息稍后处理。"
- term: decoupling
  en: "decoupling"
  zh_term: "解耦"
  en_text: "The producer does not know its consumers, so they can be added, stop or slow down without affecting it."
  zh_text: "发送方不关心谁来读，消费者可以新增、停止或变慢，而发送方不受影响。"
- term: peak-shaving
  en: "load leveling (peak shaving)"
  zh_term: "削峰填谷"
  en_text: "Using a queue to absorb a traffic spike, so consumers can work through it at a steady rate."
  zh_text: "队列先接住突发流量，再以平稳的速度把它消化到随后的空闲时段。"
- term: poison-message
  en: "poison message"
  zh_term: "毒丸消息"
  en_text: "A record that fails every time it is processed and blocks the records after it."
  zh_text: "每次处理都失败、并堵住后面所有消息的那一条。"
- term: dead-letter-queue
  en: "dead letter queue"
  zh_term: "死信队列"
  en_text: "A topic for records that could not be processed."
  zh_text: "存放无法处理的消息的主题。"
- term: backpressure
  en: "backpressure"
  zh_term: "背压"
  en_text: "Slowing a producer down when a buffer is full, instead of dropping its data."
  zh_text: "缓冲区满时让发送方慢下来，而不是丢弃数据。"
- term: page-cache
  en: "page cache"
  zh_term: "页缓存"
  en_text: "Memory in which the operating system caches file data. It survives a process crash, but not a power loss."
  zh_text: "操作系统存放文件页的内存：进程被杀后仍在，断电就没了。"
- term: write-behind
  en: "write-behind"
  zh_term: "延迟写（write-behind）"
  en_text: "The operating system completes a write in memory and later flushes many writes to disk together. A power loss destroys data that has not been flushed."
  zh_text: "操作系统写进内存就算完成，稍后再把许多内容一起写到磁盘。断电会丢掉还没落盘的部分。"
- term: read-ahead
  en: "read-ahead"
  zh_term: "预读"
  en_text: "When a file is read sequentially, the operating system loads the next blocks into memory before they are requested."
  zh_text: "按顺序读文件时，操作系统会在你要之前，先把下一块读进内存。"
- term: zero-copy
  en: "zero-copy (sendfile)"
  zh_term: "零拷贝（sendfile）"
  en_text: "Sending log data from the page cache to the network with sendfile, without copying it into the broker process. Disk to NIC takes two copies instead of four. It applies only to fetches, and only without TLS."
  zh_text: "用 sendfile 把日志数据从页缓存直接发到网络，不经过 Broker 进程的内存。从磁盘到网卡的拷贝由四次减为两次。只用于拉取，且不能启用 TLS。"
- term: b-tree
  en: "B-tree"
  zh_term: "B 树"
  en_text: "The sorted tree in which most databases store rows and indexes. Lookups take O(log n) steps, and inserts can cause random I/O."
  zh_text: "多数数据库存放行和索引的有序树。查找需要 O(log n) 步；插入可能带来随机读写。"
- term: fsync
  en: "fsync (flush)"
  zh_term: "刷盘（fsync）"
  en_text: "A system call that flushes a file's data to disk, so it survives a power loss."
  zh_text: "强制把已写内容真正写到磁盘上，使它在断电后仍在。"
- term: virtual-time
  en: "virtual time"
  zh_term: "虚拟时间"
  en_text: "The simulation's clock. One simulated millisecond can take several seconds on screen."
  zh_text: "模拟世界的时钟；其中的一毫秒，在屏幕上可以放慢成几秒。"
- term: seed
  en: "seed"
  zh_term: "随机种子"
  en_text: "The number that determines every random choice in a run. The same scenario and seed always produce the same run."
  zh_text: "一次运行中所有随机性的来源：场景相同、种子相同，运行就完全相同。"
- term: fault
  en: "fault"
  zh_term: "故障"
  en_text: "A failure that you or the scenario inject, such as a crash, a network partition or a lost response."
  zh_text: "对这个世界动的手脚：宕机、断网、丢失响应等，由场景安排，或由你动手。"
- term: trace
  en: "trace"
  zh_term: "轨迹"
  en_text: "The record of every event in a run, with its time and cause."
  zh_text: "一次运行中发生的每一个事件，都带有时间和起因。"
- term: branch
  en: "branch"
  zh_term: "分支"
  en_text: "An alternative run that starts at the point where you took an action. The original run is kept."
  zh_text: "从你动手的那一刻起，运行的另一种走向；原来的走向仍然保留。"
- term: transaction
  en: "transaction"
  zh_term: "事务"
  en_text: "Records in any partitions, and consumer offsets, that a producer commits or aborts together."
  zh_text: "生产者一起提交或一起中止的一组消息（可跨分区）和消费偏移量。"
- term: transaction-marker
  en: "transaction marker"
  zh_term: "事务标记"
  en_text: "A control record that says whether a producer's preceding records in a partition are committed or aborted."
  zh_text: "一条控制消息，说明某个生产者在该分区里之前的消息是已提交还是已中止。"
- term: last-stable-offset
  en: "last stable offset (LSO)"
  zh_term: "LSO"
  en_text: "The first offset of the earliest open transaction, or else the high watermark. A read_committed consumer stops there."
  zh_text: "最早的未结束事务的第一个偏移量；没有这样的事务时等于高水位。read_committed 消费者只能读到这里。"
- term: isolation-level
  en: "isolation level"
  zh_term: "隔离级别"
  en_text: "Whether a consumer gets only committed transactions (read_committed) or all records (read_uncommitted)."
  zh_text: "消费者只读取已提交的事务（read_committed），还是读取所有消息（read_uncommitted）。"
- term: producer-fencing
  en: "producer fencing"
  zh_term: "生产者屏蔽"
  en_text: "A new producer with the same transactional.id gets a higher epoch, so brokers reject the old one."
  zh_text: "使用同一 transactional.id 的新生产者得到更高的 epoch，Broker 因此拒绝旧的生产者。"
- term: verdict
  en: "verdict"
  zh_term: "结论"
  en_text: "Whether each check had the expected result, with the records that prove it."
  zh_text: "每项检查是否符合预期，并给出作为证据的消息。"
- term: vacuous
  en: "vacuous"
  zh_term: "空转（不算数）"
  en_text: "Describes a fault or action that affected nothing. A check that passes after it proves nothing."
  zh_text: "指没有影响到任何东西的故障或操作；这样得到的“没问题”什么也证明不了。"
- term: promise
  en: "guarantee"
  zh_term: "保证（承诺）"
  en_text: "A property that the configuration ensures, such as no loss of acknowledged records. A run can violate only the guarantees that its configuration gives."
  zh_text: "所选配置给出的保证；只有承诺过的，才谈得上被违背。"
- term: invariant
  en: "invariant"
  zh_term: "不变量"
  en_text: "A condition on the system's internal state that must hold after every event. A violation is a bug."
  zh_text: "关于系统内部的断言，每个事件之后都必须成立，否则就是系统有错。"
