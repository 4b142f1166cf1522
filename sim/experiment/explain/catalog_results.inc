// Part of the message catalog (catalog.inc). Headlines, the results of experiments, headings and
// small words.

// What went wrong. `head_` and a check's name is the headline of that check; `head_plain_` is for a
// violation without a record.
MESSAGE(head_lost_acked, "{record} was acknowledged to {sender}, but is not in {partition}",
    "{sender} 收到了 {record} 的确认，但它不在 {partition} 中")
MESSAGE(head_lost_unconfirmed,
    "{sender} counted {record} as sent (acks=0), but it is not in {partition}",
    "{sender} 认为 {record} 已发送（acks=0），但它不在 {partition} 中")
MESSAGE(head_lost_delivery,
    "{record} was written to {partition} at offset {first}, but {who} skipped it without polling "
    "it",
    "{record} 已写到 {partition} 的偏移量 {first}，但{who} 没有拉取就跳过了它")
MESSAGE(head_lost_effect,
    "{record} was written to {partition} at offset {first}, but {who} went past it without "
    "processing it",
    "{record} 已写到 {partition} 的偏移量 {first}，但{who} 没有处理就越过了它")
MESSAGE(head_lost_silent, "{record} was lost, and no application saw an error",
    "{record} 丢失了，没有任何应用看到错误")
MESSAGE(head_lost_unheard,
    "{record} is in no log, and {sender} never reported a failure",
    "{record} 不在任何日志中，而 {sender} 从未报告失败")
MESSAGE(head_unreadable_unheard,
    "{record} cannot be read from {partition}, and {sender} neither called send() again nor "
    "reported a failure",
    "{record} 无法从 {partition} 读到，而 {sender} 既没有再次调用 send()，也没有报告失败")
MESSAGE(head_lost_unheard_real,
    "{record} is in no log, and a recording cannot show whether {sender} handled the failure",
    "{record} 不在任何日志中，从录制中看不出 {sender} 是否处理了这次失败")
MESSAGE(head_dup_log, "{record} was sent once, but is in the log at {places}",
    "{record} 只发送了一次，却出现在{places}")
MESSAGE(head_dup_log_emitted,
    "{partition} has one result twice: {other} is a duplicate of {record}",
    "{partition} 中同一个处理结果出现了两次：{other} 是 {record} 的重复")
MESSAGE(head_dup_effect_emitted,
    "{who} handled the result for {source} twice: as {record}, and again as {other}",
    "{who} 把 {source} 的处理结果处理了两次：先是 {record}，又是 {other}")
MESSAGE(head_dup_log_resent, "{record} is in the log more than once, at {places}",
    "{record} 在日志中不止一份，位于{places}")
MESSAGE(head_written_twice,
    "{record} was written more than once, at {places}",
    "{record} 被写入了不止一次，位于{places}")
MESSAGE(head_dup_delivery, "{record} was delivered to {who} more than once",
    "{record} 不止一次投递给了{who}")
MESSAGE(head_dup_effect, "{record} was processed more than once by {who}",
    "{record} 被{who} 处理了不止一次")
MESSAGE(head_dup_call, "The side effect of {record} happened more than once",
    "{record} 的业务效果发生了不止一次")
MESSAGE(head_order_log, "{record} was sent after {other}, but is ahead of it in {partition}",
    "{record} 比 {other} 晚发送，在 {partition} 中却排在它前面")
MESSAGE(head_order_key, "{record} took effect before {other}, an earlier record with the same key",
    "{record} 比同一个键的更早消息 {other} 先生效")
MESSAGE(head_order_global, "{record} took effect before {other}, which should have come first",
    "{record} 比本应在前的 {other} 先生效")
MESSAGE(head_inconsistent_offset,
    "Clients saw both {record} and {other} at offset {first} of {partition}",
    "客户端在 {partition} 的偏移量 {first} 上既看到了 {record}，又看到了 {other}")
MESSAGE(head_phantom, "{record} was polled from {partition}, although it was never sent there",
    "从 {partition} 拉取到了 {record}，但它从未发往那里")
MESSAGE(head_failed_but_visible,
    "{sender} received a definite failure for {record}, but it is at {places}",
    "{sender} 被告知 {record} 没有写入，它却位于{places}")
MESSAGE(head_unseen,
    "{record} is committed at offset {first} of {partition}, but {who} had not polled it when "
    "the run ended",
    "{record} 已提交在 {partition} 的偏移量 {first}，但运行结束时{who} 还没有拉取它")
MESSAGE(head_nonmonotonic_poll,
    "A poll of {who} went back from offset {first} to {last} of {partition}",
    "{who} 的一次拉取从 {partition} 的偏移量 {first} 退回到了 {last}")
MESSAGE(head_poll_skip,
    "A poll of {who} jumped from offset {first} to {last} of {partition}, and skipped {record}",
    "{who} 的一次拉取从 {partition} 的偏移量 {first} 跳到了 {last}，跳过了 {record}")
MESSAGE(head_commit_ahead,
    "A commit of offset {last} of {partition} was sent for {who} while {record} (offset {first}) "
    "was not processed",
    "为{who}发出 {partition} 偏移量 {last} 的提交时，{record}（偏移量 {first}）还没有处理")
MESSAGE(head_ghost_effect,
    "{record} was written to {partition}, but its row is not in the database of {sender}",
    "{record} 写入了 {partition}，但 {sender} 的数据库中没有对应的行")
MESSAGE(head_row_alone,
    "{sender} committed the database row for {record}, but the record cannot be read",
    "{sender} 提交了 {record} 的数据库行，但这条消息无法读到")
MESSAGE(head_plain_commit_regress,
    "The committed offset of {who} in {partition} went back from {first} to {last}",
    "{who} 在 {partition} 上已提交的偏移量从 {first} 退回到了 {last}")
