// Part of the message catalog (catalog.inc). "Why": facts of the trace, in the past tense. Each is
// used as a sentence and as a clause.

// What interrupted a node. These fill the placeholder {event}.
MESSAGE(past_crashed, "{node} crashed", "{node} 宕机了")
MESSAGE(past_power_lost, "{node} lost power", "{node} 断电了")
MESSAGE(past_exited, "{node} shut down", "{node} 关闭了")
MESSAGE(past_halted, "{node} halted after a disk failure", "{node} 因磁盘故障停机了")
MESSAGE(past_paused, "{node} paused", "{node} 暂停了")
MESSAGE(past_disconnected, "The connections of {node} closed without a LeaveGroup request",
    "{node} 的连接关闭了，没有发送 LeaveGroup 请求")
MESSAGE(past_revoked, "{node} gave up {partition}", "{node} 交出了 {partition}")
MESSAGE(past_partition_lost, "{node} lost {partition}", "{node} 失去了 {partition}")
MESSAGE(past_poll_overdue,
    "{node} exceeded max.poll.interval.ms ({interval_ms} ms) and left the group",
    "{node} 超过 max.poll.interval.ms（{interval_ms} ms）而离开了组")
MESSAGE(past_member_left, "{client} left the group", "{client} 离开了组")
MESSAGE(past_member_expired, "The session of {client} timed out", "{client} 的会话超时了")
MESSAGE(past_member_late,
    "{client} was removed from the group for not completing a rebalance in time",
    "{client} 因没有及时完成再均衡而被移出了组")
MESSAGE(past_member_replaced, "A process with the same group.instance.id replaced {client}",
    "group.instance.id 相同的进程取代了 {client}")

// The producer.
MESSAGE(fact_broker_interrupted, "While a request with {record} was in flight, {event}",
    "带有 {record} 的请求尚未完成时，{event}")
MESSAGE(fact_ended_in_buffer, "While {record} was still in the producer's buffer, {event}",
    "{record} 还在生产者的缓冲区里时，{event}")
MESSAGE(fact_ended_in_flight, "Before {record} was acknowledged, {event}",
    "{record} 得到确认之前，{event}")
MESSAGE(fact_ended_before_send,
    "After committing the row for {record} but before sending the record, {event}",
    "{record} 的数据库记录已提交、消息还没有发送时，{event}")
MESSAGE(fact_ended_before_row,
    "After sending {record} but before committing its row (write: queue-first), {event}",
    "在发送 {record} 之后、提交对应的行之前（write: queue-first），{event}")
MESSAGE(fact_rebatched, "{node} sent {record} again in a new batch",
    "{node} 在新的批次中再次发送了 {record}")
MESSAGE(fact_sent_after_restart,
    "After its restart, {node} sent {record} again, which a broker cannot tell from a new record",
    "{node} 重启后再次发送了 {record}，Broker 无法把它与新消息区分开")
MESSAGE(fact_sent_again,
    "{node} called send() for {record} again, and even idempotence covers only the producer's own"
    " retries",
    "{node} 为 {record} 再次调用了 send()，而即使幂等也只覆盖生产者自己的重试")
MESSAGE(fact_send_failed, "send() rejected {record} with {error}",
    "send() 拒绝了 {record}：{error}")
MESSAGE(fact_send_too_large,
    "{record} is larger than max.request.size ({request} bytes) or buffer.memory ({buffer} "
    "bytes), so send() rejected it",
    "{record} 超过了 max.request.size（{request} 字节）或 buffer.memory（{buffer} 字节），被 "
    "send() 拒绝")
MESSAGE(fact_batch_exceeds_buffer,
    "batch.size ({batch} bytes) is larger than buffer.memory ({buffer} bytes), so send() rejected "
    "{record}",
    "batch.size（{batch} 字节）大于 buffer.memory（{buffer} 字节），所以 send() 拒绝了 {record}")
MESSAGE(fact_send_blocked,
    "send() waited for metadata or buffer space until max.block.ms ({block} ms) expired",
    "send() 等待元数据或缓冲区空间，直到 max.block.ms（{block} ms）超时")
MESSAGE(fact_failure_ignored, "{node} ignores the result of send() (on.failure: ignore)",
    "{node} 不检查 send() 的结果（on.failure: ignore）")
MESSAGE(fact_split,
    "The batch with {record} was larger than the topic's max.message.bytes, so {node} split it",
    "{record} 所在的批次超过了主题的 max.message.bytes，{node} 将其拆分")
MESSAGE(fact_split_in_vain,
    "Splitting did not get the batch below max.message.bytes={limit}, and the producer kept "
    "trying{size}",
    "拆分没能让批次小于 max.message.bytes={limit}，生产者不断重试{size}")
MESSAGE(fact_behind_oversized,
    "An earlier batch for {partition} exceeded max.message.bytes, and {node} kept splitting "
    "and retrying it ahead of {record}",
    "{partition} 的一个更早的批次超过了 max.message.bytes，{node} 不断拆分并重试它，{record} 只"
    "能排在后面")
MESSAGE(fact_backlog,
    "When {node} sent {record}, {ahead} of its earlier records for {partition} had no result yet",
    "{node} 发送 {record} 时，它发往 {partition} 的消息还有 {ahead} 条没有结果")
MESSAGE(fact_batch_grew,
    "{record} had waited {length} in its producer, so its batch had grown to {count} records",
    "{record} 在生产者中等待了 {length}，所以它的批次增长到了 {count} 条记录")
MESSAGE(fact_isr_too_small,
    "{node} rejected {record} with {error}, because the ISR ({isr}) was smaller than "
    "min.insync.replicas={min}",
    "ISR（{isr}）小于 min.insync.replicas={min}，{node} 以 {error} 拒绝了 {record}")
MESSAGE(fact_not_verified,
    "{node} could not confirm the transaction of {record} with its coordinator, which Kafka "
    "reports as {meaning}",
    "{node} 无法向协调者确认 {record} 的事务，Kafka 把这种情况报告为 {meaning}")
MESSAGE(fact_partition_missing,
    "{node} needed partition {number} of topic {log}, which had been created again without it "
    "(partitions: {left})",
    "{node} 需要主题 {log} 的分区 {number}，但重新创建的主题没有这个分区（分区数：{left}）")
MESSAGE(fact_rejected, "{node} rejected {record} with {meaning}",
    "{node} 拒绝了 {record}：{meaning}")
MESSAGE(fact_error_after_write, "{node} had written {record}, but responded with {meaning}",
    "{node} 已经写入 {record}，却返回了 {meaning}")
