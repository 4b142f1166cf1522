// Part of the message catalog (catalog.inc). "What happened": one message for each kind of event,
// in the present tense. A placeholder that the rule does not fill is a field of the event. {at} is
// the offset of {record}.

// The producer.
MESSAGE(step_made, "{node} creates {record}", "{node} 生成 {record}")
MESSAGE(step_sent, "{node} calls send() for {record} ({partition})",
    "{node} 调用 send() 发送 {record}（{partition}）")
MESSAGE(step_sent_real, "{node} sends {record} to {partition}",
    "{node} 把 {record} 发往 {partition}")
MESSAGE(step_sent_again, "{node} calls send() for {record} again ({partition})",
    "{node} 再次调用 send() 发送 {record}（{partition}）")
MESSAGE(step_rebatched, "{node} puts {record} into a new batch", "{node} 把 {record} 放入新的批次")
MESSAGE(step_send_failed, "send() fails for {record} on {node}: {error}",
    "{node} 上发送 {record} 的 send() 失败：{error}")
MESSAGE(step_request, "{node} sends {record} to {to} in Produce request {correlation_id}{acks}",
    "{node} 用 Produce 请求 {correlation_id} 把 {record} 发给 {to}{acks}")
MESSAGE(step_request_again,
    "{node} resends {record} to {to} in Produce request {correlation_id} (attempt {attempt})",
    "{node} 用 Produce 请求 {correlation_id} 向 {to} 重发 {record}（第 {attempt} 次尝试）")
MESSAGE(step_from_abandoned_request,
    "That write is from Produce request {correlation_id}, which {client} no longer waits for",
    "这次写入来自 Produce 请求 {correlation_id}，{client} 已不再等待它")
MESSAGE(step_split, "{node} splits the batch with {record}, which was too large for the broker",
    "{record} 所在的批次对 Broker 来说太大，{node} 将其拆分")
MESSAGE(step_deduplicated,
    "{node} recognizes the retry of {record} by its sequence number, and does not write it again",
    "{node} 根据序列号识别出 {record} 是重试，不再写入")
MESSAGE(step_response, "{node} responds to {client}: {record} is at offset {at}",
    "{node} 响应 {client}：{record} 位于偏移量 {at}")
MESSAGE(step_error_response, "{node} responds to {client} with {error}",
    "{node} 向 {client} 返回 {error}")
MESSAGE(step_rejected_silently,
    "{node} rejects {record} with {error}. With acks=0 there is no response",
    "{node} 拒绝 {record}（{error}）。acks=0 时没有响应")
MESSAGE(step_retry, "{node} will retry {record}: attempt {attempt} failed with {error}",
    "第 {attempt} 次尝试失败（{error}），{node} 将重试 {record}")
MESSAGE(step_batch_retry,
    "{node} will retry a batch for {partition}: attempt {attempt} failed with {error}",
    "{node} 将重试发往 {partition} 的一个批次：第 {attempt} 次尝试因 {error} 失败")
MESSAGE(step_batch_acknowledged, "{node} receives an acknowledgment for {partition}",
    "{node} 收到 {partition} 的一个确认")
MESSAGE(step_batch_reported_sent,
    "{node} reports a batch for {partition} as sent (acks=0)",
    "{node} 将发往 {partition} 的一个批次报告为已发送（acks=0）")
MESSAGE(step_batch_failed, "{node} gives up on a batch for {partition} with {error}",
    "{node} 放弃发往 {partition} 的一个批次：{error}")
MESSAGE(step_acknowledged, "{node} receives the acknowledgment for {record} (offset {at})",
    "{node} 收到 {record} 的确认（偏移量 {at}）")
MESSAGE(step_acknowledged_no_offset, "{node} reports {record} as sent, without an offset",
    "{node} 报告 {record} 已发送，但没有偏移量")
MESSAGE(step_failed, "{node} gives up on {record} with {error}. It was not written",
    "{node} 放弃 {record}（{error}），消息没有写入")
