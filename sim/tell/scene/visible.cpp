#include "sim/tell/scene/visible.h"

#include "core/base/api_key.h"
#include "core/base/time.h"

#include <variant>

namespace brokerscope::sim::scene {

namespace {

namespace trace = core::trace;

/// How much an entry matters to somebody who watches.
enum class Weight : std::uint8_t { routine, visible, notable };

struct Sight {
    Weight weight = Weight::routine;
    Bilingual words;
};

/// Requests that carry records, or decide about them; the rest is bookkeeping.
bool is_story(core::ApiKey api) {
    switch (api) {
        case core::ApiKey::produce:
        case core::ApiKey::fetch:
        case core::ApiKey::share_fetch:
        case core::ApiKey::share_acknowledge:
        case core::ApiKey::init_producer_id:
        case core::ApiKey::offset_for_leader_epoch:
        case core::ApiKey::alter_partition:
        case core::ApiKey::elect_leaders:
        case core::ApiKey::vote:
        case core::ApiKey::begin_quorum_epoch:
        case core::ApiKey::end_quorum_epoch:
        case core::ApiKey::offset_commit:
        case core::ApiKey::add_partitions_to_txn:
        case core::ApiKey::add_offsets_to_txn:
        case core::ApiKey::txn_offset_commit:
        case core::ApiKey::end_txn:
        case core::ApiKey::write_txn_markers:
        case core::ApiKey::join_group:
        case core::ApiKey::sync_group:
        case core::ApiKey::leave_group:
        case core::ApiKey::consumer_group_heartbeat: return true;
        default: return false;
    }
}

Sight of_message(const trace::Message& message, Bilingual request, Bilingual response) {
    if (message.quiet || !is_story(message.api)) return {};
    return {Weight::visible, message.kind == trace::Kind::request ? request : response};
}

/// What each kind of entry is to a watcher; kinds without a case are routine.
struct Judge {
    const trace::Event& event;

    Sight operator()(const trace::NodeStarted& fact) const {
        if (fact.incarnation > 1) return {Weight::notable, {"process restarted", "进程重新启动"}};
        return {Weight::visible, {"process started", "进程启动"}};
    }
    Sight operator()(const trace::TxnBegun&) const {
        return {Weight::visible, {"transaction begun", "事务开始"}};
    }
    Sight operator()(const trace::TxnEnded& fact) const {
        if (fact.commit) return {Weight::visible, {"transaction committed", "事务已提交"}};
        return {Weight::notable, {"transaction aborted", "事务已中止"}};
    }
    Sight operator()(const trace::TxnFailed&) const {
        return {Weight::notable, {"transaction failed", "事务失败"}};
    }
    Sight operator()(const trace::TxnChanged& fact) const {
        if (fact.cause == trace::TxnCause::fenced)
            return {Weight::notable, {"producer fenced", "生产者被屏蔽"}};
        if (fact.cause == trace::TxnCause::timeout)
            return {Weight::notable, {"transaction timed out", "事务超时"}};
        return {Weight::visible, {"transaction state stored", "事务状态已保存"}};
    }
    Sight operator()(const trace::MarkerAppended& fact) const {
        if (fact.role != trace::Role::leader) return {};
        return {Weight::visible, {"marker appended", "标记已写入"}};
    }
    Sight operator()(const trace::MarkerRejected&) const {
        return {Weight::notable, {"marker rejected", "标记被拒绝"}};
    }
    Sight operator()(const trace::LsoChanged&) const {
        return {Weight::visible, {"last stable offset changed", "LSO 变化"}};
    }
    Sight operator()(const trace::NodeStopped&) const {
        return {Weight::notable, {"process stopped", "进程停止"}};
    }
    Sight operator()(const trace::NodeCrashed& fact) const {
        if (fact.power) return {Weight::notable, {"power lost", "断电"}};
        return {Weight::notable, {"process crashed", "进程宕机"}};
    }
    Sight operator()(const trace::NodePaused&) const {
        return {Weight::notable, {"process paused", "进程暂停"}};
    }
    Sight operator()(const trace::NodeResumed&) const {
        return {Weight::notable, {"process resumed", "进程恢复运行"}};
    }
    Sight operator()(const trace::ConnectionClosed& fact) const {
        if (fact.reason == trace::CloseCause::orderly) return {};
        if (fact.reason == trace::CloseCause::timed_out)
            return {Weight::visible, {"no connection", "连接不上"}};
        return {Weight::visible, {"connection broken", "连接断开"}};
    }

