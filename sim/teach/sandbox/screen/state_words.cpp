// What the sandbox says about the state of the cluster. See words.h.

#include "sim/teach/sandbox/screen/words.h"

#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::sandbox {

std::string Words::score(Score score) const {
    switch (score) {
        case Score::sent: return say("sent", "已发送");
        case Score::processed: return say("processed", "已处理");
        case Score::waiting: return say("waiting", "等待中");
        case Score::failed: return say("failed", "失败");
        case Score::lost: return say("lost", "丢失");
        case Score::removed: return say("removed", "已删除");
        case Score::duplicated: return say("duplicated", "重复");
        case Score::out_of_order: return say("out of order", "乱序");
        case Score::acked: return say("acked", "已确认");
    }
    return {};
}

std::string Words::partitions(std::vector<int> indices) const {
    constexpr std::size_t listed_max = 4;
    if (indices.empty()) return say("no partition", "0 个分区");
    if (indices.size() == 1) return say("partition {}", "分区 {}", indices.front());
    if (indices.size() > listed_max) return say("{} partitions", "{} 个分区", indices.size());
    std::ranges::sort(indices);
    const int last = indices.back();
    indices.pop_back();
    return say("partitions {} and {}", "分区 {} 和 {}",
               fmt::format("{}", fmt::join(indices, say(", ", "、"))), last);
}

std::string Words::partition(const PartitionView& state) const {
    if (state.leader == core::no_broker) return say("No leader.", "没有 Leader。");
    std::vector<int> isr;
    for (int number = 1; number <= sandbox_.deployment().brokers_ever(); ++number)
        if (state.isr.contains(core::BrokerId{number})) isr.push_back(number);
    std::string text = say("Leader: Broker {}. ISR: {}.", "Leader：Broker {}。ISR：{}。",
                           state.leader.value, fmt::format("{}", fmt::join(isr, ", ")));
    if (const ReplicaView* log = sandbox_.run().view().log_of(state.partition))
        text += say(" Log end offset {}, high watermark {}.", "日志末端偏移量 {}，高水位 {}。",
                    log->log_end.value, log->hw.value);
    return text;
}

std::string Words::role(std::string_view name, const Topic& topic) const {
    const ClusterView& view = sandbox_.run().view();
    const NodeView* known = sandbox_.run().node(name);
    const trace::Name* topic_name = view.names().find(topic.name);
    if (known == nullptr || topic_name == nullptr) return {};
    if (name.starts_with("controller"))
        return sandbox_.deployment().controllers() == 1 || known == view.active_controller()
                   ? say("Elects leaders and stores the ISRs.", "负责选举 Leader 并保存 ISR。")
                   : say("Replicates the metadata log.", "复制元数据日志。");
    if (name.starts_with("producer")) {
        const auto own = std::ranges::find(view.producers(), known->name, &ProducerView::node);
        if (own == view.producers().end()) return say("Has sent nothing.", "还没有发送消息。");
        const core::ErrorCode error = sandbox_.run().retry_error(*own);
        return say("{} sent, {} acked, {} in the buffer.", "已发送 {}，已确认 {}，缓冲区里有 {}。",
                   own->sent, own->acked, buffered_records(*own).size()) +
               (error == core::ErrorCode::none
                    ? ""
                    : say(" Retries after {}.", "因 {} 而重试。", core::to_string(error)));
    }
    std::vector<int> owned, followed;
    if (name.starts_with("consumer")) {
        for (const GroupView& group : view.groups())
            for (const GroupPartitionView& one : group.partitions)
                if (one.held_by == known->name) owned.push_back(one.partition.index);
        return say("Reads {}.", "读取{}。", partitions(owned));
    }
    for (const PartitionView& one : view.partitions())
        if (one.partition.topic == *topic_name && one.isr.contains(known->broker) &&
            one.leader != core::no_broker)
            (one.leader == known->broker ? owned : followed).push_back(one.partition.index);
    return say("Leader of {}. Follower in the ISR of {}.", "担任 Leader：{}。在 ISR 中跟随：{}。",
               partitions(owned), partitions(followed));
}

BlockageText Words::blockage(const Blockage& blockage, const Settings& settings) const {
    using Cause = Blockage::Cause;
    const auto text = [&](std::string effect, std::string reason, std::string outlook) {
        return BlockageText{std::move(effect), say(": ", "："), std::move(reason),
                            std::move(outlook)};
    };
    const std::string who = node(blockage.node);
    const std::string small_isr =
        say("{} in sync, min.insync.replicas is {}", "{} 个同步副本，min.insync.replicas 是 {}",
            blockage.in_sync, settings.min_insync_replicas);
    const std::string expiry =
        say("Records wait in the producer's buffer, and fail after delivery.timeout.ms.",
            "消息在生产者的缓冲区里等待，超过 delivery.timeout.ms 就失败。");
    switch (blockage.cause) {
        case Cause::no_leader:
            return text(say("No leader", "没有 Leader"),
                        say("no eligible replica is available", "没有可当选的副本"), expiry);
        case Cause::leader_unavailable:
            return text(say("Leader unavailable", "Leader 不可用"),
                        say("{} is not replaced yet", "{} 还没有被替换", who),
                        say("The controller fences a broker after broker.session.timeout.ms.",
                            "超过 broker.session.timeout.ms，控制器才会屏蔽这个 Broker。"));
        case Cause::follower_unavailable:
            return text(say("High watermark stuck", "高水位停滞"),
                        say("{} is still in the ISR", "{} 仍在 ISR 中", who),
                        say("A record is committed only when every replica in the ISR has it.",
                            "ISR 中的每个副本都有了这条消息，它才算已提交。"));
        case Cause::no_controller:
            return text(say("Cannot recover", "无法恢复"),
                        say("no controller is active", "没有活动的控制器"),
                        say("Only the controller can elect a leader or change the ISR.",
                            "只有控制器能选举 Leader 或修改 ISR。"));
        case Cause::rejects_writes:
            return text(say("Writes rejected", "拒绝写入"), small_isr, expiry);
        case Cause::holds_watermark:
            return text(say("High watermark stuck", "高水位停滞"), small_isr,
                        say("The leader accepts records, but consumers cannot read them yet.",
                            "Leader 仍接受消息，但消费者还读不到。"));
        case Cause::stale_metadata:
            return text(
                say("Stale metadata", "元数据过期"),
                say("a producer still tries {}", "生产者仍在尝试 {}", who),
                say("It finds the new leader when another broker responds to its Metadata request.",
                    "等别的 Broker 响应了 Metadata 请求，它才会知道新的 Leader。"));
        case Cause::no_consumers:
            return text(say("No consumer", "没有消费者"),
                        say("no member is available", "没有可用的成员"),
                        say("Records wait in the log, and the lag grows.",
                            "消息留在日志里，积压不断增长。"));
        case Cause::member_unavailable:
            return text(say("Silent member", "成员失联"),
                        say("{} sends no heartbeats", "{} 没有发送心跳", who),
                        say("Its partitions are reassigned after session.timeout.ms.",
                            "超过 session.timeout.ms，它的分区才会重新分配。"));
        case Cause::no_coordinator:
            return text(say("Commits blocked", "提交受阻"),
                        say("__consumer_offsets cannot be written", "__consumer_offsets 无法写入"),
                        say("The group can neither commit offsets nor rebalance.",
                            "这个组既不能提交偏移量，也不能再均衡。"));
    }
    return {};
}

}  // namespace brokerscope::sim::sandbox