MESSAGE(head_plain_commit_ahead,
    "Offset {last} of {partition} was committed for {who} before offset {first} was processed",
    "偏移量 {first} 还没有处理，{who} 就提交了 {partition} 的偏移量 {last}")
MESSAGE(head_plain_divergent,
    "The replicas of {partition} differ between offsets {first} and {last}",
    "{partition} 的各副本在偏移量 {first} 到 {last} 之间不一致")
MESSAGE(head_plain_phantom,
    "A record that no producer sent was polled from {partition} at offset {first}",
    "从 {partition} 的偏移量 {first} 拉取到了一条没有生产者发送过的消息")
MESSAGE(head_plain, "{check} is violated in {partition} at offset {first}",
    "{partition} 的偏移量 {first} 违反了 {check}")
MESSAGE(head_one_of, "1 of {count} such cases", "{count} 个同类情况之一")
MESSAGE(head_failed_one, "{sender} failed to send {record}: {error}",
    "{sender} 发送 {record} 失败：{error}")
MESSAGE(head_failed,
    "{sender} had {count} failed sends, such as {record}: {error}",
    "{sender} 有 {count} 次发送失败，例如 {record}：{error}")
MESSAGE(head_unknown_one,
    "{sender} gave up on {record} with {error}, and cannot tell whether it was written",
    "{sender} 放弃了 {record}（{error}），无法确定是否已写入")
MESSAGE(head_unknown,
    "{sender} gave up on {count} records, such as {record}, with {error}, and cannot tell "
    "whether they were written",
    "{sender} 放弃了 {count} 条消息（{error}），例如 {record}，无法确定是否已写入")
MESSAGE(head_stall_group,
    "Group {who} made no progress{where} for {length} (from {from}), although it had not caught "
    "up",
    "组 {who} {where}有 {length} 没有进展（从 {from} 起），尽管它还没有读完")
MESSAGE(head_stall_consumer,
    "{who} made no progress{where} for {length} (from {from}), although it had not caught up",
    "{who} {where}有 {length} 没有进展（从 {from} 起），尽管它还没有读完")
MESSAGE(head_stall_producer, "{who} received no acknowledgment{where} for {length} (from {from})",
    "{who} {where}有 {length} 没有收到任何确认（从 {from} 起）")
MESSAGE(head_stall_unsent,
    "{who} could not send its records{where} for {length} (from {from})",
    "{who} {where}有 {length} 无法发出消息（从 {from} 起）")
MESSAGE(head_stall_partition,
    "{who} committed no record for {length} (from {from}), although records were waiting",
    "虽然有消息在等待，{who} 仍有 {length} 没有提交任何消息（从 {from} 起）")
MESSAGE(head_until_end,
    "{text}, and then the run ended",
    "{text}，随后运行结束")
MESSAGE(head_failed_in_all,
    "{count} of its sends failed in all",
    "它共有 {count} 次发送失败")
MESSAGE(head_unread,
    "Records of topic {topic} were deleted before any consumer polled them ({count} in all)",
    "主题 {topic} 的消息还没有被任何消费者拉取就被删除了（共 {count} 条）")
MESSAGE(head_stopped, "{who} stopped with {error}", "{who} 因 {error} 而停止")
MESSAGE(head_stopped_over_record, "{who} stopped at a record that it could not process",
    "{who} 遇到无法处理的消息而停止")
MESSAGE(head_not_reached, "The scenario expects a {kind} event, but none occurred",
    "场景预期出现 {kind} 事件，但它没有发生")
MESSAGE(head_not_judged, "{check} was not judged: {reason}", "无法判定 {check}：{reason}")
MESSAGE(head_invariant, "The invariant {invariant} was violated at {time}: {what}",
    "不变量 {invariant} 在 {time} 被违反：{what}")
MESSAGE(head_figure_missed, "{name} is {value}, but the scenario expects {expected}",
    "{name} 是 {value}，而场景预期 {expected}")
MESSAGE(head_figure, "{name} is {value}", "{name} 是 {value}")
MESSAGE(head_vacuous, "A fault had no effect, so the run did not test what it was meant to",
    "有故障没有产生任何影响，这次运行没有测到想测的内容")
MESSAGE(head_nothing_found, "{check} found no violation", "{check} 没有发现违例")
MESSAGE(head_no_failed, "No send failed", "没有发送失败")
MESSAGE(head_no_stopped, "No application stopped with an error", "没有应用因错误而停止")
MESSAGE(head_no_unread, "No record was deleted unread", "没有消息未读就被删除")
MESSAGE(head_no_stall, "No client or partition stalled", "没有客户端或分区停滞")
MESSAGE(head_no_vacuous, "Every fault had an effect", "每个故障都产生了影响")
MESSAGE(head_other_findings, "You can ask about these findings with --check: {checks}",
    "可以用 --check 查看这些发现：{checks}")
MESSAGE(head_clean,
    "Nothing went wrong in this run: no check or invariant was violated, no send failed, and "
    "nothing stalled for long",
    "这次运行没有出问题：没有检查或不变量被违反，没有发送失败，也没有长时间停滞")
MESSAGE(head_clean_so_far, "Nothing had gone wrong when the run was stopped early",
    "运行被提前停止时，还没有出现问题")
MESSAGE(life_acknowledged, "{record} was acknowledged, and {end}", "{record} 得到了确认，{end}")
MESSAGE(life_unacknowledged, "{record} was not acknowledged, and {end}",
    "{record} 没有得到确认，{end}")
MESSAGE(life_readable, "is in the log at the end of the run", "运行结束时在日志中")
MESSAGE(life_duplicated, "is in the log {count} times at the end of the run",
    "运行结束时在日志中有 {count} 份")
MESSAGE(life_gone, "cannot be read at the end of the run", "运行结束时无法读到")
MESSAGE(life_polled, "It was polled by {pollers}", "{pollers} 拉取过它")
MESSAGE(life_unpolled, "No consumer polled it", "没有消费者拉取过它")
MESSAGE(life_unsent, "{record} never reached a producer's buffer",
    "{record} 从未进入生产者的缓冲区")

