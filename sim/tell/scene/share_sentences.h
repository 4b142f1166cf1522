#pragma once
// The sentences for the events of share groups.

#include "sim/tell/scene/sentence_writer.h"

#include <algorithm>

namespace brokerscope::sim::scene {

struct ShareSentences : SentenceWriter {
    std::string offsets(const auto& fact) const {
        const auto count = static_cast<std::int32_t>(std::min<std::int64_t>(fact.count, INT32_MAX));
        return say({"offset {0} of {1}", "{1} 的 offset {0}"}, span(fact.offset, count),
                   in(fact.partition));
    }
    std::string cause(const auto& fact) const {
        constexpr Bilingual words[] = {{"{} released it", "{} 释放了它"},
                                       {"the lock of {} expired", "{} 的锁已过期"},
                                       {"the share session of {} ended", "{} 的共享会话已结束"},
                                       {"{} rejected it", "{} 拒绝了它"},
                                       {"there is no record", "那里没有消息"},
                                       {"its transaction was aborted", "它的事务已中止"},
                                       {"it was deleted", "它已被删除"}};
        return say(words[static_cast<std::size_t>(fact.why)], name(fact.client));
    }

    std::string operator()(const trace::ShareLoaded& fact) const {
        return say(fact.policy == trace::Name{}
                       ? Bilingual{"{0} loads the state of share group {1} in {2}, which starts at "
                                   "offset {3}",
                                   "{0} 加载共享组 {1} 在 {2} 的状态，起始 offset 为 {3}"}
                       : Bilingual{"{0} starts share group {1} at offset {3} of {2} ({4})",
                                   "{0} 让共享组 {1} 从 {2} 的 offset {3} 开始（{4}）"},
                   node(), name(fact.group), in(fact.partition), fact.start_offset.value,
                   name(fact.policy));
    }
    std::string operator()(const trace::ShareUnloaded& fact) const {
        return say({"{} drops the locks of share group {} in {}", "{} 丢弃共享组 {} 在 {} 的锁"},
                   node(), name(fact.group), in(fact.partition));
    }
    std::string operator()(const trace::ShareAcquired& fact) const {
        return say({"{} locks {} for {} (delivery {} of at most {})",
                    "{} 把 {} 锁定给 {}（第 {} 次投递，最多 {} 次）"},
                   node(), offsets(fact), name(fact.client), fact.deliveries, fact.limit);
    }
    std::string operator()(const trace::ShareRenewed& fact) const {
        return say({"{} renews the lock of {} on {}", "{} 为 {} 续期 {} 的锁"}, node(),
                   name(fact.client), offsets(fact));
    }
    std::string operator()(const trace::ShareAccepted& fact) const {
        return say({"{} has stored that {} accepted {}", "{} 已保存 {} 对 {} 的确认"}, node(),
                   name(fact.client), offsets(fact));
    }
    std::string operator()(const trace::ShareReleased& fact) const {
        return say({"{} makes {} available again: {}", "{} 让 {} 重新可投递：{}"}, node(),
                   offsets(fact), cause(fact));
    }
    std::string operator()(const trace::ShareArchived& fact) const {
        return say(fact.is_at_limit()
                       ? Bilingual{"{0} archives {1} at the limit of {3} deliveries: {2}",
                                   "{0} 在第 {3} 次投递后归档 {1}：{2}"}
                       : Bilingual{"{0} archives {1}: {2}", "{0} 归档 {1}：{2}"},
                   node(), offsets(fact), cause(fact), fact.deliveries);
    }
    std::string operator()(const trace::ShareAdvanced& fact) const {
        return say({"share group {} has finished {} below offset {}",
                    "共享组 {} 已完成 {} 中 offset {} 之前的消息"},
                   name(fact.group), in(fact.partition), fact.start_offset.value);
    }
    std::string operator()(const trace::ShareAckFailed& fact) const {
        return say({"the acknowledgment of {} for {} fails with {}", "{} 对 {} 的确认失败：{}"},
                   name(fact.client), offsets(fact), core::to_string(fact.error));
    }
    std::string operator()(const trace::ShareReset& fact) const {
        return say(fact.late
                       ? Bilingual{"a late write to {0} undoes progress of share group {1} in {2}",
                                   "一次迟到的写入让 {0} 丢掉共享组 {1} 在 {2} 的部分进度"}
                       : Bilingual{"{0} resets share group {1} in {2} to offset {3}",
                                   "{0} 把共享组 {1} 在 {2} 的起始 offset 重置为 {3}"},
                   node(), name(fact.group), in(fact.partition), fact.start_offset.value);
    }
};

}  // namespace brokerscope::sim::scene