MESSAGE(fact_sequence_overtaken,
    "{node} had no state for {sender} and accepted a later batch first, so the sequence number of "
    "{record} no longer fit",
    "{node} 没有 {sender} 的状态，先接受了后面的批次，{record} 的序号因此对不上了")
MESSAGE(fact_stale_leader,
    "{node} accepted {record}, because it had not learned that {broker} was the new leader",
    "{node} 还不知道 {broker} 已是新 Leader，于是接受了 {record}")
MESSAGE(fact_failed_and_skipped, "{node} failed to process {record} and went on (on.error: skip)",
    "{node} 处理 {record} 失败，随后跳过了它（on.error: skip）")
MESSAGE(fact_no_key,
    "{record} has no key, which the compacted topic {topic} requires, so its whole batch failed",
    "{record} 没有键，而启用日志压缩的主题 {topic} 要求有键，所以整个批次失败")
MESSAGE(fact_no_key_in_batch,
    "{record} shared its batch with a record without a key, which the compacted topic {topic} "
    "rejects",
    "{record} 所在的批次里有一条没有键的消息，而启用日志压缩的主题 {topic} 不接受这样的消息")
MESSAGE(fact_sequence_lost,
    "A leader of {partition} had started without earlier batches of {sender}, so {record} did not"
    " have the sequence number that {node} expected",
    "{partition} 的 Leader 上任时缺少 {sender} 之前的批次，所以 {record} 的序列号与 {node} 期望的不符")
MESSAGE(fact_polled_after_handover,
    "{node} polled {record}, although the group had assigned {partition} to {owner}",
    "{node} 拉取了 {record}，尽管组已把 {partition} 分配给 {owner}")
MESSAGE(fact_polled_after_removal,
    "{node} polled {record} without knowing that its session had timed out",
    "{node} 拉取 {record} 时还不知道自己的会话已经超时")
MESSAGE(fact_owner_forgotten,
    "The coordinator no longer knew that {owner} had {partition}, and assigned it to {node} too",
    "协调者已不知道 {owner} 持有 {partition}，又把它分配给了 {node}")
MESSAGE(fact_silent_in_fsyncs,
    "{client} sent no heartbeats while it waited for the fsyncs of its database, so its "
    "session timed out (a real client has a thread for heartbeats)",
    "{client} 在等待数据库 fsync 期间没有发送心跳，会话因此超时（真实客户端有专门的心跳线程）")
MESSAGE(fact_rescanned,
    "{node} never polled {record}, but found it unfinished in the database and processed it "
    "(rescan: true)",
    "{node} 从未拉取 {record}，而是在数据库里发现它尚未完成，于是处理了它（rescan: true）")
MESSAGE(fact_busy_in_rejoin,
    "{client} kept processing records in the middle of a rejoin, when it sends no heartbeats, "
    "until its session expired",
    "{client} 在重新加入消费组的中途一直处理消息，这期间不发心跳，直到会话过期")
MESSAGE(fact_polled_after_leaving,
    "{node} had exceeded max.poll.interval.ms, and polled {record} on its old assignment "
    "before it rejoined the group",
    "{node} 已超过 max.poll.interval.ms，在重新加入组之前按旧的分配拉取了 {record}")
MESSAGE(fact_never_left,
    "Before the request with {record} had left the process, {event}",
    "带有 {record} 的请求还没有离开进程，{event}")
MESSAGE(fact_aged_in_producer,
    "Retention goes by a record's timestamp, and {record} had waited {length} in its producer "
    "before it was written",
    "保留策略依据消息的时间戳，而 {record} 写入之前已在生产者中等了 {length}")
MESSAGE(fact_commit_sent_early,
    "{node} sent its commit of offset {offset}{how} before it had processed {record}",
    "{node} 还没有处理 {record}，就发出了对偏移量 {offset} 的提交{how}")
MESSAGE(fact_position_forgotten,
    "The group had been at offset {before} of {partition}, but no offset was stored before the "
    "partition was assigned again",
    "消费者组原本读到了 {partition} 的偏移量 {before}，但分区重新分配之前没有保存任何偏移量")
MESSAGE(fact_inbox_expired,
    "The entry for {record} in the deduplication table had expired (ttl: {ttl})",
    "去重表中 {record} 的条目已经过期（ttl: {ttl}）")
MESSAGE(fact_inbox_checked_first,
    "The deduplication table did not have {record} when {node} checked it before processing "
    "(inbox: check-first)",
    "{node} 在处理前查询去重表时，表里没有 {record}（inbox: check-first）")
MESSAGE(fact_acked_single_replica,
    "{node} acknowledged {record} as the only replica of {partition}",
    "{node} 确认了 {record}，而它是 {partition} 唯一的副本")
MESSAGE(fact_acked_uncommitted,
    "{node} acknowledged {record} before it was committed{acks}, when it was only on {holders}",
    "{record} 尚未提交、只存在于 {holders} 时，{node} 就确认了它{acks}")
MESSAGE(fact_acked_small_isr,
    "{node} acknowledged {record} when it was only on {holders} (ISR: {isr}; "
    "min.insync.replicas={min})",
    "{record} 只存在于 {holders} 时，{node} 就确认了它（ISR：{isr}；min.insync.replicas={min}）")
MESSAGE(fact_acked_everywhere, "{record} was on {holders} when it was acknowledged",
    "{record} 得到确认时存在于 {holders}")
MESSAGE(fact_acks_zero, "{node} counted {record} as sent without waiting for a response (acks=0)",
    "{node} 不等响应就认为 {record} 已发送（acks=0）")
MESSAGE(fact_retried_unanswered,
    "{node} received no response ({error}) and retried {record}, although it was already written",
    "{node} 没有收到响应（{error}），于是重试了已经写入的 {record}")
MESSAGE(fact_retried, "{node} received no response ({error}) and retried {record}",
    "{node} 没有收到响应（{error}），于是重试了 {record}")
MESSAGE(fact_abandoned,
    "The recording has no successful response for {record}, and no further attempt",
    "录制中没有 {record} 的成功响应，也没有后续尝试")
MESSAGE(fact_abandoned_after_error,
    "{node} received a rejection for {record}, and did not send it again",
    "{node} 得知 {record} 被拒绝，没有再发送")
MESSAGE(fact_not_retriable,
    "{node} gave up on {record}, because it does not retry after {error}",
    "{node} 放弃了 {record}，因为它遇到 {error} 不会重试")