// The summary, and the results of reruns.
MESSAGE(summary_facts, "{facts}", "{facts}")
MESSAGE(summary_faults, "The cause is {faults}", "原因是{faults}")
MESSAGE(summary_faults_and_facts, "The cause is {faults}: {facts}", "原因是{faults}：{facts}")
MESSAGE(summary_acting,
    "In this run, it came from {faults}: {facts}",
    "在这次运行中，它来自{faults}：{facts}")
MESSAGE(summary_indirect,
    "{facts}. What led to this is {faults}",
    "{facts}。导致这一情况的是{faults}")
MESSAGE(summary_by_timing,
    "{facts}. With seed {seed} it happens without any fault, so {faults} may only have changed "
    "the timing",
    "{facts}。种子为 {seed} 时没有故障也会发生，因此{faults}可能只改变了时序")
MESSAGE(summary_other_error,
    "{facts}. At least as many sends fail without any fault, and {faults} only changed the "
    "error",
    "{facts}。没有故障时失败的发送也不会更少，{faults}只改变了错误类型")
MESSAGE(summary_longer_with_faults,
    "{facts}. Without faults, the longest such stall is {length}, and {faults} made it longer",
    "{facts}。没有故障时，这类停滞最长为 {length}，{faults}使它更长")
MESSAGE(summary_more_records,
    "{facts}. More records are affected because of {faults}",
    "{facts}。{faults}使更多消息受到影响")
MESSAGE(summary_mainly,
    "The main cause is {faults}: {facts}",
    "主要原因是{faults}：{facts}")
MESSAGE(summary_either, "Such cases are caused by {faults}, and independently by {others}",
    "原因是{faults}；{others}也能单独造成它")
MESSAGE(summary_either_and_facts,
    "Such cases are caused by {faults}, and independently by {others}; in this one, {facts}",
    "原因是{faults}；{others}也能单独造成它：{facts}")
MESSAGE(summary_some_faults, "The cause is {faults}, perhaps together with other faults",
    "原因是{faults}，可能还有其他故障")
MESSAGE(summary_some_faults_and_facts,
    "The cause is {faults}, perhaps together with other faults: {facts}",
    "原因是{faults}，可能还有其他故障：{facts}")
MESSAGE(summary_more_with_faults,
    "It also happens without faults, but more often with {faults}; in this case, {facts}",
    "没有故障时也会出现，但有{faults}时更多；在这一例中，{facts}")
MESSAGE(summary_others_without_faults,
    "Some such cases occur without faults, and more with {faults}; in this case, {facts}",
    "没有故障时也有一些这样的情况，有{faults}时更多；这一次，{facts}")
MESSAGE(summary_similar_with_faults,
    "In this case, {facts}. For harm of this kind, {faults} would be enough",
    "这一次，{facts}。只要有{faults}，就会出现这类问题")
MESSAGE(summary_similar_without_faults,
    "In this case, {facts}. Such cases also occur without any fault",
    "这一次，{facts}。这类问题没有故障也会发生")
MESSAGE(summary_own_faults,
    "This case comes from {faults}: {facts}",
    "这一例来自{faults}：{facts}")
MESSAGE(why_own_stall,
    "A rerun with only {faults} has a similar stall at the same time",
    "只保留{faults}重新运行，同一时间也有类似的停滞")
MESSAGE(why_own_needs,
    "This case disappears without {faults}, and may need other faults too",
    "去掉{faults}，这一例就会消失；它可能还需要其他故障")
MESSAGE(why_own_faults,
    "A rerun with only {faults} does such harm to the same record",
    "只保留{faults}重新运行，同一条消息也受到这类损害")
MESSAGE(why_others_with_faults,
    "For harm of this kind, {faults} would be enough",
    "对于这类损害，只有{faults}就够了")
MESSAGE(why_others_without_faults,
    "Such cases also occur without faults: in a rerun without any, {measure} is {after}",
    "这类问题没有故障也会发生：在没有任何故障的重跑中，{measure} 为 {after}")
MESSAGE(why_similar_without,
    "Harm of this kind also occurs without {faults}, but perhaps not this very case",
    "没有{faults}也会出现这类问题，但未必是这一例")
MESSAGE(summary_with_faults, "It occurs with {faults}", "它伴随{faults}出现")
MESSAGE(summary_with_faults_and_facts, "It occurs with {faults}: {facts}",
    "它伴随{faults}出现：{facts}")
MESSAGE(summary_guaranteed_by, "A configuration with {change} guarantees that it does not happen",
    "使用 {change} 的配置能保证它不发生")
MESSAGE(summary_no_fault, "No fault was needed: {facts}", "不需要任何故障：{facts}")
MESSAGE(summary_fix, "A rerun with {change} prevents it", "改用 {change} 重新运行，问题不再出现")
MESSAGE(summary_fix_and_guarantee,
    "A rerun with {change} prevents it, and adding {rest} makes that a guarantee",
    "改用 {change} 重新运行，问题不再出现；再加上 {rest} 就能得到保证")
MESSAGE(summary_fix_but, "A rerun with {change} prevents it, but {effects}",
    "改用 {change} 重新运行，问题不再出现，但 {effects}")
MESSAGE(summary_shortened,
    "A rerun with {change} shortens it to {after}",
    "改用 {change} 重新运行，停顿缩短到 {after}")
MESSAGE(summary_shortened_but,
    "A rerun with {change} shortens it to {after}, but {effects}",
    "改用 {change} 重新运行，停顿缩短到 {after}，但 {effects}")
MESSAGE(summary_reduced,
    "No change that was tried prevents it, but with {change}, {measure} is {after} instead of "
    "{before}",
    "试过的改动都不能避免它，但改用 {change} 后，{measure} 从 {before} 变为 {after}")