MESSAGE(step_failed_wrongly,
    "{node} gives up on {record} with {error}, and takes this send as not written",
    "{node} 因 {error} 放弃 {record}，并认为这次发送没有写入")
MESSAGE(step_failed_unknown,
    "{node} gives up on {record} with {error}, and cannot tell whether it was written",
    "{node} 放弃 {record}（{error}），无法确定是否已写入")
MESSAGE(step_abandoned, "{node} has not resent {record} when the recording ends",
    "录制结束时，{node} 没有重发 {record}")
MESSAGE(step_alarm, "{node} reports the failure of {record}", "{node} 报告 {record} 发送失败")
MESSAGE(step_new_producer_epoch,
    "{node} switches to producer ID {producer_id}, epoch {producer_epoch}",
    "{node} 改用生产者 ID {producer_id}、epoch {producer_epoch}")
MESSAGE(step_row_written, "{node} commits the database row for {record}",
    "{node} 提交 {record} 的数据库记录")
MESSAGE(step_row_undone, "{node} rolls back the database row for {record}",
    "{node} 回滚 {record} 的数据库记录")
MESSAGE(step_call, "{node} calls {service} for {record}", "{node} 为 {record} 调用 {service}")
MESSAGE(step_call_succeeded, "The call to {service} for {record} succeeds",
    "为 {record} 调用 {service} 成功")
MESSAGE(step_call_failed, "The call to {service} for {record} fails with {error}",
    "为 {record} 调用 {service} 失败：{error}")
MESSAGE(step_call_rejected, "{node} rejects the call for {record}: its queue is full",
    "{node} 的队列已满，拒绝 {record} 的调用")
MESSAGE(step_service_effect, "{node} performs \"{effect}\" for {record}",
    "{node} 为 {record} 执行“{effect}”")

// Logs and leaders.
MESSAGE(step_written, "{node}, the leader of {partition}, writes {record} at offset {at}",
    "{partition} 的 Leader {node} 把 {record} 写到偏移量 {at}")
MESSAGE(step_written_by_deposed,
    "{node}, which still believes that it leads {partition}, writes {record} at offset {at}",
    "{node} 仍以为自己是 {partition} 的 Leader，把 {record} 写到偏移量 {at}")
MESSAGE(step_written_again,
    "{node}, the leader of {partition}, writes {record} again, at offset {at}",
    "{partition} 的 Leader {node} 再次写入 {record}，偏移量为 {at}")
MESSAGE(step_replicated, "{node} replicates {record} (offset {at})",
    "{node} 复制 {record}（偏移量 {at}）")
MESSAGE(step_replicated_by_two, "{other} and {node} replicate {record} (offset {at})",
    "{other} 和 {node} 复制 {record}（偏移量 {at}）")
MESSAGE(step_committed, "{record} is committed: the high watermark rises to {hw}",
    "{record} 已提交：高水位升到 {hw}")
MESSAGE(step_truncated, "{node} truncates {partition} from offset {from} to {to}",
    "{node} 把 {partition} 从偏移量 {from} 截断到 {to}")
MESSAGE(step_truncated_record,
    "{node} truncates {partition} to offset {end}, which removes {record} (offset {at})",
    "{node} 把 {partition} 截断到偏移量 {end}，{record}（偏移量 {at}）被删除")
MESSAGE(step_sequence_overtaken,
    "{node} accepts a later batch of {sender}, which has overtaken {record}",
    "{node} 接受了 {sender} 后面的批次，它超过了 {record}")
MESSAGE(step_recovered_without,
    "The log of {partition} on {node} now ends at offset {end}, without {record} (offset {at})",
    "{node} 上 {partition} 的日志现在止于偏移量 {end}，不含 {record}（偏移量 {at}）")
MESSAGE(step_damaged_leader, "{node} starts leading {partition} with its damaged log",
    "{node} 带着损坏的日志开始担任 {partition} 的 Leader")
MESSAGE(step_leader_lacks,
    "{node} starts leading {partition} without {record}: its log ends at offset {log_end_offset}",
    "{node} 成为 {partition} 的 Leader，但没有 {record}：日志止于偏移量 {log_end_offset}")
