// Steps, facts, headlines and changes about transactions. See catalog.inc.

MESSAGE(step_in_transaction,
    "{record} is part of transaction {number} of {owner} (transactional.id {id}, epoch "
    "{own_epoch})",
    "{record} 属于 {owner} 的事务 {number}（transactional.id 为 {id}，epoch {own_epoch}）")
MESSAGE(step_output_in_transaction,
    "That output is part of transaction {number} of {owner} (transactional.id {id}, epoch "
    "{own_epoch})",
    "这条输出属于 {owner} 的事务 {number}（transactional.id 为 {id}，epoch {own_epoch}）")
MESSAGE(step_offset_in_transaction,
    "{owner} adds offset {offset} of {partition} to transaction {number}",
    "{owner} 把 {partition} 的偏移量 {offset} 加入事务 {number}")
MESSAGE(step_asks_commit,
    "{owner} asks to commit transaction {number}",
    "{owner} 请求提交事务 {number}")
MESSAGE(step_asks_abort,
    "{owner} asks to abort transaction {number}",
    "{owner} 请求中止事务 {number}")
MESSAGE(step_told_committed,
    "{owner} learns that transaction {number} is committed",
    "{owner} 得知事务 {number} 已提交")
MESSAGE(step_told_aborted,
    "{owner} learns that transaction {number} is aborted",
    "{owner} 得知事务 {number} 已中止")
MESSAGE(step_transaction_failed,
    "The transaction of {node} fails with {error}, and has to be aborted",
    "{node} 的事务因 {error} 失败，必须中止")
MESSAGE(step_producer_unusable,
    "The producer of {node} fails with {error}, and cannot be used again",
    "{node} 的生产者因 {error} 失败，无法再使用")
MESSAGE(step_decides_commit,
    "Coordinator {node} decides to commit the transaction of {id}",
    "协调者 {node} 决定提交 {id} 的事务")
MESSAGE(step_decides_abort,
    "Coordinator {node} decides to abort the transaction of {id}",
    "协调者 {node} 决定中止 {id} 的事务")
MESSAGE(step_commit_marker,
    "The commit marker at offset {offset} of {partition} commits {record}",
    "{partition} 偏移量 {offset} 处的提交标记提交了 {record}")
MESSAGE(step_abort_marker,
    "The abort marker at offset {offset} of {partition} aborts {record} (offset {at})",
    "{partition} 偏移量 {offset} 处的中止标记中止了 {record}（偏移量 {at}）")
MESSAGE(step_transaction_request_rejected,
    "Coordinator {node} rejects {api} from {client} with {error}: its epoch is {producer_epoch}"
    ", and the current one is {current_epoch}",
    "协调者 {node} 以 {error} 拒绝了 {client} 的 {api}：它的 epoch 是 {producer_epoch}，当前的"
    "是 {current_epoch}")
MESSAGE(step_transaction_request_failed,
    "Coordinator {node} rejects {api} from {client} with {error}",
    "协调者 {node} 以 {error} 拒绝 {client} 的 {api}")
MESSAGE(step_lso_held,
    "An open transaction holds the last stable offset of {partition} at {lso}",
    "未结束的事务把 {partition} 的 LSO 停在 {lso}")
MESSAGE(wait_markers,
    "The coordinator took {length} to write the markers and complete a transaction of {whom}, "
    "which cannot start another until then",
    "协调者用了 {length} 才写完标记并完成 {whom} 的事务，在此之前它无法开始下一个事务")
MESSAGE(wait_transaction_coordinator,
    "For {length}, the transaction of {whom} needed a coordinator that could not be reached or "
    "could not write",
    "{whom} 的事务有 {length} 需要协调者，而它无法访问或无法写入")
MESSAGE(wait_open_transaction,
    "For {length}, {who} could not read past an open transaction in {whom} "
    "(isolation.level=read_committed)",
    "{who} 有 {length} 读不过 {whom} 中未结束的事务（isolation.level=read_committed）")
