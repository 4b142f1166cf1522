// Why something is guaranteed or not, as a phrase in English or Chinese.

#include "sim/tell/report/report_text.h"

#include "sim/judge/guarantee/because.h"
#include "sim/judge/verdict/counted_report.h"
#include "sim/scenario/speech.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace brokerscope::sim {

namespace {

constexpr Bilingual reason_words[] = {
    {because::transactions, "事务的消息和 offset 要么全部提交，要么都不提交"},
    {because::read_committed, "isolation.level=read_committed"},
    {because::transactions_time_out, "协调者最迟在 transaction.timeout.ms 之后结束每个事务"},
    {because::reads_uncommitted, "isolation.level 为 read_uncommitted"},
    {because::not_isolated, "Kafka 的事务是原子的，但彼此并不隔离"},
    {because::old_transactions, "没有事务版本 2（KIP-890）时，迟到的请求可能落入下一个事务"},
    {because::late_marker, "在 Kafka 4.2（KIP-1228）之前，迟到的标记可能决定下一个事务"},
    {because::unverified_append, "Leader 不验证事务是否仍在进行（KIP-890）"},
    {because::without_transaction_fix, "去掉了某个事务修复"},
    {because::offsets_outside, "offset 不在事务中提交"},
    {because::effect_outside, "业务效果不属于 Kafka 事务"},
    {because::no_rewind, "应用在中止后没有回退"},
    {because::never_ends, "应用没有结束事务"},
    {because::behind_open_transaction, "未结束的事务挡住了 LSO 或消费组的偏移量"},
    {because::aborted_by_hand, "有工具写入了事务标记"},
    {because::state_log_not_durable, "__transaction_state 只要求一个副本同步"},
    {because::min_isr_of_one, "min.insync.replicas 为 1"},
    {because::too_many_disks_lost, "损坏的磁盘超过了允许的数量"},
    {because::disk_broke_contract, "有磁盘没有保住它确认过的数据"},
    {because::committed_records_lost, "已提交的消息没了"},
    {because::first_batch_overtaken, "对不认识的生产者，Leader 把收到的任何一批都当作第一批"},
    {because::only_last_batch_known, "重新启动的 broker 只记得每个生产者的最后一批"},
    {because::sequences_reused,
     "没有事务版本 2（KIP-890）时，生产者在中止事务后可能重复使用序列号"},
    {because::epoch_bump, "生产者换了 epoch，还没有回应的批次都重新编号"},
    {because::deleted_before_read, "还没读到，日志就已经清除了消息"},
    {because::request_from_before_crash, "宕机之前发出的请求后来才写入"},
    {because::manual_assignment_in_group, "同一组里有多个手动分配的消费者"},
    {because::endless_fault, "有故障一直不结束"},
    {because::polls_while_workers_busy, "工作线程还没处理完，它就继续 poll"},
    {because::closes_with_unprocessed, "遇到处理不了的消息就关闭"},
    {because::continues_past_parked, "失败的消息还在等，它就继续往下处理"},
    {because::still_busy_at_end, "运行结束时应用还在工作"},
    {because::offsets_reset_forward, "重置偏移量时越过了消息"},
    {because::offsets_reset_back, "偏移量被重置到更早的消息"},
    {because::keys_in_several_topics, "带键的消息分在几个主题里"},
    {because::poll_interval_exceeded, "一次 poll 的消息处理得比 max.poll.interval.ms 还久"},
    {because::commits_reordered, "先发出的提交比后发出的到得更晚"},
    {because::unclean_election, "不干净的 Leader 选举"},
    {because::no_idempotence, "没有开启幂等"},
    {because::idempotent_or_one_in_flight, "幂等，或 max.in.flight.requests.per.connection=1"},
    {because::application_resends, "应用会自己重发"},
    {because::application_resends_after_restart, "应用重启后会重发"},
    {because::several_in_flight, "没有幂等却有多个在途请求"},
    {because::application_ignores_failures, "应用不看响应"},
    {because::workers_share_key, "多个线程处理同一个键的消息"},
    {because::crash_loses_buffer, "宕机的生产者会忘记未完成的发送和事务"},
    {because::partitioner_ignores_keys, "分区器不看键"},
    {because::order_across_producers, "业务顺序跨越多个生产者"},
    {because::partitions_chosen_manually, "分区由人指定"},
    {because::several_producers, "有多个生产者"},
    {because::several_topics, "有多个主题"},
    {because::several_partitions, "有多个分区"},
    {because::several_workers, "有多个线程"},
    {because::consumer_seeks, "消费者自己 seek，不管组提交到哪里"},
    {because::no_setting, "没有哪项配置能保证：取决于应用"},
    {because::no_group, "消费者不属于任何组"},
    {because::commits_before_processing, "先提交，后处理"},
    {because::commits_after_processing, "先处理，后提交"},
    {because::commits_only_processed, "只提交处理完的消息"},
    {because::no_rescan, "存下的工作不会再被取出"},
    {because::commits_past_unfinished, "提交越过了还没处理完的消息"},
    {because::library_commits_polled, "客户端库提交的是已交出的消息"},
    {because::share_redelivers, "在确认被保存之前，共享组会重新投递消息"},
    {because::share_has_no_order, "共享组不保证消息的顺序"},
    {because::share_accepts_unfinished, "下一次 poll 会确认仍在处理的消息"},
    {because::rejects_failed_records, "应用拒绝处理失败的消息"},
    {because::share_starts_late, "share.auto.offset.reset 不是 earliest"},
    {because::share_reads_uncommitted, "share.isolation.level 是 read_uncommitted"},
    {because::delivery_limit_reached, "消息达到投递次数上限后被共享组归档"},
    {because::share_state_lost, "内部主题丢失了共享组的部分状态"},
    {because::skips_failed_records, "处理失败就跳过"},
    {because::tombstones_expire, "墓碑消息过了 delete.retention.ms 就清除"},
    {because::rewinds_after_failed_commit, "位移提交报告失败但已写入，消费者随后回退重读"},
    {because::dead_letters, "死信还等着有人处理"},
    {because::emits_in_own_order, "处理程序按它处理输入的顺序输出结果"},
    {because::response_replaced, "故障把成功的响应替换成了错误"},
    {because::emits_again, "没有事务的处理程序可能重复或乱序地输出消息"},
    {because::registered_late, "Broker 上一个进程的迟到请求替换了它的注册"},
    {because::elr_cleared, "设置 min.insync.replicas 清空了一个没有 Leader 的分区的 ELR"},
    {because::elr_cleared_before_loss,
     "设置 min.insync.replicas 清空了 ELR，而最后一个同步副本丢失了数据"},
    {because::last_leader_removed, "没有副本有资格成为 Leader，最后一个有资格的已被迁移移除"},
    {because::no_election_after_wipe,
     "磁盘被清空后分区没有 Leader，而且 auto.leader.rebalance.enable=false"},
    {because::disk_filled_up, "有磁盘写满了"},
    {because::partitions_added, "有主题增加分区"},
    {because::without_kafka_19012, "生产者没有 KAFKA-19012"},
    {because::real_client_commits, "提交什么由真实程序自己决定"},
    {because::real_client_seeks, "从哪里读由真实程序自己决定"},
    {because::real_client_partitions, "写哪个分区由真实程序自己决定"},
    {because::real_client_error_handling, "看不到真实程序怎样处理失败"},
    {because::real_client_processing, "看不到真实程序怎样处理消息"},
    {because::real_client_may_retry, "一条未确认的消息已经写入，随后内容相同的消息可能是它的重试"},
    {because::real_client_transactions, "真实程序试图使用事务，而这里不支持事务"},
    {because::downgrade_without_rebalance,
     "最后一个 KIP-848 成员离开后，组还没有重平衡，协调者就换了"},
    {because::shared_client_id, "多个生产者共用一个 client.id"},
    {because::topic_deleted, "有主题被删除"},
    {because::reset_not_earliest, "auto.offset.reset 不是 earliest"},
    {because::any_configuration, "任何配置"},
    {because::everything_settles, "故障结束后一切恢复平静"},
    {because::commits_stored_records, "只提交已存好的消息"},
    {because::old_librdkafka, "librdkafka 1.9 之前会忘掉序列号"},
    {because::log_read_in_order, "一份日志，按序读取"},
    {because::ends_unsettled, "一切平静之前运行就结束了"},
    {because::revoked_work_finishes_late, "失去分区的成员可能稍后才做完手上的事"},
    {because::one_worker_per_key, "每个键一个分区、一个线程"},
    {because::one_replica, "副本数为 1"},
    {because::without_replication_fix, "集群缺少 Kafka 的某项复制修复"},
    {because::without_consumer_fix, "消费者缺少 Kafka 的某项修复"},
    {because::outbox_resends, "发件箱会重发消息"},
    {because::no_outbox, "数据库行和消息是分开写入的"},
    {because::commits_last_record, "消费者提交的是最后处理的偏移量，而不是下一个"},
    {because::inbox_expires, "去重表的记录会过期"},
    {because::key_hashes_differ, "各生产者的分区器对键的哈希方式不同"},
    {because::producer_down, "运行结束时生产者没有在运行"},
    {because::reset_with_manual_assignment, "手动分配分区的消费者可能覆盖被重置的偏移量"},
    {because::record_rejected, "消息被拒绝，应用已报警"},
    {because::no_consumer, "运行结束时没有消费者在运行"},
    {because::never_a_consumer, "本次运行没有消费者"},
    {because::members_differ, "同一消费组的成员读取同一主题，却做不同的处理"},
    {because::concurrent_calls, "直接调用没有先后顺序"},
    {because::only_polls, "没有 process 的消费者漏读、重复读或乱序读了消息"},
    {because::unassigned, "有消息的分区没有分配给任何消费者"},
    {because::read_undecided, "消费者读到了始终没有结果的事务"},
    {because::partition_unreadable, "运行结束时有分区无法读取"},
    {because::deposed_coordinator, "运行结束时，前任组协调者仍在响应请求"},
    {history_is_unsettled, "服务器停止时有未结束的事务，并把它保留在数据中"},
    {history_is_full, "运行超出了服务器的 --history"},
    {history_is_missing, "服务器从之前的数据继续运行，没有那部分历史"},
    {because::stopped_early, "运行在结束之前被停止"},
    {because::too_many_replicas_failed,
     "至少 min.insync.replicas 个副本同时故障，且有副本丢失了数据"},
    {because::without_elr, "集群缺少 KIP-966，最后一个同步副本即使丢了数据也会当选"},
    {because::effect_is_shared, "另一个组对同一批消息有相同的业务效果"},
    {because::reads_a_copy_too, "一个组同时读取某个主题和它的拷贝"},
    {because::minimum_raised, "Leader 在得知 min.insync.replicas 已调高之前提交了消息"},
    {because::producer_expired, "broker 已让生产者的状态过期（producer.id.expiration.ms）"},
    {because::offsets_expired, "已提交的偏移量过期了（offsets.retention.minutes）"},
    {because::database_wiped, "应用的磁盘被清空了"},
    {because::inbox, "去重表过滤掉重复消息"},
    {because::outbox, "发件箱把数据库行和消息一起写入"},
    {because::unconsumed, "运行结束时还有消息等待消费"},
    {because::waits_too_long, "客户端配置的等待时间比整个运行还长"},
    {because::abandoned_request, "生产者已放弃的请求后来才被写入"},
    {because::static_member_restarted, "静态成员重启后不会发现期间新增的分区"},
    {because::offset_beyond_former_leader,
     "不带 Leader epoch 的已提交偏移量超出了前任 Leader 的范围"},
    {because::producer_deleted, "生产者的批次全部被删除后，broker 重新加载了日志"},
    {because::topic_compacted, "日志压缩可能在消息被读取之前将其清除"},
    {because::static_member_departed, "已退出的静态成员在 session.timeout.ms 到期前仍占有其分区"},
    {because::member_crashed, "已宕机的成员在 session.timeout.ms 到期前仍占有其分区"},
    {because::replica_throttled, "复制限流仍在拖慢某个副本"},
    {because::internal_topic_unwritable, "协调者的内部主题达不到所需的副本数"},
    {because::single_path, "一个生产者、一个分区、一个线程"},
};

/// `broker-2 and broker-3 crashed, broker-1 lost power`.
std::string failures_text(const std::vector<Promise::Failure>& failures, const Speech& say) {
    constexpr std::pair<std::string_view, std::string_view> verbs[] = {
        {"crashed", "宕机"},
        {"lost power", "断电"},
        {"lost all data", "磁盘被清空"},
        {"lost a log directory", "日志目录故障"},
        {"had corrupted data", "数据损坏"}};
    std::string text;
    for (auto first = failures.begin(); first != failures.end();) {
        const auto end = std::find_if(first, failures.end(), [&](const Promise::Failure& next) {
            return next.kind != first->kind;
        });
        if (!text.empty()) text += say("; ", "；");
        for (auto failure = first; failure != end; ++failure) {
            if (failure != first) text += say(failure + 1 == end ? " and " : ", ", "、");
            text += failure->node;
        }
        const auto& [english, translated] = verbs[static_cast<std::size_t>(first->kind)];
        text += fmt::format(" {}", say(english, translated));
        first = end;
    }
    return text;
}

}  // namespace

std::string in_words(const Promise& promise, std::string_view language) {
    const Speech say(language);
    const auto* known = std::ranges::find(reason_words, promise.because, &Bilingual::en);
    std::string text =
        known != std::end(reason_words) ? std::string(known->in(language)) : promise.because;
    std::string details = promise.subject;
    if (!details.empty() && !promise.failures.empty()) details += say(": ", "：");
    details += failures_text(promise.failures, say);
    return details.empty() ? text : say.fill("{} ({})", "{}（{}）", text, details);
}

}  // namespace brokerscope::sim
