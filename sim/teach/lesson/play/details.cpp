#include "sim/teach/lesson/play/details.h"

#include "core/base/printable.h"
#include "sim/judge/view/batch_records.h"
#include "sim/judge/view/divergence.h"
#include "sim/judge/view/record_at.h"
#include "sim/scenario/transactions.h"
#include "sim/tell/scene/bilingual.h"
#include "sim/tell/scene/recap.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

namespace brokerscope::sim::lesson {

namespace {

constexpr std::size_t sequences_max = 2000;  ///< batches; later ones are drawn without numbers
constexpr int inconsistency_weight = 133;    ///< above other harm, which the stage counts

template <class... Values>
std::string worded(scene::Bilingual words, std::string_view language, const Values&... values) {
    return core::printable(fmt::format(fmt::runtime(words.in(language)), values...));
}

bool has_any(std::string_view words, std::initializer_list<std::string_view> terms) {
    return std::ranges::any_of(terms, [&](auto term) { return words.contains(term); });
}

/// A business sequence, as in "orders stay in sequence", is something else.
bool speaks_of_sequences(std::string_view words) {
    for (char digit = '0'; digit <= '9'; ++digit)
        if (words.contains(std::string("equence ") + digit)) return true;
    return has_any(words, {"equence number", "sequence-number", "SEQUENCE", "序号", "序列号"});
}

bool speaks_of_producer_ids(std::string_view words, const scenario::Scenario& run) {
    return has_any(words, {"roducer ID", "roducer id", "producer-id", "producer.id", "PRODUCER_",
                           "PID", "roducer epoch", "producer-epoch", "生产者 ID"}) ||
           (scenario::has_transactions(run) && words.contains("epoch"));
}

void find_batches(scene::StageDetails& details, const Recording& run, bool with_sequences) {
    const bool has_strays = run.scenario().cluster.fixes.is_taken_out(core::Fix::kafka_19012);
    if (!with_sequences && !has_strays) return;
    std::multimap<trace::ContentHash, trace::Partition> sent_to;
    TraceReader reader(run.store());
    for (std::size_t place = 0; place < reader.size() && details.sequences.size() < sequences_max;
         ++place) {
        const trace::Payload& payload = reader.at(place).payload;
        if (const auto* sent = std::get_if<trace::BatchSent>(&payload);
            sent != nullptr && has_strays)
            sent_to.emplace(sent->content, sent->partition);
        const auto* batch = std::get_if<trace::BatchAppended>(&payload);
        if (batch == nullptr || batch->role != trace::Role::leader || batch->control) continue;
        const scene::StageDetails::Batch key{batch->partition, batch->base_offset, batch->epoch};
        if (with_sequences && batch->base_sequence.value >= 0)
            details.sequences[key] = batch->base_sequence;
        const auto [first, last] = sent_to.equal_range(batch->content);
        if (first != last && std::none_of(first, last, [&](const auto& one) {
                return one.second == batch->partition;
            }))
            details.strays[key] = first->second;
    }
}

std::string partition_name(const Recording& run, trace::Partition partition) {
    return fmt::format("{}/{}", run.names().text(partition.topic), partition.index);
}

std::string card_name(const Recording& run, RecordId record) {
    return scene::record_list({&record, 1}, run.scenario(), run.names());
}

/// Records that a producer sent with consecutive sequence numbers.
struct SequenceRun {
    core::ProducerId producer;
    core::ProducerEpoch epoch;
    RecordId first;
    std::int64_t sequence = 0;
    std::int64_t count = 0;
};

/// A retry adds nothing.
void extend(std::vector<SequenceRun>& runs, const SequenceRun& next) {
    for (SequenceRun& run : runs) {
        const std::int64_t ahead = next.sequence - run.sequence;
        if (run.producer != next.producer || run.epoch != next.epoch || ahead < 0 ||
            ahead > run.count || next.first.number.value - run.first.number.value != ahead)
            continue;
        run.count = std::max(run.count, ahead + next.count);
        return;
    }
    runs.push_back(next);
    if (runs.size() > 3) runs.erase(runs.begin());
}

/// `#1–3 as seq 0–2, #4 as seq 0`, with the ID or the epoch where they differ.
std::string sequences_in_words(const std::vector<SequenceRun>& runs, const Recording& run,
                               std::string_view language) {
    std::vector<std::string> parts;
    for (const SequenceRun& one : runs) {
        const auto to = [&](std::int64_t first) {
            return one.count > 1 ? fmt::format("–{}", first + one.count - 1) : "";
        };
        std::string part =
            worded({"{}{} as seq {}{}", "{}{} 序号 {}{}"}, language, card_name(run, one.first),
                   to(one.first.number.value), one.sequence, to(one.sequence));
        if (runs.front().producer != runs.back().producer)
            part += fmt::format(" (ID {})", one.producer.value);
        else if (runs.front().epoch != runs.back().epoch)
            part += fmt::format(" (epoch {})", one.epoch.value);
        parts.push_back(std::move(part));
    }
    return fmt::format("{}", fmt::join(parts, ", "));
}

void add_sequences(Tags& tags, const Cursor& cursor, std::string_view language) {
    const Recording& run = cursor.recording;
    std::map<std::pair<trace::Name, trace::Partition>, std::vector<SequenceRun>> all;
    TraceReader reader(run.store());
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.id > cursor.view.last_event()) break;
        const auto* sent = std::get_if<trace::BatchSent>(&event.payload);
        if (sent == nullptr || sent->base_sequence.value < 0) continue;
        const trace::ContentHash content = identity_of(run.index(), event);
        for (std::int32_t i = 0; i < sent->count; ++i)
            if (const auto record = run.index().record_at(content, i))
                extend(all[{event.node, sent->partition}],
                       {sent->producer_id, sent->producer_epoch, *record,
                        std::int64_t{sent->base_sequence.value} + i, 1});
        if (all.size() > 2) return;  // more have no room
    }
    const scene::Bilingual title = all.size() == 1
                                       ? scene::Bilingual{"{0} sent", "{0} 已发送"}
                                       : scene::Bilingual{"{0} sent to {1}", "{0} 已发往 {1}"};
    for (const auto& [key, runs] : all)
        add_tag(tags, {scene::NoteTag::Kind::figure,
                       worded(title, language, run.names().text(key.first),
                              partition_name(run, key.second)),
                       sequences_in_words(runs, run, language)});
}