MESSAGE(fact_failed_with_transaction,
    "{record} was discarded, because its transaction had failed with {meaning}",
    "{record} 被丢弃，因为它的事务已因 {meaning} 而失败")
MESSAGE(fact_discarded_by_abort,
    "{record} had not been sent yet, so the abort of its transaction discarded it",
    "{record} 尚未发出，因此随事务中止被丢弃")
MESSAGE(fact_closed,
    "{node} closed its producer and waited only {close} (close.timeout) for {record}",
    "{node} 关闭生产者时只为 {record} 等待了 {close}（close.timeout）")
MESSAGE(fact_no_retries_left,
    "{node} had no retries left (retries={retries}), and gave up on {record} after {error}",
    "{node} 的重试次数已用完（retries={retries}），在 {error} 之后放弃了 {record}")
MESSAGE(fact_expired,
    "{node} gave up on {record} when its batch was {elapsed} old (delivery.timeout.ms={timeout})",
    "{node} 在批次创建 {elapsed} 后放弃了 {record}（delivery.timeout.ms={timeout}）")
MESSAGE(fact_expired_in_buffer,
    "The batch with {record} expired after {elapsed} without ever leaving the producer's buffer "
    "(delivery.timeout.ms={timeout})",
    "{record} 所在的批次在 {elapsed} 后过期，从未离开生产者的缓冲区（delivery.timeout.ms={timeout}）")
MESSAGE(fact_blocked_by_rows,
    "While {record} was pending, {node} wrote {rows} rows to its database, and the whole process "
    "waited for the disk each time",
    "{record} 等待结果期间，{node} 向数据库写了 {rows} 行，每次整个进程都要等待磁盘")
MESSAGE(fact_row_needs_success,
    "{record} was in the log, but {node} commits a row only after an acknowledgment (write: "
    "queue-first)",
    "{record} 已在日志中，但 {node} 只在收到确认后才提交数据库记录（write: queue-first）")
MESSAGE(fact_old_coordinator,
    "{client} had sent its last heartbeat to {former}, but {node} had become the group's "
    "coordinator",
    "{client} 的最后一次心跳发给了 {former}，但组的协调者已变为 {node}")
MESSAGE(fact_both_assigned,
    "{first} and {node} both read {partition}, because no group divides partitions that are "
    "assigned manually",
    "{first} 和 {node} 都在读取 {partition}，因为手动分配的分区不由组来划分")
MESSAGE(fact_row_alone, "{node} committed the row for {record} independently of the send",
    "{node} 提交 {record} 的数据库记录时，没有与发送绑定")
MESSAGE(fact_written_without_row,
    "{node} wrote {record} after {sender} had given it up, and {sender} commits a row only after "
    "an acknowledgment (write: queue-first)",
    "{sender} 放弃之后 {node} 才写入 {record}，而 {sender} 只在收到确认后才提交对应的行（write: queue-first）")
MESSAGE(fact_row_undone,
    "{node} rolled back the row for {record}, and a rollback does not undo a send",
    "{node} 回滚了 {record} 的数据库记录，而回滚不能撤销发送")
MESSAGE(fact_called_again, "{node} called {service} for {record} a second time",
    "{node} 为 {record} 第二次调用了 {service}")
MESSAGE(fact_call_failed, "The call to {service} for {record} failed with {error}",
    "为 {record} 调用 {service} 失败了：{error}")
MESSAGE(fact_call_rejected, "The queue of {node} was full", "{node} 的队列满了")

// Logs and leaders.
MESSAGE(fact_no_sequence,
    "The batch had no producer ID or sequence number, so {node} could not detect the duplicate "
    "and wrote it at offset {at}",
    "批次没有生产者 ID 和序列号，{node} 无法识别重复，把它写到了偏移量 {at}")
MESSAGE(fact_new_sequence,
    "The retry had a new producer epoch or sequence number, so {node} could not detect the "
    "duplicate and wrote it at offset {at}",
    "重试使用了新的生产者 epoch 或序列号，{node} 无法识别重复，把它写到了偏移量 {at}")
MESSAGE(fact_producer_state_missing,
    "{node} did not recognize the sequence number of the retry, and wrote it at offset {at}",
    "{node} 没有识别出重试的序列号，把它写到了偏移量 {at}")
MESSAGE(fact_producers_expired,
    "{node} expired idle producers' state (producer.id.expiration.ms) while {record} was "
    "unacknowledged",
    "{record} 尚未确认时，{node} 清除了空闲生产者的状态（producer.id.expiration.ms）")
MESSAGE(fact_wrong_partition,
    "{record} was sent to {intended}, but its bytes arrived in a request for {partition}",
    "{record} 是发往 {intended} 的，它的字节却出现在发往 {partition} 的请求里")
MESSAGE(fact_written_behind_consumer,
    "{record} was written at offset {at} when {who} was already at offset {position}",
    "{record} 写到偏移量 {at} 时，{who} 已经到了偏移量 {position}")
MESSAGE(fact_only_holder_interrupted, "While {node} was the only replica with {record}, {event}",
    "只有 {node} 存有 {record} 时，{event}")
MESSAGE(fact_truncated, "{node} truncated {record} to match the new leader",
    "{node} 为了与新 Leader 一致，截断了 {record}")
MESSAGE(fact_lost_in_recovery, "After its restart, {node} no longer had {record}",
    "{node} 重启后不再有 {record}")
MESSAGE(fact_lost_unsynced,
    "{node} had {record} only in its page cache, and the power loss erased it",
    "{node} 上的 {record} 只在页缓存里，断电后丢失")
MESSAGE(fact_lost_to_wipe, "{node} lost {record} when its disk was wiped",
    "{node} 的磁盘被清空，{record} 随之丢失")
MESSAGE(fact_wiped, "The disk of {node} was wiped, with {record} on it",
    "{node} 的磁盘被清空，上面有 {record}")
MESSAGE(fact_last_replica_wiped,
    "The disk of {node} was wiped, and it held the last replica of {record}",
    "{node} 的磁盘被清空，上面有 {record} 的最后一个副本")
MESSAGE(fact_wiped_after_power_loss,
    "{node} held the last replica of {record}, and lost first what it had not fsynced in a "
    "power loss, then the rest in a disk wipe",
    "{node} 持有 {record} 的最后一个副本，它先在断电中丢失了尚未 fsync 的数据，随后磁盘被清空")
MESSAGE(fact_leader_lacks, "{node} became the leader without {record}",
    "{node} 在没有 {record} 的情况下成为了 Leader")