    Sight operator()(const trace::MessageSent& fact) const {
        return of_message(fact, {"request sent", "发出请求"}, {"response sent", "发出响应"});
    }
    Sight operator()(const trace::MessageDelivered& fact) const {
        return of_message(fact, {"request arrived", "请求到达"}, {"response arrived", "响应到达"});
    }
    Sight operator()(const trace::MessageLost& fact) const {
        if (!is_story(fact.api)) return {Weight::visible, {"message lost", "报文丢失"}};
        if (fact.quiet) return {Weight::visible, {"message lost", "报文丢失"}};
        if (fact.kind == trace::Kind::request)
            return {Weight::notable, {"request lost", "请求丢失"}};
        return {Weight::notable, {"response lost", "响应丢失"}};
    }
    Sight operator()(const trace::MessageHeld&) const {
        return {Weight::notable, {"message held", "报文被扣留"}};
    }
    Sight operator()(const trace::FaultFired&) const {
        return {Weight::notable, {"fault", "故障"}};
    }
    Sight operator()(const trace::FaultEnded&) const {
        return {Weight::notable, {"fault ends", "故障结束"}};
    }
    Sight operator()(const trace::DiskLost&) const {
        return {Weight::notable, {"disk data lost", "磁盘数据丢失"}};
    }
    Sight operator()(const trace::LogDirFailed&) const {
        return {Weight::notable, {"log directory failed", "日志目录出错"}};
    }
    Sight operator()(const trace::ReplicaOffline&) const {
        return {Weight::notable, {"replica offline", "副本离线"}};
    }
    Sight operator()(const trace::DiskFailed&) const {
        return {Weight::notable, {"disk error", "磁盘拒绝操作"}};
    }
    Sight operator()(const trace::DiskDamaged&) const {
        return {Weight::notable, {"disk data corrupted", "磁盘保存的内容有误"}};
    }