MESSAGE(step_leader_diverges,
    "{node} starts leading {partition} without {record}",
    "{node} 开始担任 {partition} 的 Leader，但没有 {record}")
MESSAGE(step_deleted,
    "{node} deletes {record}: {partition} now starts at offset {log_start_offset} ({setting})",
    "{node} 删除 {record}：{partition} 现在从偏移量 {log_start_offset} 开始（{setting}）")
MESSAGE(step_compacted, "Compaction removes {record} from {partition} on {node}",
    "日志压缩从 {node} 上的 {partition} 中删除 {record}")
MESSAGE(step_log_deleted, "{node} deletes its log of {partition}, with {record} in it",
    "{node} 删除 {partition} 的日志，其中包含 {record}")
MESSAGE(step_topic_deleted, "The controller deletes topic {topic}", "控制器删除主题 {topic}")
MESSAGE(step_reassignment_started, "The controller adds {brokers} to the replicas of {partition}",
    "控制器把 {brokers} 加入 {partition} 的副本")
MESSAGE(step_reassignment_completed, "The move of {partition} is complete (replicas: {brokers})",
    "{partition} 迁移完成（副本：{brokers}）")
MESSAGE(step_reassignment_canceled, "The move of {partition} is canceled (replicas: {brokers})",
    "{partition} 的迁移被取消（副本：{brokers}）")
MESSAGE(step_topic_created,
    "The controller creates topic {topic} (replication factor {replication_factor})",
    "控制器创建主题 {topic}（副本数 {replication_factor}）")
MESSAGE(step_producers_expired, "{node} expires the state of idle producers in {partition}",
    "{node} 清除 {partition} 中空闲生产者的状态")
MESSAGE(step_replica_offline, "The replica of {partition} on {node} goes offline",
    "{node} 上 {partition} 的副本下线")
MESSAGE(step_no_leader, "{partition} has no leader: no eligible replica is available",
    "{partition} 没有 Leader：没有可当选的副本")
MESSAGE(word_from_elr,
    ", as an eligible leader replica (KIP-966)",
    "，它是合格的 Leader 副本（KIP-966）")
MESSAGE(step_elected,
    "The controller elects {broker} leader of {partition} (epoch {epoch}, ISR: {isr})",
    "控制器选举 {broker} 为 {partition} 的 Leader（epoch {epoch}，ISR：{isr}）")
MESSAGE(step_elected_unclean,
    "The controller elects {broker} leader of {partition} in an unclean election, because "
    "{reason}",
    "控制器通过非同步选举让 {broker} 成为 {partition} 的 Leader，因为{reason}")
MESSAGE(step_isr_shrunk, "{broker} drops out of the ISR of {partition} (ISR: {isr})",
    "{broker} 被移出 {partition} 的 ISR（ISR：{isr}）")
MESSAGE(step_isr_expanded, "{broker} joins the ISR of {partition} (ISR: {isr})",
    "{broker} 重新加入 {partition} 的 ISR（ISR：{isr}）")
MESSAGE(step_fenced, "The controller fences {broker}", "控制器隔离（fence）{broker}")
MESSAGE(step_unfenced, "The controller unfences {broker}", "控制器解除对 {broker} 的隔离")
MESSAGE(step_registration_rejected,
    "The controller rejects the registration of {to}: the session of its previous process has "
    "not expired",
    "控制器拒绝 {to} 的注册：它上一个进程的会话还没有过期")
MESSAGE(step_not_registered,
    "{from} does not accept the registration of {to}",
    "{from} 没有接受 {to} 的注册")
MESSAGE(unclean_requested, "an administrator requested it", "管理员要求这样做")
MESSAGE(unclean_enabled, "no in-sync replica was available and unclean.leader.election.enable=true",
    "没有可用的同步副本，而且 unclean.leader.election.enable=true")