MESSAGE(fact_wiped_leader, "{node} became the leader after a disk wipe had erased {record} there",
    "{node} 的磁盘被清空，丢掉了 {record}，随后它成为了 Leader")
MESSAGE(fact_unsynced_leader,
    "{node} became the leader after it had lost {record}, which was not fsynced",
    "{node} 丢掉了尚未 fsync 的 {record}，随后它成为了 Leader")
MESSAGE(fact_state_lost,
    "{node} became the coordinator of {id} after {partition} had lost its records from offset "
    "{log_end_offset} on",
    "{node} 成为 {id} 的协调者时，{partition} 已丢失从偏移量 {log_end_offset} 起的记录")
MESSAGE(fact_fetch_hindered,
    "The fetches of {node} from {source} were blocked or delayed ({name})",
    "{node} 从 {source} 的拉取被阻断或延迟（{name}）")
MESSAGE(fact_never_commits,
    "The application never commits offsets (commit: never)",
    "应用从不提交偏移量（commit: never）")
MESSAGE(fact_elected_unclean, "{broker} won an unclean election, because {reason}",
    "{broker} 通过非同步选举当选，因为{reason}")
MESSAGE(fact_deleted_by_time, "Retention deleted {record} {age} after it was written ({setting})",
    "{record} 写入 {age} 后被保留策略删除（{setting}）")
MESSAGE(fact_retention_uses_timestamps,
    "Retention goes by a record's timestamp, and by the broker's clock that timestamp was "
    "already older than retention.ms",
    "保留策略依据消息的时间戳，而按 Broker 的时钟，这个时间戳已经早于 retention.ms")
MESSAGE(fact_deleted_by_size,
    "Retention deleted {record} {age} after it was written, because the log was too large "
    "({setting})",
    "日志过大，{record} 写入 {age} 后被保留策略删除（{setting}）")
MESSAGE(fact_deleted_on_request, "A DeleteRecords request deleted {record}",
    "DeleteRecords 请求删除了 {record}")
MESSAGE(fact_compacted,
    "Compaction removed {record} {age} after it was written: its key had a newer record, or it "
    "was a tombstone older than delete.retention.ms",
    "{record} 写入 {age} 后被日志压缩删除：它的键有更新的消息，或者它是超过 delete.retention.ms "
    "的墓碑")
MESSAGE(fact_log_deleted, "{record} was deleted with its topic", "{record} 随主题一起被删除")
MESSAGE(fact_reassignment_competes,
    "A reassignment made {brokers} copy {partition}, which competed with other replication",
    "分区迁移让 {brokers} 复制 {partition}，与其他复制流量争抢带宽")
MESSAGE(fact_replica_removed, "A reassignment removed {node}, which deleted its copy of {record}",
    "分区迁移移除了 {node}，它删除了自己那份 {record}")
MESSAGE(fact_topic_deleted, "Topic {topic} was deleted", "主题 {topic} 被删除了")
MESSAGE(fact_topic_recreated,
    "Topic {topic} was deleted and created again (partitions: {partitions}, replication factor: "
    "{replication_factor})",
    "主题 {topic} 被删除后又重新创建（分区数：{partitions}，副本数：{replication_factor}）")
MESSAGE(fact_damaged_leader, "{node} became the leader with its damaged log",
    "{node} 带着损坏的日志成为了 Leader")
MESSAGE(fact_leader_not_repaired,
    "{node} was the leader, and Kafka does not repair a leader's log from its followers",
    "{node} 是 Leader，而 Kafka 不会用 Follower 修复 Leader 的日志")
MESSAGE(fact_down_at_end,
    "At the end of the run, these replicas of {partition} were down: {brokers}",
    "运行结束时，{partition} 的这些副本处于宕机状态：{brokers}")

// Messages, processes and disks.
MESSAGE(fact_message_lost, "{message} was lost", "{message} 丢失了")
MESSAGE(fact_message_delayed, "{message} was delayed", "{message} 被延迟了")
MESSAGE(fact_message_answered, "An injected response ({name}) reported {meaning}",
    "{name} 强制向客户端返回了 {meaning}")
MESSAGE(fact_connection_refused, "{to} refused connections from {node}",
    "{to} 拒绝了 {node} 的连接")
MESSAGE(fact_connection_timed_out, "{node} could not reach {to}", "{node} 无法连上 {to}")
MESSAGE(fact_stopped, "{node} stopped with {meaning}{policy}",
    "{node} 停止了：{meaning}{policy}")
MESSAGE(fact_stopped_over_record,
    "{node} stopped at a record that it could not process (on.error: stop)",
    "{node} 遇到无法处理的消息而停止（on.error: stop）")
MESSAGE(fact_disk_damaged, "The disk of {node} damaged {file} ({damage})",
    "{node} 的磁盘损坏了 {file}（{damage}）")
MESSAGE(fact_disk_full, "The disk of {node} was full", "{node} 的磁盘满了")
MESSAGE(fact_disk_smaller_than_log,
    "The disk holds {size}, but one partition can grow to retention.bytes ({retention}) plus "
    "segment.bytes ({segment}), because retention deletes only whole segments",
    "磁盘容量为 {size}，但保留策略只删除整个日志段，所以一个分区可以增长到 retention.bytes"
    "（{retention}）加 segment.bytes（{segment}）")
MESSAGE(fact_disk_without_limit,
    "The disk holds {size}, and retention.bytes does not limit the size of topic {log}",
    "磁盘容量为 {size}，而 retention.bytes 没有限制主题 {log} 的大小")
MESSAGE(fact_disk_error, "The disk of {node} reported a {refusal} error",
    "{node} 的磁盘报告了 {refusal} 错误")
MESSAGE(fact_replica_offline, "The replica of {partition} on {node} went offline",
    "{node} 上 {partition} 的副本离线了")
MESSAGE(fact_request_rejected, "{node} could not read a {api} request from {client} ({reason})",
    "{node} 无法解析 {client} 的 {api} 请求（{reason}）")

// Consumers and groups.
MESSAGE(fact_interrupted_unprocessed,
    "After {member} had polled {record} but before it had finished with it, {event}",
    "{member} 已拉取 {record}、还没有处理完时，{event}")
MESSAGE(fact_interrupted_uncommitted,
    "After {member} had processed {record} (offset {at}), {event}, with the committed offset "
    "still at {committed}",
    "{member} 处理完 {record}（偏移量 {at}）后，{event}，此时已提交的偏移量仍是 {committed}")
