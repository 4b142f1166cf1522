# The words of the product, in the order in which a learner meets them. Lessons link them as [[term]].
# term: id · en, zh_term: the name on screen · en_text, zh_text: what it is, in a sentence or two.
# In Chinese 消息 is always a record; what flies between nodes is 请求/响应. "Committed" never stands
# alone: it is a record, an offset or a transaction that is committed.
- term: broker
  en: "broker"
  zh_term: "Broker（服务节点）"
  en_text: "A server of the cluster. It keeps partitions on its disk and answers producers and consumers."
  zh_text: "集群里的一台服务器：把分区存在自己的磁盘上，并响应生产者和消费者。"
- term: topic
  en: "topic"
  zh_term: "主题"
  en_text: "The name under which records are sent and read. A topic is split into partitions."
  zh_text: "收发消息时使用的名字；一个主题分成若干个分区。"
- term: partition
  en: "partition"
  zh_term: "分区"
  en_text: "One log of a topic. Records keep their order inside a partition and nowhere else."
  zh_text: "主题的一份日志。只有在同一个分区内，消息才保持先后顺序。"
- term: record
  en: "record (message)"
  zh_term: "消息（记录）"
  en_text: "What a producer sends and a consumer reads: key, value, timestamp, headers. Here shop/3 is the third record that the shop sent."
  zh_text: "生产者发送、消费者读取的内容：键、值、时间戳和消息头。shop/3 表示 shop 发出的第 3 条消息。"
- term: record-batch
  en: "record batch"
  zh_term: "消息批次"
  en_text: "Records of one partition that travel and are stored together, nearly unchanged from the producer to the consumer."
  zh_text: "同一分区的若干条消息打成一包，一起传输和存储；从生产者到消费者，内容几乎不变。"
- term: request
  en: "request / response"
  zh_term: "请求 / 响应"
  en_text: "What flies between two nodes. A Produce request carries record batches; its response says what became of them."
  zh_text: "两个节点之间往来的报文。生产请求携带消息批次，对应的响应说明写入结果。"
- term: key
  en: "key"
  zh_term: "消息键"
  en_text: "The part of a record by which its partition is usually chosen: equal keys go to the same partition."
  zh_text: "消息中通常用来选择分区的部分：键相同的消息进入同一个分区。"
- term: timestamp
  en: "timestamp"
  zh_term: "时间戳"
  en_text: "The time a record carries: when the producer made it or, by a setting of the topic, when the leader appended it."
  zh_text: "消息携带的时间：默认是生产者创建消息的时间，也可按主题设置为 Leader 追加的时间。"
- term: offset
  en: "offset"
  zh_term: "偏移量（位移）"
  en_text: "The place of a record in its partition, counted from 0. The leader gives it when it appends the record."
  zh_text: "消息在分区中的位置，从 0 数起；由 Leader 在追加时分配。"
- term: producer
  en: "producer"
  zh_term: "生产者"
  en_text: "A client that sends records and learns from the answers which of them were written."
  zh_text: "发送消息的客户端，并从响应得知哪些消息已写入。"
- term: consumer
  en: "consumer"
  zh_term: "消费者"
  en_text: "A client that asks for records and handles them at its own pace."
  zh_text: "主动拉取消息、按自己的节奏处理的客户端。"
- term: consumer-group
  en: "consumer group"
  zh_term: "消费者组"
  en_text: "Consumers that share the work of a topic: each partition is assigned to one member of the group, and every group reads for itself."
  zh_text: "分担同一主题工作的一组消费者：每个分区只分配给组内一个成员，而每个组各读各的，互不影响。"
- term: pull
  en: "pull and long poll"
  zh_term: "拉取与长轮询"
  en_text: "The reader asks, the broker never pushes. If there is nothing new, the broker keeps the request until there is, or until the wait is over."
  zh_text: "由消费者发起请求，Broker 从不主动推送；暂无新数据时，Broker 先留住请求，直到有数据或等待超时。"