MESSAGE(summary_no_fix,
    "No change that was tried prevents it entirely",
    "试过的改动都不能完全避免它")
MESSAGE(summary_no_proven_fix, "No rerun proves that one of the changes tried prevents it",
    "没有哪次重新运行能证明试过的改动可以避免它")
MESSAGE(why_processed_later,
    "{record} was processed in the end, so it was not lost",
    "{record} 最终得到了处理，所以并没有丢失")
MESSAGE(why_no_fault,
    "No fault was needed: the settings and the applications alone cause it",
    "不需要任何故障：配置和应用本身就会导致这个结果")
MESSAGE(why_no_fault_rerun,
    "No fault was needed: the settings and the applications alone cause it. In a rerun without "
    "any fault, {measure} is {after}",
    "不需要任何故障：配置和应用本身就会导致这个结果。去掉所有故障重新运行，{measure} 是 {after}")
MESSAGE(why_fault_needed,
    "It needed {fault}: in a rerun without that fault, {measure} is {after} instead of {before}",
    "{fault}是必要条件：去掉它重新运行，{measure} 从 {before} 变为 {after}")
MESSAGE(why_fault_prolongs,
    "Without {fault}, the run settles early and cuts another fault short, so {measure} is "
    "{after}",
    "没有{fault}时，运行会提前收尾并使另一个故障提前结束，因此 {measure} 为 {after}")
MESSAGE(why_fault_contributes,
    "It is partly due to {fault}: in a rerun without that fault, {measure} is {after} instead of "
    "{before}",
    "部分原因是{fault}：去掉它重新运行，{measure} 从 {before} 变为 {after}")
MESSAGE(why_fault_suffices,
    "One cause is {fault}, but other faults do similar harm: in a rerun without that fault, "
    "{measure} is {after}",
    "原因之一是{fault}，但其他故障也会造成类似的损害：去掉这个故障重新运行，{measure} 是 {after}")
MESSAGE(why_fault_mitigates,
    "The outcome also depends on {fault}: in a rerun without that fault, {measure} is {after} "
    "instead of {before}",
    "结果还取决于{fault}：去掉它重新运行，{measure} 从 {before} 变为 {after}")
MESSAGE(why_excerpt,
    "The run is long, so reruns cover only its first {length}, count only that part and can miss "
    "lost records",
    "这次运行很长，重新运行只覆盖前 {length}，只统计这一部分，可能漏掉丢失的消息")
MESSAGE(why_fault_alone, "It also occurs in a rerun with only {fault}",
    "只保留{fault}重新运行，它也会出现")
MESSAGE(why_fault_in_set, "It occurs with {fault}, which was not tested separately",
    "它伴随{fault}出现，这个故障没有单独测试")
MESSAGE(why_alternative,
    "Harm of this kind also occurs with only {faults}",
    "只保留{faults} 时也会出现这类损害")
MESSAGE(why_incidental,
    "A rerun with seed {seed} and only {rest} has such harm too, so {faults} may only have "
    "changed the timing",
    "用种子 {seed} 并只保留{rest}重新运行也有这类损害，因此{faults}可能只是改变了时序")
MESSAGE(why_acting,
    "The trace also shows waits for {faults}, but the other faults alone do similar harm",
    "轨迹还显示了对{faults}的等待，但仅凭其他故障也会造成类似的损害")
MESSAGE(why_irrelevant, "Not needed: {faults}", "不是必要条件：{faults}")
MESSAGE(why_untested, "Not tested, to keep the explanation fast: {faults}",
    "为了尽快给出解释，没有测试：{faults}")
MESSAGE(why_not_minimal,
    "The reruns were cut short to keep the explanation fast, so fewer faults may be enough",
    "为了尽快给出解释，重新运行提前结束，所以也许更少的故障就够了")
MESSAGE(why_too_long_to_rerun,
    "The faults were not tested: the run is too large to repeat quickly",
    "没有测试故障：这次运行太大，无法快速重复")
MESSAGE(why_fault_can,
    "Such harm can come from {fault}, but also from other faults: in a rerun without that fault, "
    "{measure} is {after}",
    "{fault}可以造成这类损害，但其他故障也可以：去掉它重新运行，{measure} 为 {after}")
MESSAGE(why_kind_alone,
    "A rerun with only {fault} has harm of this kind, but not this case",
    "只保留{fault}重新运行，会出现这类损害，但不是这一例")
MESSAGE(word_timed_out_at,
    "which expired only at {time}",
    "到 {time} 才超时")
MESSAGE(word_noticed_late,
    "noticed only when the client woke up at {time}",
    "客户端到 {time} 被唤醒时才发现超时")
MESSAGE(word_session_restarted,
    "counted again from the activation of a controller at {time}",
    "从 {time} 控制器激活时重新计时")
MESSAGE(wait_own_disk,
    "{whom} was blocked for {length} by the fsyncs of its own database",
    "{whom} 被自己数据库的 fsync 阻塞了 {length}")
MESSAGE(why_not_rerun,
    "The faults were not tested: the run is too large to repeat quickly, or this version does "
    "not reproduce it",
    "没有测试各个故障：这次运行太大，无法快速重复，或者当前版本无法重现它")
MESSAGE(why_settings, "The configuration that mattered: {settings}", "起作用的配置：{settings}")
MESSAGE(why_some_settings,
    "At least one of these settings mattered: {settings}",
    "以下配置中至少有一项起了作用：{settings}")
MESSAGE(why_guaranteed,
    "This configuration guarantees that {check} is 0 ({reason}), so the violation fails the run",
    "这个配置保证 {check} 为 0（{reason}），所以这次违例使运行不通过")
MESSAGE(why_not_guaranteed, "Nothing guarantees that {check} is 0 here: {reason}",
    "这里不保证 {check} 为 0：{reason}")
MESSAGE(why_invariant, "An invariant must hold in every run, so the violation fails this one",
    "不变量在每次运行中都必须成立，所以这次违例使运行不通过")