    Sight operator()(const trace::BrokerFenced&) const {
        return {Weight::notable, {"broker fenced", "broker 被屏蔽（fenced）"}};
    }
    Sight operator()(const trace::BrokerUnfenced&) const {
        return {Weight::visible, {"broker unfenced", "broker 解除屏蔽"}};
    }
    Sight operator()(const trace::LeaderElected& fact) const {
        if (fact.leader == core::no_broker)
            return {Weight::notable, {"partition has no leader", "分区没有 leader"}};
        if (fact.unclean) return {Weight::notable, {"unclean election", "不干净的 leader 选举"}};
        if (fact.first) return {Weight::visible, {"first leader", "首任 leader"}};
        return {Weight::notable, {"leader elected", "选出 leader"}};
    }
    Sight operator()(const trace::QuorumElected&) const {
        return {Weight::notable, {"controller elected", "选出控制器"}};
    }
    Sight operator()(const trace::VoterChanged&) const {
        return {Weight::visible, {"voter changes state", "投票者状态改变"}};
    }
    Sight operator()(const trace::ReassignmentStarted&) const {
        return {Weight::notable, {"reassignment starts", "分区迁移开始"}};
    }
    Sight operator()(const trace::ReassignmentEnded&) const {
        return {Weight::notable, {"reassignment ends", "分区迁移结束"}};
    }
    Sight operator()(const trace::ReadReplicaChanged&) const {
        return {Weight::notable, {"consumer changes replica", "消费者改读其他副本"}};
    }
    Sight operator()(const trace::ShareLoaded&) const {
        return {Weight::routine, {"share state loaded", "加载共享状态"}};
    }
    Sight operator()(const trace::ShareUnloaded&) const {
        return {Weight::routine, {"locks dropped", "锁被丢弃"}};
    }
    Sight operator()(const trace::ShareAdvanced&) const {
        return {Weight::routine, {"start offset advanced", "起始 offset 前移"}};
    }
    Sight operator()(const trace::ShareAcquired&) const {
        return {Weight::visible, {"records locked", "消息被锁定"}};
    }
    Sight operator()(const trace::ShareRenewed&) const {
        return {Weight::visible, {"lock renewed", "锁已续期"}};
    }
    Sight operator()(const trace::ShareAccepted&) const {
        return {Weight::visible, {"records accepted", "消息被确认"}};
    }
    Sight operator()(const trace::ShareReleased&) const {
        return {Weight::notable, {"records released", "消息被释放"}};
    }
    Sight operator()(const trace::ShareArchived&) const {
        return {Weight::notable, {"records archived", "消息被归档"}};
    }
    Sight operator()(const trace::ShareAckFailed&) const {
        return {Weight::notable, {"acknowledgment failed", "确认失败"}};
    }
    Sight operator()(const trace::ShareReset&) const {
        return {Weight::notable, {"start offset reset", "起始 offset 被重置"}};
    }
    Sight operator()(const trace::IsrShrunk&) const {
        return {Weight::notable, {"ISR shrunk", "ISR 缩小"}};
    }
    Sight operator()(const trace::IsrExpanded&) const {
        return {Weight::notable, {"ISR expanded", "ISR 扩大"}};
    }
    Sight operator()(const trace::LeaderStarted&) const {
        return {Weight::visible, {"replica leads", "副本成为 leader"}};
    }
    Sight operator()(const trace::FollowerStarted&) const {
        return {Weight::visible, {"replica follows", "副本成为 follower"}};
    }
    Sight operator()(const trace::BatchAppended& fact) const {
        if (fact.role == trace::Role::leader)
            return {Weight::visible, {"leader writes", "leader 写入"}};
        return {Weight::visible, {"follower writes", "follower 写入"}};
    }
    Sight operator()(const trace::BatchDeduplicated&) const {
        return {Weight::notable, {"duplicate detected", "识别出重复"}};
    }
    Sight operator()(const trace::BatchRejected&) const {
        return {Weight::notable, {"batch rejected", "批次被拒绝"}};
    }
    Sight operator()(const trace::RequestRejected&) const {
        return {Weight::notable, {"invalid request", "请求无法解析"}};
    }
    Sight operator()(const trace::ClientThrottled&) const {
        return {Weight::notable, {"throttled", "超出配额"}};
    }
    Sight operator()(const trace::HwAdvanced& fact) const {
        if (fact.role == trace::Role::leader)
            return {Weight::visible, {"high watermark rises", "高水位上升"}};
        return {};
    }
    Sight operator()(const trace::HwLowered&) const {
        return {Weight::visible, {"high watermark lowered", "高水位回退"}};
    }
    Sight operator()(const trace::TopicDeleted&) const {
        return {Weight::notable, {"topic deleted", "主题被删除"}};
    }
    Sight operator()(const trace::LogDeleted&) const {
        return {Weight::visible, {"log deleted", "日志被删除"}};
    }
    Sight operator()(const trace::ProducersExpired&) const {
        return {Weight::notable, {"producer IDs expire", "忘记了生产者"}};
    }
    Sight operator()(const trace::LogTruncated&) const {
        return {Weight::notable, {"log truncated", "日志截断"}};
    }
    Sight operator()(const trace::LogStartAdvanced&) const {
        return {Weight::notable, {"old records removed", "旧消息被清除"}};
    }
    Sight operator()(const trace::RecordsCompacted&) const {
        return {Weight::visible, {"record compacted away", "消息被压实清除"}};
    }
    Sight operator()(const trace::BatchRecompressed&) const {
        return {Weight::visible, {"batch recompressed", "批次被重新压缩"}};
    }
    Sight operator()(const trace::LogRecovered& fact) const {
        if (fact.cut_bytes > 0) return {Weight::notable, {"log tail cut", "截去不完整的日志尾"}};
        return {Weight::visible, {"log opened", "日志打开"}};
    }