MESSAGE(wait_not_ended,
    "{whom} kept its transaction open for {length} without asking to commit or abort",
    "{whom} 让事务保持打开 {length}，没有请求提交或中止")
MESSAGE(fact_transaction_failed,
    "Transaction {number} of {owner} failed with {meaning}",
    "{owner} 的事务 {number} 因 {meaning} 而失败")
MESSAGE(fact_not_isolated,
    "Transactions are not isolated from each other, and the one with {early} wrote to {early_in},"
    " while the one with {late} wrote to {late_in}",
    "事务之间互不隔离：{early} 所在的事务写入了{early_in}，{late} 所在的事务写入了{late_in}")
MESSAGE(word_offset_span,
    "{partition} (first at offset {first}, last at {last})",
    "{partition}（最早在偏移量 {first}，最晚在 {last}）")
MESSAGE(wait_transaction_end,
    "{whom} did not poll while it waited {length} to end a transaction",
    "{whom} 等待事务结束用了 {length}，其间没有拉取消息")
MESSAGE(fact_lso_held,
    "A consumer with isolation.level=read_committed cannot read past an open transaction in "
    "{partition}",
    "isolation.level=read_committed 的消费者读不过 {partition} 中未结束的事务")
MESSAGE(fact_marker_rejected,
    "{node} rejected the marker for {partition} with {error}",
    "{node} 以 {error} 拒绝了 {partition} 的标记")
MESSAGE(fact_producer_fenced,
    "A new producer on {client} initialized transactional.id {id}, which fenced the one on "
    "{owner} (epoch {own_epoch}) and aborted its transaction {number}",
    "{client} 上的新生产者初始化了 transactional.id {id}，从而隔离了 {owner} 上的生产者（epoch "
    "{own_epoch}）并中止了它的事务 {number}")
MESSAGE(fact_fenced_itself,
    "{client} asked for a new epoch while its coordinator still had its transaction open, so "
    "the coordinator aborted that and fenced the old epoch",
    "{client} 请求新的 epoch 时，协调者上它的事务仍未结束，于是协调者中止该事务并隔离了旧 epoch")
MESSAGE(fact_young_at_end,
    "Transaction {number} of {owner} had been open for only about {length} when the run ended",
    "运行结束时，{owner} 的事务 {number} 才开始了约 {length}")
MESSAGE(fact_other_batch_expired,
    "A batch of that transaction, for {partition}, timed out{limit}",
    "该事务中发往 {partition} 的一个批次超时了{limit}")
MESSAGE(fact_input_uncommitted,
    "Before the offset of the input was committed, {event}",
    "输入的偏移量提交之前，{event}")
MESSAGE(fact_still_filling,
    "{owner} was still adding records to its transaction, {records} so far{limit}",
    "{owner} 仍在向事务添加消息，已有 {records} 条{limit}")
MESSAGE(fact_markers_missing,
    "The coordinator had decided a transaction of {owner}, but was unable to write the markers "
    "and complete it",
    "协调者已决定 {owner} 的一个事务，但未能写入标记并完成它")
MESSAGE(fact_rejected_by_former_coordinator,
    "{node} rejected {api} from {client} with {error}, and had not learned that "
    "{current} had replaced it as the coordinator",
    "{node} 还不知道 {current} 已接替它成为协调者，以 {error} 拒绝了 {client} 的 {api}")
MESSAGE(fact_input_deleted,
    "The input was deleted from its log before {node} could read it again",
    "{node} 还没来得及重新读取，输入就已从日志中删除")
MESSAGE(fact_input_skipped,
    "{node} never read the input again, because auto.offset.reset=latest moved it to offset {to}",
    "auto.offset.reset=latest 把 {node} 移到了偏移量 {to}，所以它没有重新读取输入")
MESSAGE(fact_not_ended, "{owner} had not asked to commit or abort transaction {number}",
    "{owner} 一直没有请求提交或中止事务 {number}")