MESSAGE(why_invariant_allowed, "The scenario allows this invariant to be violated (expect.broken)",
    "场景允许违反这个不变量（expect.broken）")
MESSAGE(why_recording,
    "This is a recording of real clients. It shows their requests, not what the applications did "
    "with the results, and it cannot be rerun to test a fault or a setting",
    "这是真实客户端的录制。它只显示请求，不显示应用如何处理结果，"
    "也无法通过重新运行来测试故障或设置")
MESSAGE(why_shared_by_groups,
    "The client.id {client} is used in the groups {groups}, and the checks treat it as one "
    "consumer, so this may be a false alarm: give each consumer its own client.id",
    "client.id {client} 同时用于组 {groups}，检查会把它当作一个消费者，所以这可能是误报："
    "请给每个消费者单独的 client.id")
MESSAGE(why_shared_by_producers,
    "One client.id had several producer IDs. If those were different producers and not restarts, "
    "give each its own client.id, because the checks treat them as one",
    "一个 client.id 用过多个生产者 ID。如果它们是不同的生产者而不是重启，请给每个生产者单独的 "
    "client.id，因为检查会把它们当作一个")
MESSAGE(tried_prevents,
    "Tried on this very run: with {change}, {measure} is {after} instead of {before}",
    "已在同一次运行上试过：改用 {change} 后，{measure} 从 {before} 变为 {after}")
MESSAGE(tried_unjudged,
    "That rerun finds no case, but a partition is still unreadable at its end, so the check is "
    "not judged",
    "该次重跑没有发现这种情况，但结束时仍有分区无法读取，所以该检查未判定")
MESSAGE(tried_guaranteed, "That configuration guarantees it", "这个配置能保证这一点")
MESSAGE(tried_guaranteed_if_retained,
    "That configuration guarantees it, if the consumer reads each record before retention "
    "deletes it",
    "只要消费者在保留期内读到每条消息，这个配置就能保证这一点")
MESSAGE(tried_not_guaranteed, "That is no guarantee for other runs: {reason}",
    "但对其他运行没有保证：{reason}")
MESSAGE(tried_cost, "Cost: {costs}", "代价：{costs}")
MESSAGE(tried_no_cost,
    "No significant cost was measured",
    "没有测到明显的代价")
MESSAGE(tried_more_records,
    "over more polled records",
    "拉取的消息更多")
MESSAGE(tried_side_effects, "Side effect: {effects}", "附带影响：{effects}")
MESSAGE(tried_rises, "{name} rises from {before} to {after}", "{name} 从 {before} 升到 {after}")
MESSAGE(tried_now_judged,
    "{name} is {after} (it was not judged before)",
    "{name} 为 {after}（之前未判定）")
MESSAGE(tried_avoids_fault,
    "With {change}, {measure} is {after}, but that rerun proves little: {faults} no longer had "
    "an effect",
    "改用 {change} 后，{measure} 是 {after}，但这说明不了什么：{faults} 不再起作用")
MESSAGE(tried_guaranteed_anyway,
    "With {change}, {measure} is {after}. In that rerun {faults} no longer had an effect, but "
    "the configuration guarantees the result",
    "改用 {change} 后，{measure} 是 {after}。那次运行中{faults} 不再起作用，但这个配置能保证结果")
MESSAGE(tried_avoids_work,
    "With {change}, {measure} is {after}, but that rerun proves little: records were not sent, "
    "acknowledged, consumed or readable when it ended",
    "改用 {change} 后，{measure} 是 {after}，但这次重新运行说明不了多少：结束时有消息没有发送、确认、消费或无法读取")
MESSAGE(tried_reduces, "Helps in part: with {change}, {measure} is {after} instead of {before}",
    "部分有效：改用 {change} 后，{measure} 从 {before} 变为 {after}")
MESSAGE(tried_shifts,
    "With {change}, {measure} is {after} instead of {before}, but that rerun still has long waits"
    " or unfinished work",
    "改用 {change} 后，{measure} 是 {after} 而不是 {before}，但这次重新运行仍有长时间的等待或未完成的工作")
MESSAGE(tried_other_errors,
    "With {change}, more sends fail with other errors",
    "改用 {change} 后，更多发送因其他错误而失败")
MESSAGE(tried_on_deleted_topic,
    "A fault deletes topic {topic}, and its own settings apply only until then",
    "有故障会删除主题 {topic}，它自己的配置只在此之前有效")
MESSAGE(tried_useless, "Tried without success: {changes}", "试过但无效：{changes}")
MESSAGE(tried_out_of_budget,
    "Not tested, to keep the explanation fast: {changes}",
    "为了尽快给出解释，没有测试：{changes}")
MESSAGE(measure_failed, "the number of failed sends", "发送失败的数量")
MESSAGE(measure_failed_with, "the number of sends that fail with {error}",
    "因 {error} 而失败的发送数量")
MESSAGE(measure_stopped, "the number of stopped applications", "停止的应用数量")
MESSAGE(measure_polled,
    "the number of records polled in the run",
    "整次运行拉取到的消息数量")
MESSAGE(measure_run_time,
    "the length of the run",
    "运行的时长")
MESSAGE(measure_stall,
    "its longest stall",
    "它最长的停滞时间")
MESSAGE(measure_such, "the number of such {check} cases", "这类 {check} 的数量")
MESSAGE(measure_such_stops, "the number of times that {client} stops with {check}",
    "{client} 因 {check} 停止的次数")
MESSAGE(measure_such_failures,
    "the total of {error} failures of {client}",
    "{client} 因 {error} 而失败的发送总数")
MESSAGE(measure_not_judged, "the number of checks not judged", "无法判定的检查数量")
MESSAGE(group_violations, "{check}: {count}{where}; {reason}", "{check}：{count}{where}；{reason}")
MESSAGE(group_not_guaranteed,
    "no guarantee, because {reason}",
    "没有保证，因为{reason}")
