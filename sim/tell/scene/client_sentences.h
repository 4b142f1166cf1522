#pragma once
// Sentences for core/trace/client_events.h: producers and consumers.

#include "sim/tell/scene/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct ClientSentences : SentenceWriter {
    std::string operator()(const trace::RecordMade& fact) const {
        return say({"{} creates record {}", "{} 产生 {}"}, node(), own(fact.record, 1));
    }
    std::string operator()(const trace::RecordSent& fact) const {
        return say({"{} calls send() for {} (partition {}, batch {})",
                    "{} 对 {} 调用 send()，发往 {}，放入批次 {}"},
                   node(), own(fact.record, fact.count), in(fact.partition), fact.batch.value);
    }
    std::string operator()(const trace::RecordRefused& fact) const {
        return say({"send() fails for {}: {}", "{} 的 send() 失败：{}"},
                   own(fact.record, fact.count), core::to_string(fact.error));
    }
    std::string operator()(const trace::BatchSent& fact) const {
        return say(
            {"{} sends {} to {} (batch {}, attempt {})", "{} 把 {} 发给 {}，批次 {}，第 {} 次"},
            node(), records(0, fact.count), name(fact.to), fact.batch.value, fact.attempt);
    }
    std::string operator()(const trace::BatchRetried& fact) const {
        return say({"{} will retry batch {} after attempt {} failed: {}",
                    "{} 将重发批次 {}（第 {} 次之后）：{}"},
                   node(), fact.batch.value, fact.attempt, core::to_string(fact.error));
    }
    std::string operator()(const trace::BatchAcknowledged& fact) const {
        if (fact.base_offset.value < 0)
            return say({"{} reports batch {} as sent; its offset is unknown",
                        "{}：批次 {} 视为已发送，offset 无人知晓"},
                       node(), fact.batch.value);
        return say({"{} reports batch {} as acknowledged at offset {} of {}",
                    "{}：批次 {} 成功，offset {}（{}）"},
                   node(), fact.batch.value, span(fact.base_offset, fact.count),
                   in(fact.partition));
    }
    std::string operator()(const trace::BatchFailed& fact) const {
        return say({"{} gives up on batch {} (outcome: {}): {}", "{} 放弃批次 {}（{}）：{}"},
                   node(), fact.batch.value, trace::name_of(fact.outcome),
                   core::to_string(fact.error));
    }
    std::string operator()(const trace::LeaderLearned& fact) const {
        return say({"{} learns that {} leads {}", "{} 得知 {} 是 {} 的 leader"}, node(),
                   broker(fact.leader), in(fact.partition));
    }
    std::string operator()(const trace::AlarmRaised& fact) const {
        return say({"{} raises an alarm for {}", "{} 为 {} 报警"}, node(),
                   own(fact.record, fact.count));
    }
    std::string operator()(const trace::RecordPolled& fact) const {
        return say({"{} polls {} at offset {} of {}", "{} poll 到 {}，offset {}（{}）"}, node(),
                   records(fact.index, fact.count), span(fact.offset, fact.count),
                   in(fact.partition));
    }
    std::string operator()(const trace::PositionReset& fact) const {
        return say({"{} sets its position in {} to {} ({})", "{} 把 {} 的消费位置设为 {}（{}）"},
                   node(), in(fact.partition), fact.to.value, name(fact.policy));
    }
    std::string operator()(const trace::RecordTaken& fact) const {
        return say({"{} starts processing offset {} of {} on worker {}",
                    "{} 开始处理 offset {}（{}），worker {}"},
                   node(), fact.offset.value, in(fact.partition), fact.worker);
    }
    std::string operator()(const trace::RecordProcessed& fact) const {
        const Bilingual pattern =
            fact.failed
                ? Bilingual{"{} fails to process offset {} of {}", "{} 处理 offset {}（{}）失败"}
                : Bilingual{"{} finishes processing offset {} of {}", "{} 处理完 offset {}（{}）"};
        return say(pattern, node(), fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::RecordEffect& fact) const {
        return say(
            {"{} performs side effect {} for offset {} of {}", "{}：{} 发生，offset {}（{}）"},
            node(), name(fact.effect), fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::TombstoneMade& fact) const {
        return say({"{} is a tombstone: its null value deletes its key",
                    "{} 是墓碑消息：没有值，用来删除它的键"},
                   own(fact.record, 1));
    }
    std::string operator()(const trace::AuditRead& fact) const {
        return say({"the final audit reads offset {} of {}", "最后可以读到 offset {}（{}）"},
                   span(fact.base_offset, fact.count), in(fact.partition));
    }
    std::string operator()(const trace::AuditEnded& fact) const {
        if (fact.leader == core::no_broker)
            return say({"the final audit could not read {}", "最终审计无法读取 {}"},
                       in(fact.partition));
        return say({"the final audit of {} ends: log start offset {}, high watermark {}",
                    "最后 {} 可读的范围：offset {} 到 {}"},
                   in(fact.partition), fact.log_start_offset.value, fact.hw.value);
    }
    std::string operator()(const trace::BatchSplit& fact) const {
        return say({"{} splits batch {} and moves {} of its records to batch {}",
                    "{} 拆分批次 {}：其中 {} 条消息进入批次 {}"},
                   node(), fact.batch.value, fact.count, fact.into.value);
    }
    std::string operator()(const trace::ProducerIdentified& fact) const {
        return say({"{} gets producer ID {} with epoch {}", "{} 的生产者 ID 为 {}，epoch {}"},
                   node(), fact.producer_id.value, fact.producer_epoch.value);
    }
    std::string operator()(const trace::ApplicationStopped& fact) const {
        if (fact.error == core::ErrorCode::none)
            return say({"{} stops because it cannot process a record",
                        "{} 的程序因一条处理失败的消息而停止"},
                       node());
        return say({"{} stops with an error: {}", "{} 的程序停止：{}"}, node(),
                   core::to_string(fact.error));
    }
};

}  // namespace brokerscope::sim::scene