MESSAGE(unclean_last_leader,
    "no replica was known to be complete, and Kafka then elects the last known leader even with "
    "unclean.leader.election.enable=false (KIP-966)",
    "没有任何副本确定是完整的，此时即使 unclean.leader.election.enable=false，Kafka "
    "也会选举最后已知的 Leader（KIP-966）")

// Faults, messages, processes and disks.
MESSAGE(step_fault, "Injected: {what} ({name})", "注入：{what}（{name}）")
MESSAGE(step_fault_ended, "End of {name}", "{name} 结束")
MESSAGE(step_message_dropped, "{message} is dropped ({name})", "{message} 被丢弃（{name}）")
MESSAGE(step_request_sent,
    "{from} sends {api} request {correlation_id} to {to}",
    "{from} 向 {to} 发送 {api} 请求 {correlation_id}")
MESSAGE(step_message_lost, "{message} is lost", "{message} 丢失")
MESSAGE(step_message_delayed, "{message} is delayed ({name})", "{message} 被延迟（{name}）")
MESSAGE(step_intercepted, "{message} is intercepted ({name}). The response is {meaning}",
    "{message} 被拦截（{name}），响应是 {meaning}")
MESSAGE(step_replaced, "{message} is replaced by {meaning} ({name})",
    "{message} 被替换为 {meaning}（{name}）")
MESSAGE(step_connection_lost, "{node} loses its connection to {to}", "{node} 与 {to} 的连接断开")
MESSAGE(step_connection_refused, "{node} cannot connect to {to}: connection refused",
    "{node} 无法连接 {to}：连接被拒绝")
MESSAGE(step_connection_timed_out,
    "{node} gives up an attempt to connect to {to}",
    "{node} 放弃连接 {to} 的一次尝试")
MESSAGE(step_disconnected, "All connections of {node} close, without a LeaveGroup request",
    "{node} 的所有连接都关闭了，没有发送 LeaveGroup 请求")
MESSAGE(step_crashed, "{node} crashes", "{node} 宕机")
MESSAGE(step_power_lost, "{node} loses power", "{node} 断电")
MESSAGE(step_exited, "{node} shuts down", "{node} 关闭")
MESSAGE(step_halted, "{node} halts, because a log directory that it needs has failed",
    "{node} 因必需的日志目录故障而停机")
MESSAGE(step_paused, "{node} pauses", "{node} 暂停")
MESSAGE(step_resumed, "{node} resumes", "{node} 恢复运行")
MESSAGE(step_started, "{node} starts", "{node} 启动")
MESSAGE(step_restarted, "{node} restarts", "{node} 重启")
MESSAGE(step_stopped, "{node} stops with {error}", "{node} 因 {error} 而停止")
MESSAGE(step_stopped_over_record, "{node} stops, because it cannot process a record",
    "{node} 因无法处理一条消息而停止")
MESSAGE(step_wiped, "The disk of {node} is wiped", "{node} 的磁盘被清空")
MESSAGE(step_unsynced_lost, "{node} loses {bytes} bytes of {file} that were not on the disk",
    "{node} 丢失 {file} 中尚未落盘的 {bytes} 字节")
MESSAGE(step_disk_damaged, "The disk of {node} damages {file}: {damage}",
    "{node} 的磁盘损坏了 {file}：{damage}")
MESSAGE(step_disk_full, "The disk of {node} is full: a write to {file} fails",
    "{node} 的磁盘已满：写入 {file} 失败")
MESSAGE(step_disk_error, "The disk of {node} reports a {refusal} error for {file}",
    "{node} 的磁盘报告 {file} 的 {refusal} 错误")
MESSAGE(step_log_dir_failed,
    "Log directory {directory} of {node} fails. The broker continues with its other directories",
    "{node} 的日志目录 {directory} 故障，Broker 继续使用其他目录")
MESSAGE(step_throttled, "{node} throttles {client} for {throttle_time_ms} ms ({quota} quota)",
    "{node} 对 {client} 限流 {throttle_time_ms} ms（{quota} 配额）")
MESSAGE(step_request_rejected,
    "{node} cannot read a {api} request from {client} ({reason}), and closes the connection",
    "{node} 无法解析 {client} 的 {api} 请求（{reason}），关闭连接")