- term: position
  en: "position"
  zh_term: "消费位置"
  en_text: "The offset that a consumer will read next. It lives in the consumer's memory only."
  zh_text: "消费者下一条要读的偏移量，只保存在消费者的内存里。"
- term: effect
  en: "effect"
  zh_term: "业务效果"
  en_text: "What handling a record does to the world outside: a charge, an e-mail, a row in a table."
  zh_text: "处理一条消息对外部世界产生的结果：扣一次款、发一封邮件、写一行数据。"
- term: log
  en: "log"
  zh_term: "日志"
  en_text: "A sequence that grows only at its end. It can be read from any place, and reading removes nothing."
  zh_text: "只在末尾增长的序列；可以从任意位置读取，读取不会删除任何内容。"
- term: log-end-offset
  en: "log end offset (LEO)"
  zh_term: "日志末端偏移量（LEO）"
  en_text: "The offset that the next record of this replica will get, so one more than its last."
  zh_text: "该副本下一条消息将得到的偏移量，即最后一条的偏移量加一。"
- term: log-start-offset
  en: "log start offset"
  zh_term: "日志起始偏移量"
  en_text: "The first offset that can still be read; whatever lay before it has been deleted."
  zh_text: "仍能读到的第一个偏移量；更早的消息已被删除。"
- term: retention
  en: "retention"
  zh_term: "保留时间（retention）"
  en_text: "How long a topic keeps its records (retention.ms), or how many bytes of them (retention.bytes). Whether anybody has read them does not matter."
  zh_text: "主题把消息保存多久（retention.ms），或者保存多少字节（retention.bytes）；有没有人读过不影响。"
- term: log-segment
  en: "log segment"
  zh_term: "日志段"
  en_text: "One of the files in which a log lies on the disk. Records are written to the last one; old ones are deleted whole."
  zh_text: "日志在磁盘上分成的一个个文件。新消息只写进最后一段；旧的整段删除。"
- term: offset-index
  en: "offset index"
  zh_term: "偏移量索引"
  en_text: "A small file beside each log segment: for every few kilobytes, which offset lies where. Who looks for an offset begins there."
  zh_text: "每个日志段旁边的小文件：每隔几 KB 记下哪个偏移量在哪里。找偏移量时，从那里读起。"
- term: log-compaction
  en: "log compaction"
  zh_term: "日志压实"
  en_text: "Cleaning by key: of all records with the same key the log keeps the last. What is left keeps its offset."
  zh_text: "按键清理：同一个键的消息，日志只保留最后一条；留下的消息偏移量不变。"
- term: tombstone
  en: "tombstone"
  zh_term: "墓碑消息（tombstone）"
  en_text: "A record with a key and no value. In a compacted log it deletes what its key had, and goes itself after a while."
  zh_text: "有键而没有值的消息。在压实的日志里，它删掉这个键原有的消息，过一阵子自己也会被清掉。"
- term: replica
  en: "replica"
  zh_term: "副本"
  en_text: "A copy of a partition on one broker."
  zh_text: "分区在某个 Broker 上的一份拷贝。"
- term: leader
  en: "leader"
  zh_term: "Leader（领导者副本）"
  en_text: "The replica that takes the writes of a partition. The others copy from it."
  zh_text: "分区中负责接受写入的副本，其他副本都从它那里复制。"
- term: follower
  en: "follower"
  zh_term: "Follower（跟随者副本）"
  en_text: "A replica that copies by fetching from the leader, and may take over from it."
  zh_text: "向 Leader 拉取数据进行复制的副本，必要时可以接替 Leader。"
- term: replication-factor
  en: "replication factor"
  zh_term: "副本因子（副本数）"
  en_text: "How many replicas a partition has, the leader included."
  zh_text: "一个分区共有几个副本，Leader 也算在内。"
- term: isr
  en: "in-sync replicas (ISR)"
  zh_term: "同步副本集合（ISR）"
  en_text: "The leader and the followers that keep up with it. The set changes: whoever falls behind for too long is taken out."
  zh_text: "Leader 以及跟得上它的 Follower。这个集合会变化：落后太久的副本会被移出。"