MESSAGE(fact_interrupted_no_commit,
    "After {member} had processed {record}, {event}, with no offset committed",
    "{member} 处理完 {record} 后，{event}，此时没有已提交的偏移量")
MESSAGE(fact_interrupted_polled,
    "After {member} had polled {record} (offset {at}), {event}, with the committed offset at "
    "{committed}",
    "{member} 拉取了 {record}（偏移量 {at}）后，{event}，此时已提交的偏移量是 {committed}")
MESSAGE(fact_interrupted_polled_no_commit,
    "After {member} had polled {record}, {event}, with no offset committed",
    "{member} 拉取了 {record} 后，{event}，此时没有已提交的偏移量")
MESSAGE(fact_copies_look_different,
    "To {node}, the duplicates at offsets {first} and {at} were two different records",
    "对 {node} 来说，偏移量 {first} 和 {at} 上的重复消息是两条不同的消息")
MESSAGE(fact_polled_by_two, "{first} and {node} each polled {record}",
    "{first} 和 {node} 各自拉取了 {record}")
MESSAGE(fact_finished_after_handover,
    "{node} finished {record} after the partition had moved to {owner}",
    "分区已经转给 {owner} 之后，{node} 才处理完 {record}")
MESSAGE(fact_processing_failed, "{node} failed to process {record}", "{node} 处理 {record} 失败了")
MESSAGE(fact_parked, "{node} parked {record} and continued with other records",
    "{node} 暂存了 {record}，继续处理其他消息")
MESSAGE(fact_dead_letter, "{node} sent {record} to its dead-letter topic",
    "{node} 把 {record} 发到了死信主题")
MESSAGE(fact_emitted_again,
    "{node} read offset {offset} of {partition} again, and emitted its result a second time, as "
    "{record}",
    "{node} 再次读到 {partition} 的偏移量 {offset}，又把处理结果输出了一次，即 {record}")
MESSAGE(fact_emitted_for_duplicate,
    "The input at offset {offset} of {partition} was itself a duplicate, so {node} emitted "
    "{record} for it",
    "{partition} 偏移量 {offset} 处的输入本身就是重复消息，{node} 为它输出了 {record}")
MESSAGE(fact_output_not_atomic,
    "Writing the output and committing the input did not take effect as one step, and "
    "idempotence does not recognize a record that is emitted again",
    "写入输出和提交输入的偏移量没有作为一个整体生效，幂等性也识别不出再次输出的消息")
MESSAGE(fact_in_inbox, "{node} skipped {record}, because its ID was in the deduplication table",
    "{record} 的 ID 已在去重表中，{node} 跳过了它")
MESSAGE(fact_commit_missing,
    "{node} did not get back offset {committed}, which its group had committed earlier",
    "{node} 没有取回所在的组先前提交的偏移量 {committed}")
MESSAGE(fact_latest_behind,
    "The new leader's high watermark had not caught up, so without KIP-207 it reported a latest "
    "offset below the committed offset {committed}",
    "新 Leader 的高水位还没追上，没有 KIP-207 时，它报告的最新偏移量小于已提交的偏移量 {committed}")
MESSAGE(fact_moved_back, "{move}, and {record} (offset {at}) was delivered again",
    "{move}，{record}（偏移量 {at}）被再次投递")
MESSAGE(fact_moved_past, "{move}, past {record} (offset {at})",
    "{move}，越过了 {record}（偏移量 {at}）")
MESSAGE(moved_to_committed, "{node} resumed at the committed offset {to}",
    "{node} 从已提交的偏移量 {to} 继续")
MESSAGE(moved_by_seek, "{node} moved to offset {to} with a seek",
    "{node} 通过 seek 移到了偏移量 {to}")
MESSAGE(moved_after_failed_commit,
    "{node} processes nothing that it has not committed (commit: before), so it went back to "
    "offset {to}",
    "{node} 只处理已提交的消息（commit: before），因此回到了偏移量 {to}")
MESSAGE(moved_after_abort,
    "{node} went back to offset {to} after aborting transaction {number}{how}",
    "{node} 中止事务 {number}{how} 后回到了偏移量 {to}")
MESSAGE(moved_by_fetch, "{node} fetched from offset {to}", "{node} 从偏移量 {to} 开始拉取")
MESSAGE(moved_by_truncation,
    "{node} detected that the log had been truncated, and went back to offset {to}",
    "{node} 发现日志被截断，退回到偏移量 {to}")
MESSAGE(moved_out_of_range,
    "{node} found its position {from} out of range, and auto.offset.reset={policy} moved it to "
    "offset {to}",
    "{node} 的位置 {from} 越界，auto.offset.reset={policy} 把它移到了偏移量 {to}")
MESSAGE(moved_in_new_topic,
    "The position {from} of {node} was not valid in the re-created topic, so "
    "auto.offset.reset={policy} moved it to offset {to}",
    "{node} 的位置 {from} 在重建的主题中无效，auto.offset.reset={policy} 把它移到了偏移量 {to}")
MESSAGE(moved_without_commit,
    "{node} found no committed offset, so auto.offset.reset={policy} started it at offset {to}",
    "{node} 没有找到已提交的偏移量，auto.offset.reset={policy} 让它从偏移量 {to} 开始")
MESSAGE(moved_without_group,
    "{node} has no group and thus no committed offset, so auto.offset.reset={policy} started it "
    "at offset {to}",
    "{node} 没有消费者组，也就没有已提交的偏移量，auto.offset.reset={policy} 让它从偏移量 {to} "
    "开始")
MESSAGE(fact_committed_unpolled,
    "{client} committed offset {offset}{how}, although the group had never polled {record} "
    "(offset {at})",
    "组从未拉取 {record}（偏移量 {at}），{client} 却提交了偏移量 {offset}{how}")
MESSAGE(fact_reset_past_unfinished,
    "An offset reset moved group {group} to offset {offset}, past the unfinished {record}",
    "一次偏移量重置把消费组 {group} 移到了偏移量 {offset}，越过了尚未处理完的 {record}")
MESSAGE(fact_committed_unprocessed,
    "{client} committed offset {offset}{how} before {record} (offset {at}) was processed{mode}",
    "{record}（偏移量 {at}）还没有处理，{client} 就提交了偏移量 {offset}{how}{mode}")
MESSAGE(fact_commit_lower,
    "A commit by {client} moved the committed offset back from {before} to {offset}",
    "{client} 的一次提交使已提交的偏移量从 {before} 退回到 {offset}")