MESSAGE(group_failed, "failed: {count} ({sender}); {error}", "failed：{count}（{sender}）；{error}")
MESSAGE(group_other, "{check}: {text}", "{check}：{text}")
MESSAGE(group_vacuous,
    "vacuous: {faults} had no effect",
    "vacuous：{faults} 没有产生任何影响")
MESSAGE(group_explained, "{text} (explained above)", "{text}（见上文）")

// What a change does. The name is `change_` and the ID of a row in
// sim/experiment/remedy/change_table.cpp.
MESSAGE(change_acks_all,
    "With acks=all, the leader responds only when every in-sync replica has the record",
    "acks=all 时，所有同步副本都有了消息，Leader 才响应")
MESSAGE(change_min_isr,
    "A higher min.insync.replicas makes the leader reject writes while too few replicas are in "
    "sync",
    "提高 min.insync.replicas 后，同步副本太少时 Leader 会拒绝写入")
MESSAGE(change_clean_election,
    "Without unclean elections, a partition stays offline until an in-sync replica returns",
    "禁用非同步选举后，分区会保持离线，直到同步副本恢复")
MESSAGE(change_flush, "With flush.messages=1, every batch is fsynced before it is acknowledged",
    "flush.messages=1 时，每个批次都先 fsync 再确认")
MESSAGE(change_idempotence,
    "An idempotent producer gives each batch a sequence number, so the leader detects duplicates "
    "and gaps",
    "幂等生产者给每个批次一个序列号，Leader 因此能发现重复和缺口")
MESSAGE(change_one_in_flight, "With one request in flight, no batch can overtake a retry",
    "同时只有一个请求时，任何批次都不能越过重试")
MESSAGE(change_delivery_timeout,
    "A longer delivery timeout lets the producer keep retrying until the partition recovers",
    "投递超时更长时，生产者可以一直重试到分区恢复")
MESSAGE(change_request_size, "The producer's max.request.size limits the size of a record",
    "生产者的 max.request.size 限制消息的大小")
MESSAGE(change_close_timeout, "Without a timeout, close() waits until every record has a result",
    "不设超时的 close() 会等到每条消息都有结果")
MESSAGE(change_report_failures,
    "An application must check the result of every send(), in the callback or the future",
    "应用必须在回调或 future 中检查每次 send() 的结果")
MESSAGE(change_outbox,
    "An outbox stores the record in the same database transaction as the row, and sends it "
    "afterward",
    "发件箱模式把消息和数据库记录存入同一个事务，之后再发送")
MESSAGE(change_one_partition, "Only a single partition has one order for all records",
    "只有单个分区才有全局唯一的顺序")
MESSAGE(change_earliest,
    "With auto.offset.reset=earliest, a consumer without a valid offset starts at the oldest "
    "record",
    "auto.offset.reset=earliest 时，没有有效偏移量的消费者从最早的消息开始")
MESSAGE(change_commit_after,
    "A consumer that commits after processing resumes at or before its first unprocessed record",
    "处理之后才提交的消费者，会从第一条未处理的消息或更早的位置继续")
MESSAGE(change_commit_each_record,
    "With a commit after each record, fewer processed records are uncommitted at any time",
    "每条消息之后都提交，已处理但未提交的消息就更少")
MESSAGE(change_inbox, "A deduplication table with a unique key makes a repeated record harmless",
    "带唯一键的去重表让重复的消息不再有害")
MESSAGE(change_retry_errors, "An application that retries a failed record does not go past it",
    "重试失败消息的应用不会越过那条消息")
MESSAGE(change_workers_by_key, "Records with the same key then go to the same worker, in order",
    "这样同一个键的消息会按顺序交给同一个线程")
MESSAGE(change_poll_interval, "max.poll.interval.ms must be longer than the processing of one poll",
    "max.poll.interval.ms 必须长于处理一次 poll 所需的时间")
MESSAGE(change_fewer_poll_records,
    "With a smaller max.poll.records, a consumer holds fewer unprocessed records and polls more "
    "often",
    "max.poll.records 更小时，消费者手里未处理的消息更少，拉取也更频繁")
MESSAGE(change_long_session,
    "A longer session timeout gives a silent member more time, and delays the takeover from a "
    "crashed one",
    "会话超时更长时，沉默的成员有更多时间恢复，但接管宕机成员也更晚")
MESSAGE(change_static_membership,
    "A static member that restarts within its session timeout causes no rebalance",
    "静态成员在会话超时之内重启，不会引起再均衡")
MESSAGE(change_retry_commit, "A commit that a rebalance rejects can succeed after the next poll",
    "因再均衡被拒绝的提交，可以在下一次 poll 之后成功")
MESSAGE(change_retention, "Retention limits how far a consumer can fall behind",
    "保留策略决定消费者最多能落后多少")
MESSAGE(change_log_append_time,
    "With LogAppendTime, retention uses the broker's clock instead of the producer's",
    "使用 LogAppendTime 时，保留策略依据 Broker 的时钟，而不是生产者的时钟")
MESSAGE(change_tombstone_retention,
    "A consumer that is offline for longer than delete.retention.ms can miss a tombstone",
    "离线时间超过 delete.retention.ms 的消费者可能错过墓碑")

// What a fault does. The name is `fault_` and the action's word in a scenario file.
MESSAGE(fault_lose, "the loss of {target}", "丢失 {target}")
MESSAGE(fault_delay, "a delay of {target}", "延迟 {target}")
MESSAGE(fault_hold, "a hold on {target}", "扣留 {target}")
MESSAGE(fault_answer, "the error {value} for {target}", "对 {target} 返回 {value}")
MESSAGE(fault_cut, "a network cut between {first} and {second}",
    "切断 {first} 与 {second} 之间的网络")
MESSAGE(fault_partition, "a network partition that separates {first} from {second}",
    "网络分区，把 {first} 与 {second} 隔开")