- term: min-isr
  en: "min.insync.replicas"
  zh_term: "最小同步副本数（min.insync.replicas）"
  en_text: "How small the in-sync set may be. Below it the leader refuses writes with acks=all, and takes others, which no consumer sees until the set has grown again."
  zh_text: "同步副本集合的下限。低于它时，Leader 拒绝 acks=all 的写入；其他写入照收，但要等集合恢复后消费者才能读到。"
- term: high-watermark
  en: "high watermark (HW)"
  zh_term: "高水位（HW）"
  en_text: "Every in-sync replica has all records below it. Consumers cannot read beyond it."
  zh_text: "它之下的消息，所有同步副本都有。消费者读不到它之上的消息。"
- term: committed-record
  en: "committed record"
  zh_term: "已提交的消息"
  en_text: "A record below the high watermark. Not the same thing as a committed offset or a committed transaction."
  zh_text: "位于高水位之下的消息；与“已提交的偏移量”“已提交的事务”是三回事。"
- term: acks
  en: "acks"
  zh_term: "acks（确认级别）"
  en_text: "What the producer waits for before it counts a record as written: nothing (0), the leader (1), all in-sync replicas (all)."
  zh_text: "生产者要等到什么才算写成：不等（0）、Leader 写入（1）、全部同步副本写入（all）。"
- term: acknowledged
  en: "acknowledged record"
  zh_term: "已确认的消息"
  en_text: "A record of which the producer was told that it succeeded. If it is lost, a promise is broken."
  zh_text: "生产者已得知写入成功的消息；丢了它就是违背承诺。"
- term: unknown-outcome
  en: "unknown outcome"
  zh_term: "结果未知"
  en_text: "No answer came. The record may be in the log or not, and the sender cannot tell."
  zh_text: "没等到响应：消息可能已在日志里，也可能没有，发送方无从分辨。"
- term: retry
  en: "retry"
  zh_term: "重试"
  en_text: "Sending a batch again after a temporary error or no answer. If the first try was written after all, it may be there twice."
  zh_text: "遇到临时错误或没等到响应时再发一次；如果第一次其实已写入，就可能出现两份。"
- term: delivery-timeout
  en: "delivery.timeout.ms"
  zh_term: "投递超时（delivery.timeout.ms）"
  en_text: "How long a producer keeps trying for one record, retries included, before it reports a failure to the application."
  zh_text: "生产者为一条消息持续尝试（含重试）的总时限，超过后向应用报告失败。"
- term: in-flight
  en: "requests in flight"
  zh_term: "在途请求"
  en_text: "Requests sent and not yet answered on one connection."
  zh_text: "在一条连接上已发出、尚未得到响应的请求。"
- term: linger
  en: "linger.ms"
  zh_term: "攒批等待时间（linger.ms）"
  en_text: "How long a producer waits for more records before it sends a batch that is not full."
  zh_text: "批次未满时，生产者为等待更多消息而推迟发送的时间。"
- term: partitioner
  en: "partitioner"
  zh_term: "分区器"
  en_text: "The rule that chooses a partition for each record: by the hash of its key, by number, in turn, or into the batch that is open."
  zh_text: "为每条消息选择分区的规则：按键的哈希、直接指定、轮流，或放进当前打开的批次。"
- term: idempotent-producer
  en: "idempotent producer"
  zh_term: "幂等生产者"
  en_text: "A producer that numbers its batches, so that the leader recognises one that it already has and does not append it again."
  zh_text: "给批次编号的生产者；Leader 据此认出已有的批次，不再重复追加。"
- term: producer-id
  en: "producer id and epoch"
  zh_term: "生产者 ID 与 epoch"
  en_text: "The name and the edition of a producer session; sequence numbers count within it."
  zh_text: "一个生产者会话的编号及其版本；序列号在会话之内计数。"