MESSAGE(fact_commit_reloaded,
    "The new coordinator, {node}, loaded offset {offset}, although offset {before} had been "
    "committed",
    "已提交的偏移量本是 {before}，新的协调者 {node} 却加载了 {offset}")
MESSAGE(fact_commit_unstored,
    "{node} had started a commit of offset {offset}, but it had not taken effect at the "
    "coordinator",
    "{node} 已开始提交偏移量 {offset}，但提交没有在协调者处生效")
MESSAGE(fact_commit_held_back,
    "The offset of {record} could not be committed while offset {failing} waited for a retry "
    "(on.error: park-key)",
    "偏移量 {failing} 还在等待重试，{record} 的偏移量因此无法提交（on.error: park-key）")
MESSAGE(fact_own_commit_held_back,
    "{record} had failed and was waiting for a retry, so its offset was not committed "
    "(on.error: park-key)",
    "{record} 处理失败后在等待重试，其偏移量因此没有提交（on.error: park-key）")
MESSAGE(fact_commit_failed, "The commit of offset {offset} by {member} failed with {meaning}",
    "{member} 提交偏移量 {offset} 失败了：{meaning}")
MESSAGE(fact_offsets_expired,
    "The committed offset of group {group} expired (offsets.retention.minutes)",
    "组 {group} 已提交的偏移量过期了（offsets.retention.minutes）")
MESSAGE(fact_offsets_deleted, "The committed offset of group {group} was deleted with the topic",
    "组 {group} 已提交的偏移量随主题一起被删除")
MESSAGE(fact_then, "After that, {event}", "此后，{event}")

// The order of two records. {early} came first, and {late} should have.
MESSAGE(order_partitions,
    "{late} is in {late_in} and {early} is in {early_in}, and Kafka keeps order only within a "
    "partition",
    "{late} 在 {late_in}，{early} 在 {early_in}，而 Kafka 只保证分区内的顺序")
MESSAGE(fact_reason,
    "The key is in both partitions because {reason}",
    "这个键出现在两个分区中，因为{reason}")
MESSAGE(order_producers,
    "{early} and {late} came from different producers, and the log has them in order of arrival "
    "(offsets {early_at} and {late_at})",
    "{early} 和 {late} 来自不同的生产者，日志按到达顺序保存它们（偏移量 {early_at} 和 {late_at}）")
MESSAGE(order_in_log,
    "The log has {early} at offset {early_at}, ahead of {late} at offset {late_at}",
    "日志中 {early} 位于偏移量 {early_at}，排在偏移量 {late_at} 的 {late} 之前")
MESSAGE(order_abandoned,
    "{late} was written from a request that its producer had given up, after a request with "
    "{early} on a newer connection had overtaken it",
    "{late} 来自生产者已放弃的请求，写入之前已被新连接上带有 {early} 的请求超过")
MESSAGE(order_retry,
    "{late} had to be retried after {error}, and {early} was written first{limit}; without "
    "sequence numbers the leader could not detect the gap",
    "{late} 因 {error} 需要重试，{early} 先写入了{limit}；没有序列号，Leader 无法发现缺口")
MESSAGE(order_both_retried,
    "{late} was retried after {error}, but a retry of {early} was written first{limit}, and "
    "without sequence numbers the leader could not detect the gap",
    "{late} 因 {error} 而重试，但 {early} 的重试先被写入{limit}；没有序列号，Leader 无法发现缺口")
MESSAGE(order_retry_idempotent,
    "{late} had to be retried after {error}, and the leader accepted the sequence number of "
    "{early} first{limit}",
    "{late} 因 {error} 需要重试，而 Leader 先接受了 {early} 的序列号{limit}")
MESSAGE(order_consumers,
    "The log has them in order, but {late_by} finished {late} after {early_by} had finished "
    "{early}",
    "日志中的顺序是对的，但 {early_by} 处理完 {early} 之后，{late_by} 才处理完 {late}")
MESSAGE(order_two_logs,
    "{early_by} finished {early} from the new log while {late_by} was still working on {late} "
    "from the old one",
    "{early_by} 处理完新日志中的 {early} 时，{late_by} 还在处理旧日志中的 {late}")
MESSAGE(order_workers,
    "The log has them in order, but different workers of {late_by} processed them in parallel, "
    "and {late} took {took}",
    "日志中的顺序是对的，但 {late_by} 的不同线程并行处理它们，{late} 用了 {took}")
MESSAGE(order_processing, "The log has them in order, but {late_by} finished {early} before {late}",
    "日志中的顺序是对的，但 {late_by} 先处理完 {early}，后处理完 {late}")

// Who waited for whom.
MESSAGE(wait_member_to_rejoin, "The rebalance waited {length} for {whom} to rejoin{details}",
    "再均衡等待 {whom} 重新加入，等了 {length}{details}")
MESSAGE(wait_session_timeout,
    "The unresponsive member {whom} stayed in the group for {length}{details}",
    "没有响应的成员 {whom} 在组里停留了 {length}{details}")
MESSAGE(wait_rebalance, "Group {whom} was rebalancing for {length}{details}",
    "组 {whom} 的再均衡持续了 {length}{details}")
MESSAGE(wait_pending_member,
    "For {length}, the rebalance of group {whom} waited for a member ID that the coordinator "
    "had handed out in a lost JoinGroup response{details}",
    "协调者在一个丢失的 JoinGroup 响应中分配了成员 ID，消费组 {whom} 的再平衡为它等待了 "
    "{length}{details}")
MESSAGE(wait_coordinator_lookup,
    "For {length}, {who} kept asking {whom} for its coordinator, but {whom} needed the "
    "controller to name one",
    "{who} 在 {length} 内反复向 {whom} 查询协调者，但 {whom} 需要控制器才能给出答复")
MESSAGE(wait_former_coordinator,
    "For {length}, {who} waited for a rebalance on {whom}, which had not learned that it was "
    "no longer the coordinator",
    "{whom} 尚不知道自己已不是协调者，{who} 在它那里等待再平衡 {length}")
MESSAGE(wait_assignment,
    "For {length}, the coordinator could not store an assignment for group {whom}",
    "协调者在 {length} 内无法保存消费组 {whom} 的分配结果")
MESSAGE(wait_fenced_rejoin,
    "For {length}, the coordinator rejected every attempt of {whom} to rejoin, because it still "
    "had that member with a newer epoch{details}",
    "协调者有 {length} 一直拒绝 {whom} 重新加入，因为它还保留着这个成员更新的 epoch{details}")