void add_transactions(Tags& tags, const Cursor& cursor, bool with_epochs,
                      std::string_view language) {
    std::map<trace::Name, trace::TxnChanged> states;
    TraceReader reader(cursor.recording.store());
    for (std::size_t place = 0;
         place < reader.size() && reader.at(place).id <= cursor.view.last_event(); ++place)
        if (const auto* change = std::get_if<trace::TxnChanged>(&reader.at(place).payload))
            states[change->transactional_id] = *change;
    if (states.size() > 2) return;
    for (const auto& [id, last] : states) {
        std::string state(name_of(last.state));
        if (with_epochs)
            state +=
                fmt::format(", ID {}, epoch {}", last.producer_id.value, last.producer_epoch.value);
        if (last.cause == trace::TxnCause::expired) state = worded({"expired", "已过期"}, language);
        add_tag(tags, {scene::NoteTag::Kind::figure,
                       worded({"{} at its coordinator:", "{} 在协调者处："}, language,
                              reader.names().text(id)),
                       std::move(state)});
    }
}

void add_divergence(std::vector<scene::Happening>& lines, const Cursor& cursor,
                    std::string_view language) {
    constexpr std::int64_t searched = 64;
    const Recording& run = cursor.recording;
    for (const ReplicaView& replica : cursor.view.replicas())
        for (core::Offset at = std::max(replica.log_start, replica.log_end - searched);
             at < replica.log_end; at = at + 1) {
            const auto found = divergence_at(cursor.view, replica, at, run.index());
            if (!found || !found->is_harm) continue;
            const std::string node(run.names().text(replica.node));
            lines.push_back(
                {.kind = scene::Happening::Kind::harm,
                 .text = worded({"replicas differ at offset {}: {} has {}, {} has {}",
                                 "副本在偏移量 {} 不一致：{} 是 {}，{} 是 {}"},
                                language, at.value, node, card_name(run, found->own),
                                run.names().text(found->leader), card_name(run, found->leaders)),
                 .node = node,
                 .weight = inconsistency_weight});
            return;
        }
}

}  // namespace

scene::StageDetails details_for(const Recording& run, std::string_view words) {
    scene::StageDetails details;
    const bool of_sequences = speaks_of_sequences(words);
    details.producer_ids = of_sequences || speaks_of_producer_ids(words, run.scenario());
    if (has_any(words, {"oordinator", "oordinates", "协调者"})) {
        details.transaction_coordinators = scenario::has_transactions(run.scenario());
        details.group_coordinators =
            !details.transaction_coordinators ||
            has_any(words, {"group coordinator", "group's coordinator", "组协调者"});
    }
    find_batches(details, run, of_sequences);
    return details;
}

void add_producer_state(Tags& tags, const Cursor& cursor, std::string_view words,
                        std::string_view language) {
    const scenario::Scenario& scenario = cursor.recording.scenario();
    const bool of_ids = speaks_of_producer_ids(words, scenario);
    if (speaks_of_sequences(words) || (of_ids && !scenario::has_transactions(scenario)))
        add_sequences(tags, cursor, language);
    if (scenario::has_transactions(scenario) &&
        (of_ids || has_any(words, {"oordinator", "协调者", "Prepare", "Ongoing"})))
        add_transactions(tags, cursor, of_ids, language);
    // A consumer's card has no line for the producer of its output.
    for (const ProducerView& one : cursor.view.producers())
        if (const scenario::Client* client = scenario.client(cursor.view.names().text(one.node));
            of_ids && client != nullptr && !client->producer &&
            one.producer_id != core::no_producer_id)
            add_tag(tags, {scene::NoteTag::Kind::figure,
                           worded({"producer of {}:", "{} 的生产者："}, language, client->id),
                           fmt::format("ID {}, epoch {}", one.producer_id.value,
                                       one.producer_epoch.value)});
}

void add_inconsistencies(std::vector<scene::Happening>& lines, const Cursor& cursor,
                         const scene::StageDetails& details, std::string_view language) {
    const Recording& run = cursor.recording;
    add_divergence(lines, cursor, language);
    for (const auto& [batch, meant] : details.strays) {
        const auto& [partition, offset, epoch] = batch;
        const ReplicaView* log = cursor.view.log_of(partition);
        const auto record = record_at(log, offset, run.index());
        if (log == nullptr || !record || log->log[log->log.lower_bound(offset)].epoch != epoch)
            continue;
        lines.push_back(
            {.kind = scene::Happening::Kind::harm,
             .text = worded({"{} was sent to {}, but is in {} at offset {}",
                             "{} 本是发往 {} 的，却在 {} 的偏移量 {}"},
                            language, card_name(run, *record), partition_name(run, meant),
                            partition_name(run, partition), offset.value),
             .node = std::string(run.names().text(log->node)),
             .weight = inconsistency_weight});
        return;
    }
}

}  // namespace brokerscope::sim::lesson