MESSAGE(damage_dropped, "an fsync failed, and its data was discarded", "fsync 失败，数据被丢弃")
MESSAGE(damage_lost, "it acknowledged a write that it never performed",
    "磁盘确认了一次写入，却没有执行")
MESSAGE(damage_misplaced, "a write went to the wrong position", "一次写入落在了错误的位置")
MESSAGE(damage_flipped, "a bit flipped", "一个比特翻转了")

// Consumers and groups.
MESSAGE(step_polled, "{node} polls {record} (offset {at})", "{node} 拉取到 {record}（偏移量 {at}）")
MESSAGE(step_polled_again, "{node} polls {record} (offset {at}), which is a duplicate delivery",
    "{node} 拉取到 {record}（偏移量 {at}），这是重复投递")
MESSAGE(step_polled_offset, "{node} polls {partition} from offset {offset}",
    "{node} 从偏移量 {offset} 拉取 {partition}")
MESSAGE(step_taken, "{node} starts processing {record} (worker {worker})",
    "{node} 开始处理 {record}（线程 {worker}）")
MESSAGE(step_taken_offset, "{node} starts processing offset {offset} of {partition}",
    "{node} 开始处理 {partition} 的偏移量 {offset}")
MESSAGE(step_failed_offset,
    "{node} fails to process offset {offset} of {partition}",
    "{node} 处理 {partition} 的偏移量 {offset} 失败")
MESSAGE(step_processed_offset,
    "{node} finishes processing offset {offset} of {partition}",
    "{node} 处理完 {partition} 的偏移量 {offset}")
MESSAGE(step_effect, "{node} performs \"{effect}\" for {record} (offset {at})",
    "{node} 为 {record} 执行“{effect}”（偏移量 {at}）")
MESSAGE(step_effect_again, "{node} repeats \"{effect}\" for {record} (offset {at})",
    "{node} 为 {record} 重复执行“{effect}”（偏移量 {at}）")
MESSAGE(step_processed, "{node} finishes processing {record}", "{node} 处理完 {record}")
MESSAGE(step_processed_again, "{node} processes {record} again", "{node} 再次处理 {record}")
MESSAGE(step_processing_failed, "{node} fails to process {record}", "{node} 处理 {record} 失败")
MESSAGE(step_parked,
    "{node} parks {record}, because it or an earlier record with its key has to be retried",
    "{node} 暂存 {record}，因为它或同一个键更早的消息需要重试")
MESSAGE(step_dead_letter, "{node} sends {record} to its dead-letter topic",
    "{node} 把 {record} 发到死信主题")
MESSAGE(step_emitted, "{node} emits its result for {record} to topic {output}",
    "{node} 把 {record} 的处理结果输出到主题 {output}")
MESSAGE(step_emitted_as, "{node} processes offset {offset} of {partition}, and emits {record}",
    "{node} 处理 {partition} 的偏移量 {offset}，并输出 {record}")
MESSAGE(step_in_inbox, "{node} finds {record} in its deduplication table, and skips it",
    "{node} 在去重表中找到 {record}，将其跳过")
MESSAGE(step_position_set, "{node} sets its position in {partition} to offset {to} ({policy})",
    "{node} 把 {partition} 的位置设为偏移量 {to}（{policy}）")
MESSAGE(step_position_committed, "{node} starts reading {partition} at the committed offset {to}",
    "{node} 从已提交的偏移量 {to} 开始读取 {partition}")
MESSAGE(step_position_reset, "{node} resets its position in {partition} to offset {to} ({policy})",
    "{node} 把 {partition} 的位置重置为偏移量 {to}（{policy}）")
MESSAGE(step_position_fetched, "{node} starts fetching {partition} at offset {to}",
    "{node} 从偏移量 {to} 开始拉取 {partition}")
MESSAGE(step_assigned, "{node} is assigned {partition} (group {group}, generation {generation})",
    "{node} 分到 {partition}（组 {group}，第 {generation} 代）")