- term: sequence-number
  en: "sequence number"
  zh_term: "序列号"
  en_text: "Counts the records of one producer in one partition. Who knows the last one notices a repeat or a gap."
  zh_text: "某个生产者在某个分区内的消息计数；记得上一个编号的，就能发现重复或缺口。"
- term: controller
  en: "controller"
  zh_term: "控制器"
  en_text: "The node that chooses leaders and keeps the record of every change of the cluster."
  zh_text: "负责选定 Leader、并记录集群一切变更的节点。"
- term: leader-epoch
  en: "leader epoch"
  zh_term: "Leader epoch"
  en_text: "A number that rises with each new leader of a partition. It stands on every batch and tells who wrote it."
  zh_text: "分区每换一任 Leader 就加一的编号；写在每个批次上，表明是哪一任写入的。"
- term: truncation
  en: "truncation"
  zh_term: "日志截断"
  en_text: "A replica cuts off the end of its log that its new leader does not have."
  zh_text: "副本把自己日志末尾、新 Leader 没有的部分截掉。"
- term: unclean-election
  en: "unclean leader election"
  zh_term: "不干净的 Leader 选举（Unclean Leader Election）"
  en_text: "Making a replica the leader that may lack acknowledged records, because no better one is alive. The partition is usable again, and records may be lost."
  zh_text: "没有更合适的存活副本时，让可能缺少已确认消息的副本当 Leader：分区恢复可用，但可能丢消息。"
- term: elr
  en: "eligible leader replicas (ELR)"
  zh_term: "合格 Leader 副本（ELR）"
  en_text: "Replicas that have left the in-sync set but are known to hold every committed record; they may still be elected safely."
  zh_text: "已离开同步副本集合、但确知拥有全部已提交消息的副本，仍可安全当选。"
- term: fencing
  en: "fencing"
  zh_term: "fencing（隔离过期节点）"
  en_text: "Shutting out a node that may be out of date: it may not lead, and its requests are refused."
  zh_text: "把可能已过期的节点挡在外面：它不能当 Leader，它的请求会被拒绝。"
- term: zombie
  en: "zombie"
  zh_term: "僵尸实例（zombie）"
  en_text: "A process that everybody has given up and that goes on as if it were still in charge."
  zh_text: "大家都以为它已失效、它却仍照旧工作的进程。"
- term: auto-offset-reset
  en: "auto.offset.reset"
  zh_term: "偏移量重置策略（auto.offset.reset）"
  en_text: "Where a consumer begins when it has no valid position: at the earliest record, the latest, one of a certain age, or with an error."
  zh_text: "消费者没有有效位置时从哪里开始：最早、最新、某段时间之前，或者报错。默认是最新（latest）。"
- term: committed-offset
  en: "committed offset"
  zh_term: "已提交的偏移量"
  en_text: "The offset stored for a group from which its next owner of the partition will go on: last processed plus one."
  zh_text: "为消费者组保存的偏移量，分区的下一任消费者从这里继续：即最后处理的那条加一。"
- term: commit
  en: "offset commit"
  zh_term: "提交偏移量（消费确认）"
  en_text: "The consumer's way of saying \"done up to here\"; whether it comes before or after processing decides between loss and repetition."
  zh_text: "消费者声明“到此为止已完成”的方式；在处理之前还是之后提交，决定了出错时是丢失还是重复。"
- term: lag
  en: "consumer lag"
  zh_term: "消息积压（Lag）"
  en_text: "How many records are still between a group's committed offset and the end of the partition."
  zh_text: "消费者组已提交的偏移量与分区末端之间还差多少条消息。"
- term: group-coordinator
  en: "group coordinator"
  zh_term: "组协调者"
  en_text: "The broker that keeps a group's members and committed offsets; it leads that group's partition of __consumer_offsets."
  zh_text: "管理某个组的成员及已提交偏移量的 Broker，即该组所属 __consumer_offsets 分区的 Leader。"