MESSAGE(fault_one_way, "a one-way network cut from {first} to {second}",
    "切断从 {first} 到 {second} 的单向网络")
MESSAGE(fault_isolate, "the isolation of {target}", "隔离 {target}")
MESSAGE(fault_slow, "a slow network between {first} and {second}",
    "{first} 与 {second} 之间的网络变慢")
MESSAGE(fault_crash, "a crash of {target}", "{target} 宕机")
MESSAGE(fault_crash_at, "a crash of {target} during a disk write", "{target} 在写磁盘时宕机")
MESSAGE(fault_power_loss, "a power loss on {target}", "{target} 断电")
MESSAGE(fault_pause, "a pause of {target}", "{target} 暂停")
MESSAGE(fault_shutdown, "a shutdown of {target}", "关闭 {target}")
MESSAGE(fault_start, "the start of {target}", "启动 {target}")
MESSAGE(fault_elect, "a leader election for {target}", "为 {target} 选举 Leader")
MESSAGE(fault_disk_flush, "a disk flush on {target}", "{target} 刷盘")
MESSAGE(fault_disk_full, "a full disk on {target}", "{target} 的磁盘写满")
MESSAGE(fault_disk_slow, "a disk on {target} that is {value} times slower",
    "{target} 的磁盘慢 {value} 倍")
MESSAGE(fault_disk_error, "a disk error on {target}", "{target} 的磁盘出错")
MESSAGE(fault_disk_stall, "a stalled disk on {target}", "{target} 的磁盘停滞")
MESSAGE(fault_disk_lose_write, "a lost disk write on {target}", "{target} 的磁盘丢失一次写入")
MESSAGE(fault_disk_misdirect, "a misdirected disk write on {target}", "{target} 的磁盘写错位置")
MESSAGE(fault_disk_corrupt, "a flipped bit on the disk of {target}",
    "{target} 的磁盘上一个比特翻转")
MESSAGE(fault_cpu_slow, "a CPU on {target} that is {value} times slower",
    "{target} 的 CPU 慢 {value} 倍")
MESSAGE(fault_clock_skew, "a clock error of {value} on {target}", "{target} 的时钟偏差 {value}")
MESSAGE(fault_clock_forward, "a wait of {target}", "等待 {target}")
MESSAGE(fault_clock_drift, "clock drift on {target}", "{target} 的时钟漂移")
MESSAGE(fault_wipe, "a disk wipe on {target}", "清空 {target} 的磁盘")
MESSAGE(fault_reassign, "a reassignment of {target}", "迁移 {target}")
MESSAGE(fault_cancel, "the cancellation of a reassignment of {target}", "取消 {target} 的迁移")
MESSAGE(fault_heal, "the recovery from earlier faults", "从先前的故障中恢复")
MESSAGE(fault_scale, "a change in the number of {first} instances to {second}",
    "把 {first} 的实例数改为 {second}")
MESSAGE(fault_create_topic, "the creation of topic {target}", "创建主题 {target}")
MESSAGE(fault_delete_topic, "the deletion of topic {target}", "删除主题 {target}")
MESSAGE(fault_add_partitions, "the expansion of topic {first} to {second} partitions",
    "把主题 {first} 扩到 {second} 个分区")
MESSAGE(fault_delete_records, "the deletion of {first} below offset {second}",
    "删除 {first} 中偏移量 {second} 之前的消息")
MESSAGE(fault_reset_offsets, "an offset reset for group {first} in topic {second}",
    "重置组 {first} 在主题 {second} 上的偏移量")
MESSAGE(fault_expire, "an immediate timeout for {target}", "让 {target} 立即超时")
MESSAGE(fault_set_quota, "a quota for {target}", "给 {target} 设置配额")
MESSAGE(fault_set_config, "a configuration change of {target}", "修改 {target} 的配置")
MESSAGE(fault_send, "extra records from {target}", "{target} 额外发送消息")
MESSAGE(fault_other, "{action} on {target}", "对 {target} 执行 {action}")

// What the logs do not show.
MESSAGE(logs_duplicate_silent,
    "No broker logs the duplicate: to the leader, it is an ordinary batch",
    "没有 Broker 会记录这次重复：对 Leader 来说，它只是一个普通的批次")
MESSAGE(logs_loss_silent, "No log line reports that {record} was lost",
    "没有任何日志说明 {record} 丢失了")
MESSAGE(logs_order_silent, "No log line reports the reordering", "没有任何日志说明顺序错了")
MESSAGE(logs_expired,
    "The producer does not log records that expire. Only the callback or future of send() gets "
    "\"TimeoutException: Expiring … record(s) for {partition}:… ms has passed since batch "
    "creation\"",
    "生产者不会为超时的消息写日志。只有 send() 的回调或 future 会得到“TimeoutException: Expiring "
    "… record(s) for {partition}:… ms has passed since batch creation”")
MESSAGE(logs_repeated, "(repeats: {count})", "（另有 {count} 次）")
MESSAGE(logs_other_library,
    "{client} does not use the Java client, so its log lines and metrics are not shown",
    "{client} 不使用 Java 客户端，因此不显示它的日志和指标")
MESSAGE(logs_nothing,
    "No log line is shown for this, but a real cluster may log some",
    "这里没有可显示的日志，但真实集群可能会有")

// Headings.
MESSAGE(title_story, "What happened", "发生了什么")
MESSAGE(title_marks, "(* marks the needed faults and the decisive steps)",
    "（* 标出必要的故障和决定性的步骤）")
MESSAGE(title_why, "Why", "为什么")
MESSAGE(title_prevention, "What would have prevented it", "怎样可以避免")
MESSAGE(title_groups, "All findings, by cause", "全部发现（按原因分组）")
MESSAGE(title_logs, "What a real cluster would log", "真实集群的日志会显示什么")
MESSAGE(title_metrics,
    "What its metrics would show (start → peak → end; rates as counts)",
    "它的指标会显示什么（开始 → 峰值 → 结束；速率按累计次数）")

