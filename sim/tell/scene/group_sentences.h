#pragma once
// Sentences for core/trace/group_events.h: consumer groups and offset commits.

#include "sim/tell/scene/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct GroupSentences : SentenceWriter {
    std::string operator()(const trace::MemberJoined& fact) const {
        return say({"{} joins group {}", "{} 加入组 {}"}, name(fact.client), name(fact.group));
    }
    std::string operator()(const trace::MemberLeft& fact) const {
        const Bilingual pattern =
            fact.departure == trace::Departure::left
                ? Bilingual{"{} leaves group {}", "{} 离开组 {}"}
                : Bilingual{"{} is removed from group {}", "{} 不再算作组 {} 的成员"};
        return say(pattern, name(fact.client), name(fact.group));
    }
    std::string operator()(const trace::GroupRebalancing& fact) const {
        if (name(fact.client).empty())
            return say({"group {} starts a rebalance", "组 {} 开始重平衡"}, name(fact.group));
        return say({"group {} starts a rebalance, triggered by {}", "组 {} 开始重平衡，起因是 {}"},
                   name(fact.group), name(fact.client));
    }
    std::string operator()(const trace::GroupRebalanced& fact) const {
        return say({"group {} completes a rebalance: generation {}, {} member{}",
                    "组 {} 进入第 {} 代，共 {} 个成员"},
                   name(fact.group), fact.generation, fact.members, plural(fact.members));
    }
    std::string operator()(const trace::PartitionAssigned& fact) const {
        return say({"{} is assigned to {}", "{} 分给 {}"}, in(fact.partition), name(fact.client));
    }
    std::string operator()(const trace::PartitionAcquired& fact) const {
        return say({"{} takes ownership of {}", "{} 接手 {}"}, node(), in(fact.partition));
    }
    std::string operator()(const trace::PartitionRevoked& fact) const {
        return say({"{} gives up ownership of {}", "{} 交出 {}"}, node(), in(fact.partition));
    }
    std::string operator()(const trace::CommitSent& fact) const {
        return say({"{} sends a commit for offset {} of {}", "{} 提交偏移量 {}（{}）"}, node(),
                   fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::OffsetsCommitted& fact) const {
        return say({"{} stores committed offset {} of {} for group {}",
                    "{}：偏移量 {}（{}）已为组 {} 提交"},
                   node(), fact.offset.value, in(fact.partition), name(fact.group));
    }
    std::string operator()(const trace::CommitRejected& fact) const {
        return say({"{} rejects an offset commit from {}: {}", "{} 拒绝 {} 的提交：{}"}, node(),
                   name(fact.client), core::to_string(fact.error));
    }
    std::string operator()(const trace::CoordinatorStarted& fact) const {
        return say({"{} becomes the group coordinator for {}", "{} 开始协调 {} 中的消费者组"},
                   node(), in(fact.partition));
    }
    std::string operator()(const trace::CoordinatorStopped& fact) const {
        return say({"{} resigns as the group coordinator for {}", "{} 不再协调 {} 中的消费者组"},
                   node(), in(fact.partition));
    }
    std::string operator()(const trace::OffsetsExpired& fact) const {
        return say({"{0} expires committed offset {3} of {2} for group {1}",
                    "{} 忘掉了组 {} 在 {} 的 offset {}"},
                   node(), name(fact.group), in(fact.partition), fact.offset.value);
    }
    std::string operator()(const trace::PollOverdue& fact) const {
        return say({"{} leaves group {}: the application has not called poll() for {} ms",
                    "{} 离开组 {}：它的程序已经 {} 毫秒没有调用 poll"},
                   node(), name(fact.group), fact.interval_ms);
    }
    std::string operator()(const trace::CommitAnswered& fact) const {
        if (fact.error != core::ErrorCode::none)
            return say(
                {"{} fails to commit offset {} of {}: {}", "{}：提交 offset {}（{}）失败：{}"},
                node(), fact.offset.value, in(fact.partition), core::to_string(fact.error));
        return say({"{} receives confirmation that offset {} of {} is committed",
                    "{} 得知 offset {}（{}）已提交"},
                   node(), fact.offset.value, in(fact.partition));
    }
};

}  // namespace brokerscope::sim::scene