- term: rebalance
  en: "rebalance"
  zh_term: "重平衡（再均衡）"
  en_text: "Sharing out the partitions of a group again because members or partitions have come or gone."
  zh_text: "成员或分区增减后，在组内重新分配分区。"
- term: generation
  en: "generation"
  zh_term: "组世代（generation）"
  en_text: "A number that rises with every rebalance; commits from an older one are refused."
  zh_text: "每次重平衡递增的编号；来自旧世代的提交会被拒绝。"
- term: session-timeout
  en: "session timeout"
  zh_term: "会话超时"
  en_text: "How long a member may stay silent before the coordinator counts it as dead."
  zh_text: "成员多久没有心跳，协调者就判定它已失效。"
- term: max-poll-interval
  en: "max.poll.interval.ms"
  zh_term: "max.poll.interval.ms（两次 poll 的最长间隔）"
  en_text: "How long a consumer may take between two polls before it is put out of the group."
  zh_text: "消费者两次 poll 之间允许的最长时间，超过就会被移出组。"
- term: static-membership
  en: "static membership"
  zh_term: "静态成员"
  en_text: "A member with a fixed name that may restart within its session timeout without a rebalance."
  zh_text: "有固定名字的成员，在会话超时内重启不会引发重平衡。"
- term: at-most-once
  en: "at most once"
  zh_term: "至多一次"
  en_text: "A record never takes effect twice; after a failure it may not take effect at all."
  zh_text: "消息不会生效两次；但出故障时可能一次也不生效。"
- term: at-least-once
  en: "at least once"
  zh_term: "至少一次"
  en_text: "A record is never left out; after a failure it may take effect again."
  zh_text: "消息不会漏掉；但出故障时可能再次生效。"
- term: exactly-once
  en: "exactly once"
  zh_term: "精确一次"
  en_text: "Each record takes effect once, no more and no less. It is true only within limits that have to be stated."
  zh_text: "每条消息恰好生效一次。它只在说明白的边界之内成立。"
- term: inbox
  en: "inbox (deduplication table)"
  zh_term: "去重表（inbox）"
  en_text: "A table with a unique message id, written in the same database transaction as the effect, so that a repeat is noticed."
  zh_text: "带唯一消息 ID 的表，与业务效果写在同一数据库事务里，从而发现重复消息。"
- term: outbox
  en: "transactional outbox"
  zh_term: "本地消息表（outbox）"
  en_text: "A table in which the application stores what it is to send, in the same transaction as its data; a relay sends it later."
  zh_text: "应用把待发消息与业务数据写在同一事务里的表，再由转发程序发送。"
- term: async-processing
  en: "asynchronous processing"
  zh_term: "异步处理"
  en_text: "Answering at once and leaving what is not urgent to a message."
  zh_text: "立即响应，把不紧急的事交给消息稍后处理。"
- term: decoupling
  en: "decoupling"
  zh_term: "解耦"
  en_text: "The sender does not know who reads, so readers can be added, stopped or be slow without touching it."
  zh_text: "发送方不关心谁来读，消费者可以新增、停止或变慢，而发送方不受影响。"
- term: peak-shaving
  en: "peak shaving and valley filling"
  zh_term: "削峰填谷"
  en_text: "A queue takes in a burst at once and hands it on at a steady rate into the quiet time that follows."
  zh_text: "队列先接住突发流量，再以平稳的速度把它消化到随后的空闲时段。"
- term: poison-message
  en: "poison message"
  zh_term: "毒丸消息"
  en_text: "A record whose processing fails every time and holds up all that follow."
  zh_text: "每次处理都失败、并堵住后面所有消息的那一条。"
- term: dead-letter-queue
  en: "dead letter queue"
  zh_term: "死信队列"
  en_text: "A topic to which records that could not be processed are put aside."
  zh_text: "存放无法处理的消息的主题。"
- term: backpressure
  en: "backpressure"
  zh_term: "背压"
  en_text: "A full buffer slows the sender down instead of dropping what it sends."
  zh_text: "缓冲区满时让发送方慢下来，而不是丢弃数据。"