// Small words.
MESSAGE(word_period, ".", "。")
MESSAGE(word_sentences, "{first} {second}", "{first}{second}")
MESSAGE(word_aside, " ({text})", "（{text}）")
MESSAGE(word_comma, ", ", "、")
MESSAGE(word_semicolon, "; ", "；")
MESSAGE(word_and, " and ", " 和 ")
MESSAGE(word_plus, ", plus ", "，加上 ")
MESSAGE(word_none, "none", "无")
MESSAGE(word_more, "more", "更多")
MESSAGE(word_more_changes, "{count} more", "另外 {count} 个")
MESSAGE(word_offset, "offset {offsets}", "偏移量 {offsets}")
MESSAGE(word_offsets, "offsets {offsets}", "偏移量 {offsets}")
MESSAGE(word_offsets_of, "{offsets} of {partition}", " {partition} 的{offsets}")
MESSAGE(word_group, "group {group}", "组 {group}")
MESSAGE(word_topic, "topic {topic}", "主题 {topic}")
MESSAGE(word_the_cluster, "the cluster", "集群")
MESSAGE(word_in_total,
    "a total of at least {length}",
    "累计至少 {length}")
MESSAGE(word_at_least, "at least {length}", "至少 {length}")
MESSAGE(word_on_partition, " on {partition}", "在 {partition} 上")
MESSAGE(word_fault, "fault {number}", "故障 {number}")
MESSAGE(word_named_fault, "fault {number} \"{id}\"", "故障 {number}“{id}”")
MESSAGE(word_fired_once, "{what} at {time}", "{time} 时{what}")
MESSAGE(word_armed,
    "{what}, armed at {time}",
    "{what}，自 {time} 起待触发")
MESSAGE(word_fired_often, "{what}, triggered {count} times from {time}", "{what}，从 {time} 起共 {count} 次")
MESSAGE(word_messages, "messages", "报文")
MESSAGE(word_requests, "requests", "请求")
MESSAGE(word_responses, "responses", "响应")
MESSAGE(word_one_request, "one {api} request", "一个 {api} 请求")
MESSAGE(word_one_response, "one {api} response", "一个 {api} 响应")
MESSAGE(word_request, "{api} request {id} from {from} to {to}",
    "{from} 发给 {to} 的 {api} 请求 {id}")
MESSAGE(word_response, "{api} response {id} from {from} to {to}",
    "{from} 发给 {to} 的 {api} 响应 {id}")
MESSAGE(word_from, " from {nodes}", "（{nodes} 发出）")
MESSAGE(word_to, " to {nodes}", "（发往 {nodes}）")
MESSAGE(word_after_retries, "{error} after retries for {retried}",
    "{error}（此前因 {retried} 重试）")
MESSAGE(word_stored_when_polled,
    "librdkafka stores an offset as soon as its record is polled",
    "librdkafka 在拉取到消息时就保存偏移量")
MESSAGE(word_as_scripted,
    "as the scenario specifies",
    "场景要求它这样做")
MESSAGE(word_with_database,
    "including its database writes",
    "包括写数据库的时间")
MESSAGE(word_with_either,
    "{faults}, together with either {first} or {second}",
    "{faults}，再加上{first}或{second}")
MESSAGE(word_with_others,
    "{faults}, with {others} contributing directly or through timing",
    "{faults}，{others}也直接或通过改变时序起了作用")
MESSAGE(word_victim,
    ", which was {who},",
    "（即 {who}）")
MESSAGE(word_in_rebalance,
    "in the rebalance after {client} joined",
    "在 {client} 加入后的再均衡中")
MESSAGE(word_beyond_session,
    "the pause outlasted its session, so it was removed from the group",
    "暂停时间超过了会话期限，它因此被移出了组")
MESSAGE(word_one_or_more,
    "one or more of {faults}",
    "{faults}中的一个或多个")
MESSAGE(word_by_timing,
    "perhaps only by changing what the faults hit",
    "也许只是因为故障命中的对象变了")
MESSAGE(word_no_partition,
    "no explicit partition",
    "不指定分区")
MESSAGE(word_keeping,
    "still with {faults}",
    "仍保留{faults}")
MESSAGE(word_failed_with,
    "it had failed with {error}",
    "它已因 {error} 而失败")
MESSAGE(word_unset, "no {key}", "不设 {key}")
MESSAGE(word_default, "the default {key}", "默认 {key}")
MESSAGE(word_present, "the {key} setting", "{key} 设置")
MESSAGE(word_no_inbox, "no deduplication table (sink.inbox)", "不使用去重表（sink.inbox）")
MESSAGE(word_stops_on_failure, ", because it stops when a send fails (on.failure: stop)",
    "，因为它在发送失败时就停止（on.failure: stop）")
MESSAGE(word_all_fixes, "all of Kafka's fixes", "Kafka 的全部修复")
MESSAGE(word_missing_fixes, "missing Kafka fixes (without)", "缺少 Kafka 的修复（without）")
MESSAGE(word_in_send, "{error} from send()", "send() 返回 {error}")
MESSAGE(word_maybe_written,
    "{error}, outcome unknown to the producer",
    "{error}，生产者不知道是否已写入")
MESSAGE(word_settings_for, "{settings} for {owner}", "{owner} 的 {settings}")
MESSAGE(word_variant, "the variant {name}", "变体 {name}")
MESSAGE(word_base_scenario, "the base scenario", "基础场景")
MESSAGE(why_same_steps,
    "A rerun with only {faults} does such harm through the same steps",
    "只保留{faults}重新运行，会经过同样的步骤造成这类损害")
MESSAGE(tried_guaranteed_if_replicas_last,
    "That configuration guarantees it, unless min.insync.replicas replicas fail together",
    "只要不是 min.insync.replicas 个副本同时故障，这个配置就能保证这一点")