    Sight operator()(const trace::RecordSent&) const {
        return {Weight::visible, {"send() called", "调用 send()"}};
    }
    Sight operator()(const trace::RecordRefused&) const {
        return {Weight::notable, {"send() rejected", "send() 立即失败"}};
    }
    Sight operator()(const trace::BatchRetried&) const {
        return {Weight::notable, {"will retry", "将重新发送"}};
    }
    Sight operator()(const trace::BatchSplit&) const {
        return {Weight::notable, {"batch split", "批次拆分"}};
    }
    Sight operator()(const trace::BatchAcknowledged&) const {
        return {Weight::visible, {"send() succeeded", "发送成功"}};
    }
    Sight operator()(const trace::BatchFailed&) const {
        return {Weight::notable, {"batch failed", "放弃批次"}};
    }
    Sight operator()(const trace::ProducerIdentified&) const {
        return {Weight::visible, {"producer ID", "获得 producer id"}};
    }
    Sight operator()(const trace::LeaderLearned&) const {
        return {Weight::visible, {"new leader learned", "得知新 leader"}};
    }
    Sight operator()(const trace::AlarmRaised&) const {
        return {Weight::notable, {"alarm", "报警"}};
    }
    Sight operator()(const trace::ApplicationStopped&) const {
        return {Weight::notable, {"application stopped itself", "应用自行停止"}};
    }
    Sight operator()(const trace::RecordPolled&) const {
        return {Weight::visible, {"records polled", "poll 取得消息"}};
    }
    Sight operator()(const trace::PositionReset&) const {
        return {Weight::visible, {"position set", "设定消费位置"}};
    }
    Sight operator()(const trace::RecordTaken&) const {
        return {Weight::visible, {"processing starts", "开始处理"}};
    }
    Sight operator()(const trace::RecordProcessed& fact) const {
        if (fact.failed) return {Weight::notable, {"processing failed", "处理失败"}};
        return {Weight::visible, {"processed", "处理完成"}};
    }
    Sight operator()(const trace::RecordEffect&) const {
        return {Weight::visible, {"side effect", "产生业务效果"}};
    }

    // Groups.
    Sight operator()(const trace::MemberJoined&) const {
        return {Weight::visible, {"member joins", "成员加入"}};
    }
    Sight operator()(const trace::MemberLeft&) const {
        return {Weight::notable, {"member left", "成员离开"}};
    }
    Sight operator()(const trace::GroupRebalancing&) const {
        return {Weight::notable, {"group rebalances", "组开始重平衡"}};
    }
    Sight operator()(const trace::GroupRebalanced&) const {
        return {Weight::visible, {"new assignment", "新的分区分配"}};
    }
    Sight operator()(const trace::PartitionAcquired&) const {
        return {Weight::visible, {"partition gained", "接手分区"}};
    }
    Sight operator()(const trace::PartitionRevoked&) const {
        return {Weight::visible, {"partition revoked", "交出分区"}};
    }
    Sight operator()(const trace::OffsetsCommitted&) const {
        return {Weight::visible, {"offset committed", "偏移量已提交"}};
    }
    Sight operator()(const trace::CommitRejected&) const {
        return {Weight::notable, {"commit rejected", "提交被拒绝"}};
    }

    // Databases and services of applications.
    Sight operator()(const trace::RecordParked&) const {
        return {Weight::notable, {"record parked", "消息被搁置"}};
    }
    Sight operator()(const trace::RecordRecognised&) const {
        return {Weight::notable, {"duplicate skipped", "已处理过，跳过"}};
    }
    Sight operator()(const trace::RowWritten&) const {
        return {Weight::visible, {"row written", "写入一行"}};
    }
    Sight operator()(const trace::RowUndone&) const {
        return {Weight::notable, {"row undone", "撤销一行"}};
    }
    Sight operator()(const trace::PollOverdue&) const {
        return {Weight::notable, {"poll overdue", "poll 超时"}};
    }
    Sight operator()(const trace::CallMade&) const {
        return {Weight::visible, {"service called", "调用服务"}};
    }
    Sight operator()(const trace::CallRefused&) const {
        return {Weight::notable, {"call refused", "调用被拒绝"}};
    }
    Sight operator()(const trace::ServiceEffect&) const {
        return {Weight::visible, {"side effect", "产生业务效果"}};
    }

    template <class Fact>
    Sight operator()(const Fact&) const {
        return {};
    }
};

Sight sight_of(const trace::Event& event) {
    if (event.time < core::Instant{}) return {};
    return trace::visit_fact(Judge{event}, event.payload);
}

}  // namespace

bool is_visible(const trace::Event& event) { return sight_of(event).weight != Weight::routine; }

bool is_notable(const trace::Event& event) { return sight_of(event).weight == Weight::notable; }

Bilingual word_of(const trace::Event& event) { return sight_of(event).words; }

Bilingual notable_word(const trace::Event& event) {
    const Sight sight = sight_of(event);
    return sight.weight == Weight::notable ? sight.words : Bilingual{};
}

}  // namespace brokerscope::sim::scene