- term: page-cache
  en: "page cache"
  zh_term: "页缓存"
  en_text: "Memory in which the operating system keeps pages of files. It outlives a killed process, but not a power loss."
  zh_text: "操作系统存放文件页的内存：进程被杀后仍在，断电就没了。"
- term: write-behind
  en: "write-behind"
  zh_term: "后写"
  en_text: "The operating system answers a write from memory and takes it to the disk later, many together. A power loss takes what has not got there."
  zh_text: "操作系统写进内存就算完成，稍后再把许多内容一起写到磁盘。断电会丢掉还没落盘的部分。"
- term: read-ahead
  en: "read-ahead"
  zh_term: "预读"
  en_text: "Who reads a file in order finds the next piece in memory: the operating system has fetched it before it was asked for."
  zh_text: "按顺序读文件时，操作系统会在你要之前，先把下一块读进内存。"
- term: b-tree
  en: "B-tree"
  zh_term: "B 树"
  en_text: "The form in which a database keeps its rows: always sorted, so that each has its place. Quick to search; a new row goes wherever it belongs."
  zh_text: "数据库存放各行数据的结构：始终有序，每行都有自己的位置。查找快；新的一行要放到它该在的地方。"
- term: fsync
  en: "fsync (flush)"
  zh_term: "刷盘（fsync）"
  en_text: "Forcing what was written onto the disk itself, so that it outlives a power loss."
  zh_text: "强制把已写内容真正写到磁盘上，使它在断电后仍在。"
- term: virtual-time
  en: "virtual time"
  zh_term: "虚拟时间"
  en_text: "The clock of the simulated world. A thousandth of a second of it may take seconds on the screen."
  zh_text: "模拟世界的时钟；其中的一毫秒，在屏幕上可以放慢成几秒。"
- term: seed
  en: "seed"
  zh_term: "随机种子"
  en_text: "The number from which everything random in a run is drawn: same scenario, same seed, same run."
  zh_text: "一次运行中所有随机性的来源：场景相同、种子相同，运行就完全相同。"
- term: fault
  en: "fault"
  zh_term: "故障"
  en_text: "Something that is done to the world: a crash, a cut line, a lost response. By the scenario, or by you."
  zh_text: "对这个世界动的手脚：宕机、断网、丢失响应等，由场景安排，或由你动手。"
- term: trace
  en: "trace"
  zh_term: "轨迹"
  en_text: "Everything that happened in a run, event by event, each with its time and its cause."
  zh_text: "一次运行中发生的每一个事件，都带有时间和起因。"
- term: branch
  en: "branch"
  zh_term: "分支"
  en_text: "Another continuation of a run from a moment at which you did something. The first one is kept."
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
  en: "last stable offset"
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
  zh_term: "生产者隔离"
  en_text: "A new producer with the same transactional.id gets a higher epoch, so brokers reject the old one."
  zh_text: "使用同一 transactional.id 的新生产者得到更高的 epoch，Broker 因此拒绝旧的生产者。"
- term: verdict
  en: "verdict"
  zh_term: "结论"
  en_text: "Whether each check came out as expected, with the records that prove it."
  zh_text: "每项检查是否符合预期，并给出作为证据的消息。"
- term: vacuous
  en: "vacuous"
  zh_term: "空转（不算数）"
  en_text: "Said of a fault or an act that touched nothing. What holds after it has not been tested."
  zh_text: "指没有影响到任何东西的故障或操作；这样得到的“没问题”什么也证明不了。"
- term: promise
  en: "promise"
  zh_term: "承诺"
  en_text: "A guarantee that the chosen settings give. Only what was promised can be broken."
  zh_text: "所选配置给出的保证；只有承诺过的，才谈得上被违背。"
- term: invariant
  en: "invariant"
  zh_term: "不变量"
  en_text: "A statement about the inside of the system that holds after every event, or the system is wrong."
  zh_text: "关于系统内部的断言，每个事件之后都必须成立，否则就是系统有错。"