MESSAGE(fact_transaction_timed_out,
    "Transaction {number} of {owner} outlasted transaction.timeout.ms, so coordinator {node} "
    "aborted it",
    "{owner} 的事务 {number} 超过了 transaction.timeout.ms，协调者 {node} 因此中止了它")
MESSAGE(fact_late_end,
    "A late EndTxn request for an earlier transaction ended transaction {number} of {owner}, "
    "because both had epoch {own_epoch}",
    "之前某个事务迟到的 EndTxn 请求结束了 {owner} 的事务 {number}，因为两者的 epoch 都是 "
    "{own_epoch}")
MESSAGE(fact_wrong_commit_marker,
    "The marker at offset {offset} of {partition} committed {record}, although {owner} had not "
    "asked to commit transaction {number}",
    "{partition} 偏移量 {offset} 处的标记提交了 {record}，而 {owner} 并没有请求提交事务 "
    "{number}")
MESSAGE(fact_abort_marker,
    "The marker at offset {offset} of {partition} aborted {record}, which was part of "
    "transaction {number} of {owner}",
    "{partition} 偏移量 {offset} 处的标记中止了属于 {owner} 的事务 {number} 的 {record}")
MESSAGE(fact_timed_out_by_clock,
    "A clock error made transaction {number} of {owner} look older than "
    "transaction.timeout.ms, so coordinator {node} aborted it early",
    "时钟误差使 {owner} 的事务 {number} 看起来超过了 transaction.timeout.ms，协调者 {node} 因此"
    "提前中止了它")
MESSAGE(fact_commit_marker_lost,
    "{partition} had lost the commit marker of transaction {number} of {owner}, so that "
    "transaction was open again",
    "{partition} 丢失了 {owner} 的事务 {number} 的提交标记，该事务因此重新处于未结束状态")
MESSAGE(head_aborted_unheard,
    "{record} is in an aborted transaction, and {sender} neither resent it nor reported a failure",
    "{record} 所在的事务已中止，{sender} 既没有重发，也没有报告失败")
MESSAGE(head_row_aborted,
    "{sender} committed the database row for {record}, but the record's transaction was aborted",
    "{sender} 提交了 {record} 的数据库记录，但消息所在的事务已中止")
MESSAGE(end_aborted, "At the end of the run, {record} is in {partition}, but aborted",
    "运行结束时，{record} 在 {partition} 中，但已被中止")
MESSAGE(step_below_watermark, "The high watermark rises to {hw}, past {record}",
    "高水位升到 {hw}，越过了 {record}")
MESSAGE(fact_aborts,
    "{owner} asked to abort transaction {number}{how}",
    "{owner} 请求中止事务 {number}{how}")
MESSAGE(fact_transactional_id_expired,
    "The coordinator had expired the idle transactional.id of {node} "
    "(transactional.id.expiration.ms)",
    "协调者已经删除了 {node} 闲置的 transactional.id（transactional.id.expiration.ms）")
MESSAGE(fact_aborts_without_rewind,
    "{owner} aborted transaction {number} with the output for {record}, and did not seek back "
    "to read that record again",
    "{owner} 中止了包含 {record} 输出的事务 {number}，却没有回退去重新读取这条消息")
MESSAGE(fact_written_after_transaction,
    "{record} reached the log after transaction {number} of {owner} had ended, so the marker "
    "of that transaction does not cover it",
    "{record} 在 {owner} 的事务 {number} 结束之后才写入日志，因此不受该事务的标记约束")
MESSAGE(fact_read_uncommitted,
    "With isolation.level=read_uncommitted, {node} polled {record} whether or not its "
    "transaction was committed",
    "由于 isolation.level=read_uncommitted，{node} 不管事务是否提交都拉取了 {record}")