MESSAGE(step_revoked, "{node} gives up {partition}", "{node} 交出 {partition}")
MESSAGE(step_partition_lost, "{node} learns that it no longer owns {partition}",
    "{node} 得知 {partition} 已不属于自己")
MESSAGE(step_commit, "{client} commits offset {offset} of {partition} for group {group}",
    "{client} 为组 {group} 提交 {partition} 的偏移量 {offset}")
MESSAGE(step_commit_loaded,
    "{node} loads the committed offset {offset} of {partition} for group {group}",
    "{node} 加载组 {group} 在 {partition} 上已提交的偏移量 {offset}")
MESSAGE(step_commit_failed,
    "The commit of offset {offset} of {partition} by {member} fails with {error}",
    "{member} 提交 {partition} 的偏移量 {offset} 失败：{error}")
MESSAGE(step_offsets_expired,
    "The coordinator removes the committed offset {offset} of {partition} for group {group}",
    "协调者删除组 {group} 在 {partition} 上已提交的偏移量 {offset}")
MESSAGE(step_poll_overdue,
    "{node} leaves group {group}: it has not called poll() for {interval_ms} ms "
    "(max.poll.interval.ms)",
    "{node} 离开组 {group}：已有 {interval_ms} ms 没有调用 poll()（max.poll.interval.ms）")
MESSAGE(step_joined, "{client} joins group {group}", "{client} 加入组 {group}")
MESSAGE(step_member_left, "{client} leaves group {group}", "{client} 离开组 {group}")
MESSAGE(step_member_expired,
    "The coordinator removes {client} from group {group}: its session timed out",
    "{client} 的会话超时，协调者把它移出组 {group}")
MESSAGE(step_former_member_expired,
    "The coordinator stops waiting for the previous process of {client}, and removes it from "
    "group {group}",
    "协调者不再等待 {client} 的上一个进程，把它移出组 {group}")
MESSAGE(step_member_late,
    "The coordinator removes {client} from group {group}: its JoinGroup or SyncGroup request did "
    "not arrive in time",
    "协调者把 {client} 移出组 {group}：它的 JoinGroup 或 SyncGroup 请求没有及时到达")
MESSAGE(step_member_replaced,
    "A process with the same group.instance.id replaces {client} in group {group}",
    "group.instance.id 相同的进程取代了组 {group} 中的 {client}")
MESSAGE(step_rebalance_joined, "Group {group} starts a rebalance, because {client} joined",
    "{client} 加入，组 {group} 开始再均衡")
MESSAGE(step_rebalance_left, "Group {group} starts a rebalance, because {client} is gone",
    "{client} 离开，组 {group} 开始再均衡")
MESSAGE(step_rebalance_subscription, "Group {group} starts a rebalance at the request of {client}",
    "应 {client} 的要求，组 {group} 开始再均衡")
MESSAGE(step_rebalance_topics, "Group {group} starts a rebalance, because its topics changed",
    "主题有变化，组 {group} 开始再均衡")
MESSAGE(step_rebalance_unstored,
    "Group {group} starts a rebalance, because its assignment could not be stored",
    "分配结果无法保存，组 {group} 开始再均衡")
MESSAGE(step_rebalanced, "Group {group} completes the rebalance (generation {generation})",
    "组 {group} 完成再均衡（第 {generation} 代）")
MESSAGE(step_invariant, "The invariant is violated: {what}", "不变量被违反：{what}")
MESSAGE(step_omitted, "({count} more events over {span} are omitted)",
    "（省略 {span} 内的另外 {count} 个事件）")
MESSAGE(end_readable, "At the end of the run, {record} is at {offsets} of {partition}",
    "运行结束时，{record} 位于 {partition} 的{offsets}")
MESSAGE(end_not_readable, "At the end of the run, {record} cannot be read from {partition}",
    "运行结束时，无法从 {partition} 读到 {record}")
MESSAGE(end_unreadable, "At the end of the run, {partition} cannot be read",
    "运行结束时，{partition} 无法读取")