MESSAGE(wait_initial_delays,
    "Group {whom} spent {length} in the initial rebalance delay, waiting for more "
    "members{details}",
    "组 {whom} 在初始再均衡延迟中花了 {length} 等待更多成员{details}")
MESSAGE(wait_first_rebalance,
    "The first rebalance of group {whom} waited {length} for more members to join{details}",
    "组 {whom} 的第一次再均衡花了 {length} 等待更多成员加入{details}")
MESSAGE(wait_no_member, "Group {whom} had no running member for {length}{details}",
    "组 {whom} 有 {length} 没有运行中的成员{details}")
MESSAGE(wait_coordinator, "The group's coordinator, {whom}, was unavailable for {length}{details}",
    "组的协调者 {whom} 有 {length} 不可用{details}")
MESSAGE(wait_no_coordinator, "The group had no coordinator for {length}{details}",
    "组有 {length} 没有协调者{details}")
MESSAGE(wait_processing, "{whom} spent {length} processing offset {offset} of {partition}{details}",
    "{whom} 处理 {partition} 的偏移量 {offset} 用了 {length}{details}")
MESSAGE(wait_busy,
    "{whom} was busy processing records of several partitions for {length}{details}",
    "{whom} 有 {length} 忙于处理多个分区的消息{details}")
MESSAGE(wait_busy_with, "{whom} was busy processing records of {partition} for {length}{details}",
    "{whom} 有 {length} 忙于处理 {partition} 的消息{details}")
MESSAGE(wait_failing_record,
    "{whom} kept failing on offset {offset} of {partition} for {length}{details}",
    "{whom} 在 {length} 内反复处理 {partition} 的偏移量 {offset} 失败{details}")
MESSAGE(wait_no_leader, "{whom} had no leader for {length}{details}",
    "{whom} 有 {length} 没有 Leader{details}")
MESSAGE(wait_leader,
    "{whom} was unavailable for {length}, but remained the leader of {partition}{details}",
    "{whom} 有 {length} 不可用，却仍是 {partition} 的 Leader{details}")
MESSAGE(wait_only_replica,
    "{whom}, the only replica of {partition}, was unavailable for {length}{details}",
    "{partition} 唯一的副本 {whom} 有 {length} 不可用{details}")
MESSAGE(wait_follower,
    "The leader waited {length} for {whom}, which was still in the ISR of {partition} but not "
    "keeping up{details}",
    "{whom} 仍在 {partition} 的 ISR 中但没有跟上，Leader 等待了它 {length}{details}")
MESSAGE(wait_min_isr, "The ISR of {whom} was too small for {length}{details}",
    "{whom} 的 ISR 有 {length} 过小{details}")
MESSAGE(wait_controller,
    "{whom} was unavailable for {length}, so no broker could get new metadata{details}",
    "{whom} 有 {length} 不可用，broker 因此得不到新的元数据{details}")
MESSAGE(wait_quorum,
    "The controller quorum had no majority for {length}, so no leader or ISR could "
    "change{details}",
    "控制器仲裁有 {length} 没有多数派，Leader 和 ISR 都无法变更{details}")
MESSAGE(wait_producer_id,
    "For {length}, {whom} could not get the producer ID that idempotence needs",
    "{whom} 有 {length} 拿不到幂等所需的生产者 ID")
MESSAGE(wait_fencing,
    "The controller had not fenced {whom} yet{details}",
    "控制器还没有隔离（fence）{whom}{details}")
MESSAGE(wait_registration,
    "After its restart, {whom} waited {length} to be registered and unfenced{details}",
    "{whom} 重启后等了 {length} 才完成注册并解除隔离{details}")
MESSAGE(wait_down, "{whom} was down for {length}{details}", "{whom} 有 {length} 没有运行{details}")
MESSAGE(wait_stopped, "{whom} had stopped, and was gone for {length}{details}",
    "{whom} 已停止，缺席了 {length}{details}")
MESSAGE(wait_paused, "{whom} was paused for {length}{details}", "{whom} 暂停了 {length}{details}")
MESSAGE(wait_network,
    "Traffic between {who} and {whom} was blocked or delayed for {length}{details}",
    "{who} 与 {whom} 之间的通信有 {length} 被阻断或延迟{details}")
MESSAGE(wait_isolated,
    "{who} could not reach any broker for {length}{details}",
    "{who} 有 {length} 连不上任何 broker{details}")
MESSAGE(wait_network_for_api,
    "{request} traffic between {who} and {whom} was dropped or delayed for {length}{details}",
    "{who} 与 {whom} 之间的 {request} 报文有 {length} 被丢弃或延迟{details}")
MESSAGE(wait_network_to_itself,
    "{request} traffic between the coordinator and the leader, both on {whom}, was dropped or "
    "delayed for {length}{details}",
    "协调者与 leader（都在 {whom} 上）之间的 {request} 流量有 {length} 被丢弃或延迟{details}")
MESSAGE(wait_one_message,
    "One lost or delayed {request} message held up the connection between {who} and {whom} for "
    "{length}{details}",
    "一个丢失或延迟的 {request} 报文使 {who} 与 {whom} 之间的连接停顿了 {length}{details}")
MESSAGE(wait_slow_node, "The disk or CPU of {whom} was slow or stalled for {length}{details}",
    "{whom} 的磁盘或 CPU 有 {length} 变慢或停滞{details}")
MESSAGE(wait_throttled, "{whom} throttled {who} for {length}{details}",
    "{whom} 对 {who} 限流了 {length}{details}")
MESSAGE(wait_stale_metadata,
    "For {length}, {who} had not learned that {partition} had a new leader{details}",
    "{who} 有 {length} 不知道 {partition} 换了 Leader{details}")
MESSAGE(wait_metadata_refused,
    "For {length}, {who} could not learn that {partition} had a leader again, because the "
    "brokers that it asked refused connections",
    "{who} 询问的 Broker 都拒绝连接，因此它在 {length} 内无法得知 {partition} 已重新有了 Leader")
MESSAGE(wait_commit,
    "{whom} was blocked in a synchronous offset commit for {length}{details}",
    "{whom} 阻塞在同步提交偏移量上，持续了 {length}{details}")
MESSAGE(wait_connection,
    "{who} was trying to connect to {whom} for {length}{details}",
    "{who} 有 {length} 在尝试连接 {whom}{details}")
MESSAGE(wait_high_watermark,
    "The high watermark of {whom} did not advance for {length}: the leader still waited for a "
    "replica that had just left the ISR",
    "{whom} 的高水位在 {length} 内没有推进：Leader 仍在等待一个刚离开 ISR 的副本")