MESSAGE(head_aborted_read,
    "{who} read {record} at offset {first} of {partition}, although its transaction was not "
    "committed",
    "{who} 在 {partition} 的偏移量 {first} 读到了 {record}，而它的事务并没有提交")
MESSAGE(head_dirty_read,
    "{who} read {record} at offset {first} of {partition} while a transaction was still open "
    "there",
    "{who} 在 {partition} 的偏移量 {first} 读到了 {record}，而那里还有未结束的事务")
MESSAGE(head_torn_txn,
    "The transaction of {sender} that holds {record} did not take effect as a whole",
    "{sender} 包含 {record} 的事务没有作为整体生效")
MESSAGE(head_txn_lost,
    "{sender} was notified that its transaction with {record} was committed, but none of it can be "
    "read",
    "{sender} 得知包含 {record} 的事务已提交，但其中的消息一条也读不到")
MESSAGE(head_hung_txn,
    "The transaction of {sender} that holds {record} was never finished",
    "{sender} 包含 {record} 的事务始终没有结束")
MESSAGE(head_eos_loop,
    "For {record}, the results that {who} committed do not match its committed offset",
    "对于 {record}，{who} 已提交的结果与它已提交的偏移量不符")
MESSAGE(head_result_for_aborted,
    "{who} committed a result for {record}, which is in an aborted transaction",
    "{record} 所在的事务已中止，{who} 却为它提交了结果")
MESSAGE(head_write_cycle,
    "The transactions with {record} and {other} both committed, but their records interleave "
    "(G0)",
    "包含 {record} 和 {other} 的两个事务都已提交，但它们的消息相互交错（G0）")
MESSAGE(head_read_cycle,
    "The transactions with {record} and {other} read each other's records (G1c)",
    "包含 {record} 和 {other} 的两个事务读到了对方的消息（G1c）")
MESSAGE(change_read_committed,
    "With read_committed, a consumer waits for the end of a transaction, and skips it if it is "
    "aborted",
    "使用 read_committed 的消费者会等事务结束，并跳过已中止的事务")
MESSAGE(change_in_transaction,
    "One transaction commits the output together with the offsets of its input",
    "一个事务把输出和输入的偏移量一起提交")
MESSAGE(change_rewind,
    "An abort does not move the consumer back, so the application has to seek",
    "中止不会让消费者回退，应用必须自己 seek")
MESSAGE(change_transaction_version,
    "With transaction version 2, each transaction has its own epoch, so a late request is "
    "rejected",
    "在事务版本 2 中，每个事务有自己的 epoch，迟到的请求会被拒绝")
MESSAGE(change_strict_markers,
    "Since Kafka 4.2, a leader rejects a late marker (KIP-1228)",
    "从 Kafka 4.2 起，Leader 会拒绝迟到的标记（KIP-1228）")
MESSAGE(change_verification,
    "A leader then asks the coordinator whether a transaction is open before its first append",
    "这样 Leader 会在首次写入前向协调者确认事务仍在进行")
MESSAGE(change_long_transactions,
    "The coordinator then waits longer before it aborts a transaction",
    "这样协调者会等待更久才中止事务")
MESSAGE(change_transactional_id_expiration,
    "The coordinator then keeps an idle transactional.id for a week",
    "这样协调者会把闲置的 transactional.id 保留一周")
MESSAGE(change_short_transactions,
    "The coordinator then aborts an abandoned transaction sooner",
    "这样协调者会更早中止被遗弃的事务")
MESSAGE(fact_timeout_unstored,
    "Transaction {number} of {owner} outlasted transaction.timeout.ms, and coordinator {node} had "
    "raised the producer epoch to abort it",
    "{owner} 的事务 {number} 超过了 transaction.timeout.ms，协调者 {node} 已提升生产者 epoch 以中止它")
MESSAGE(fact_send_skipped,
    "{record} was not sent, because an error or a restart had ended its transaction",
    "{record} 没有发出，因为它所在的事务已因错误或重启而结束")
