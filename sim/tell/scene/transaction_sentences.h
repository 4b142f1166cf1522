#pragma once
// Sentences for core/trace/transaction_events.h.

#include "sim/tell/scene/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct TransactionSentences : SentenceWriter {
    std::string marker(bool commit) const {
        return commit ? say({"commit", "提交"}) : say({"abort", "中止"});
    }
    std::string operator()(const trace::TxnBegun& fact) const {
        return say(
            {"{} begins transaction {} as {} with epoch {}", "{} 开始事务 {}（{}，epoch {}）"},
            node(), fact.transaction, name(fact.transactional_id), fact.producer_epoch.value);
    }
    std::string operator()(const trace::TxnOffsetSent& fact) const {
        return say(
            {"{} adds offset {} of {} to transaction {}", "{} 把 offset {}（{}）加入事务 {}"},
            node(), fact.offset.value, in(fact.partition), fact.transaction);
    }
    std::string operator()(const trace::TxnEnding& fact) const {
        return say({"{} asks to {} transaction {}", "{} 请求{}事务 {}"}, node(),
                   marker(fact.commit), fact.transaction);
    }
    std::string operator()(const trace::TxnEnded& fact) const {
        if (fact.commit)
            return say({"{} learns that transaction {} is committed", "{} 得知事务 {} 已提交"},
                       node(), fact.transaction);
        return say({"{} learns that transaction {} is aborted", "{} 得知事务 {} 已中止"}, node(),
                   fact.transaction);
    }
    std::string operator()(const trace::TxnFailed& fact) const {
        if (fact.fatal)
            return say({"{} can no longer use its producer: {}", "{} 的生产者已不可用：{}"}, node(),
                       core::to_string(fact.error));
        return say({"{} has to abort transaction {}: {}", "{} 必须中止事务 {}：{}"}, node(),
                   fact.transaction, core::to_string(fact.error));
    }
    std::string operator()(const trace::TxnChanged& fact) const {
        const auto tell = [&](Bilingual words) {
            return say(words, node(), name(fact.transactional_id), name_of(fact.state),
                       fact.producer_epoch.value, name(fact.client));
        };
        if (fact.cause == trace::TxnCause::fenced)
            return tell(
                {"{0} fences the previous producer of {1} for {4} and aborts its transaction",
                 "{0} 为 {4} 屏蔽 {1} 原来的生产者，并中止它的事务"});
        if (fact.cause == trace::TxnCause::timeout)
            return tell({"{0} aborts the transaction of {1} after transaction.timeout.ms",
                         "{0} 在 transaction.timeout.ms 之后中止 {1} 的事务"});
        if (fact.cause == trace::TxnCause::loaded)
            return tell({"{0} becomes the coordinator of {1}, which is in state {2}",
                         "{0} 成为 {1} 的协调者，状态为 {2}"});
        if (fact.state == trace::TxnState::empty)
            return tell({"{0} gives {1} to {4} with epoch {3}", "{0} 把 {1} 交给 {4}，epoch {3}"});
        return tell(
            {"{0} stores state {2} for {1}, with epoch {3}", "{0} 记下 {1} 的状态 {2}，epoch {3}"});
    }
    std::string operator()(const trace::TxnPartitionAdded& fact) const {
        return say({"{} adds {} to the transaction of {}", "{} 把 {} 加入 {} 的事务"}, node(),
                   in(fact.partition), name(fact.transactional_id));
    }
    std::string operator()(const trace::TxnRejected& fact) const {
        return say({"{} rejects {} from {}: {} (its epoch is {}, the current one is {})",
                    "{} 拒绝 {}（来自 {}）：{}（它的 epoch 为 {}，当前为 {}）"},
                   node(), core::to_string(fact.api), name(fact.client),
                   core::to_string(fact.error), fact.producer_epoch.value,
                   fact.current_epoch.value);
    }
    std::string operator()(const trace::TxnOpened& fact) const {
        return say({"{} has an open transaction of producer {} from offset {} of {}",
                    "{}：生产者 {} 的事务从 offset {}（{}）开始"},
                   node(), fact.producer_id.value, fact.first_offset.value, in(fact.partition));
    }
    std::string operator()(const trace::TxnOffsetStored& fact) const {
        return say({"{} stores offset {} of {} for group {} until the transaction ends",
                    "{} 暂存 offset {}（{}，组 {}），等待事务结束"},
                   node(), fact.offset.value, in(fact.partition), name(fact.group));
    }
    std::string operator()(const trace::MarkerAppended& fact) const {
        if (fact.first_offset < core::Offset{0})
            return say({"{} appends a marker ({}) at offset {} of {}, where nothing is open",
                        "{} 写入{}标记于 offset {}（{}），那里没有未结束的事务"},
                       node(), marker(fact.commit), fact.offset.value, in(fact.partition));
        return say(
            {"{} appends a marker at offset {} of {}: {} producer {}'s records from offset {}",
             "{0} 在 offset {1}（{2}）写入标记：{3}生产者 {4} 从 offset {5} 起的消息"},
            node(), fact.offset.value, in(fact.partition), marker(fact.commit),
            fact.producer_id.value, fact.first_offset.value);
    }
    std::string operator()(const trace::MarkerRejected& fact) const {
        return say({"{} rejects a marker ({}) for {}: {}", "{} 拒绝{}标记（{}）：{}"}, node(),
                   marker(fact.commit), in(fact.partition), core::to_string(fact.error));
    }
    std::string operator()(const trace::LsoChanged& fact) const {
        if (fact.lso == fact.hw)
            return say({"{} lets read_committed consumers read {} up to offset {}",
                        "{}：read_committed 消费者可以把 {} 读到 offset {}"},
                       node(), in(fact.partition), fact.lso.value);
        return say({"{} holds the last stable offset of {} at {}", "{} 把 {} 的 LSO 停在 {}"},
                   node(), in(fact.partition), fact.lso.value);
    }
    std::string operator()(const trace::TxnSkipped& fact) const {
        return say({"{} skips offset{} {} of {}: markers or aborted records",
                    "{0} 跳过 offset {2}（{3}）：标记或已中止的消息"},
                   node(), plural(fact.to - fact.from), span(fact.from, fact.to - fact.from),
                   in(fact.partition));
    }
};

}  // namespace brokerscope::sim::scene