MESSAGE(wait_deleted,
    "{whom} did not exist for {length}, because its topic had been deleted{details}",
    "{whom} 有 {length} 不存在，因为它的主题被删除了{details}")
MESSAGE(wait_election,
    "For {length}, the replicas of {whom} were running again, but none had been eligible when it "
    "returned, and the controller retries elections only periodically",
    "有 {length}，{whom} 的副本已重新运行，但它们回来时都没有资格当选，而控制器只会定期重试选举")
MESSAGE(wait_activation,
    "For {length}, the controllers had a majority but no active leader",
    "有 {length}，控制器虽有多数派，却没有活跃的 Leader")
MESSAGE(wait_old_session,
    "After its restart, {whom} waited {length} to be registered and unfenced, which needs its "
    "previous session to expire{details}",
    "重启之后，{whom} 等了 {length} 才完成注册并解除隔离，这需要先等上一个会话过期{details}")
MESSAGE(wait_read_replica,
    "For {length}, {who} fetched {partition} from the follower {whom}, which serves only what it "
    "knows to be committed{details}",
    "{who} 有 {length} 从 Follower {whom} 拉取 {partition}，而它只提供自己确知已提交的消息{details}")
MESSAGE(wait_retries, "{who} kept retrying a batch for {whom} for {length}{details}",
    "{who} 在 {length} 内不断重试发往 {whom} 的批次{details}")
MESSAGE(wait_response,
    "{who} was waiting for {request} responses from {whom} for {length}{details}",
    "{who} 等待 {whom} 的 {request} 响应，等了 {length}{details}")
MESSAGE(wait_lost_request,
    "{who} did not see its connection close when {whom} went down, and waited {length} for a "
    "response to its {request} request{details}",
    "{whom} 停机时 {who} 没有看到连接关闭，为它的 {request} 请求等待响应 {length}{details}")

// What Kafka's errors mean. The name is `error_` and the error's name.
MESSAGE(error_unknown_topic_or_partition, "the broker does not know the topic or partition",
    "Broker 不知道这个主题或分区")
MESSAGE(error_unknown_topic_id, "the topic with that ID no longer exists", "这个 ID 的主题已不存在")
MESSAGE(error_not_leader_or_follower, "the broker is not the leader", "这个 Broker 不是 Leader")
MESSAGE(error_request_timed_out, "the request was not completed in time", "请求没有及时完成")
MESSAGE(error_message_too_large, "the batch exceeds the topic's max.message.bytes",
    "批次超过了主题的 max.message.bytes")
MESSAGE(error_record_list_too_large, "the batch is larger than a log segment",
    "批次比一个日志段还大")
MESSAGE(error_not_enough_replicas, "the ISR is smaller than min.insync.replicas",
    "ISR 小于 min.insync.replicas")
MESSAGE(error_not_enough_replicas_after_append,
    "the ISR fell below min.insync.replicas after the write",
    "写入之后 ISR 降到了 min.insync.replicas 以下")
MESSAGE(error_invalid_record, "a record in the batch failed validation", "批次中有消息没有通过校验")
MESSAGE(error_invalid_timestamp, "a timestamp is too far from the broker's clock",
    "时间戳与 Broker 的时钟相差太大")
MESSAGE(error_out_of_order_sequence_number, "the leader expects another sequence number",
    "Leader 期待的是另一个序号")
MESSAGE(error_unknown_producer_id, "the broker has no state for this producer",
    "Broker 没有这个生产者的状态")
MESSAGE(error_kafka_storage_error, "the broker's disk failed", "Broker 的磁盘出了故障")
MESSAGE(error_offset_out_of_range, "the position is not in the log", "位置不在日志范围内")
MESSAGE(error_corrupt_message, "a batch failed its checksum", "批次的校验和不符")
MESSAGE(error_illegal_generation, "the group has rebalanced since", "组已经再均衡过了")
MESSAGE(error_fenced_member_epoch,
    "the member has missed a rebalance, and must rejoin",
    "该成员错过了一次再均衡，必须重新加入")
MESSAGE(error_stale_member_epoch,
    "a rebalance has given the member a new epoch",
    "再均衡已让该成员进入新的纪元")
MESSAGE(error_unknown_member_id, "the consumer is no longer a member of the group",
    "消费者已不是组的成员")
MESSAGE(error_rebalance_in_progress, "the group is rebalancing", "组正在再均衡")
MESSAGE(error_not_coordinator, "the broker is no longer the group's coordinator",
    "这个 Broker 已不是组的协调者")
MESSAGE(error_fenced_instance_id, "another process has the same group.instance.id",
    "另一个进程使用了相同的 group.instance.id")
MESSAGE(error_inconsistent_group_protocol,
    "its partition.assignment.strategy has no assignor in common with the group",
    "它的 partition.assignment.strategy 与组没有共同的分配器")
MESSAGE(error_invalid_session_timeout, "its session.timeout.ms is outside the broker's limits",
    "它的 session.timeout.ms 超出了 Broker 允许的范围")
MESSAGE(error_group_max_size_reached, "the group has reached group.max.size",
    "组已达到 group.max.size")

// Faults without an effect.
MESSAGE(vacuous_too_late, "The run ended after {end}, before the time set for {fault}",
    "运行在 {end} 后结束，还没有到 {fault} 的时间")
MESSAGE(vacuous_no_such_event, "The trigger of {fault} waits for {kind}, which never occurred",
    "{fault} 的触发条件是 {kind}，这种事件从未发生")
MESSAGE(vacuous_no_match,
    "The trigger of {fault} waits for {kind}. Of {count} such events, none had the required "
    "fields",
    "{fault} 的触发条件是 {kind}。{count} 个这样的事件中，没有一个符合要求的字段")
MESSAGE(vacuous_too_few,
    "The trigger of {fault} waits for match number {wanted} of {kind}, but the number of matches "
    "was {count}",
    "{fault} 的触发条件是 {kind} 的第 {wanted} 次匹配，但只匹配了 {count} 次")
MESSAGE(vacuous_missed,
    "When {fault} fired, it found no message, connection or process to act on, or the cluster "
    "rejected it",
    "{fault} 触发时没有可作用的报文、连接或进程，或者被集群拒绝了")
MESSAGE(wait_heartbeat,
    "For {length}, {partition} was assigned to {whom}, which learns that only from its next "
    "heartbeat{details}",
    "有 {length}，{partition} 已分配给 {whom}，但它要到下一次心跳才会得知{details}")
