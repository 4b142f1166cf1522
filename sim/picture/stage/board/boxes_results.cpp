// What applications have done with records: side effects, and rows of tables. See boxes.h.

#include "sim/judge/view/history/history_writer.h"
#include "sim/picture/scene/record_label.h"
#include "sim/picture/stage/board/boxes.h"
#include "sim/tell/report/account_text.h"

namespace brokerscope::sim::stage {
namespace {

using Handled = Series<History::ReaderPartition, History::Delivery>::Entry;

class HandledCards {
public:
    HandledCards(const Pad& pad, const Cast::Reader& reader,
                 std::span<const trace::Partition> partitions)
        : pad_(pad), source_(pad.source), reader_(reader) {
        for (const Harm* harm : source_.harms) {
            if (std::ranges::count(partitions, harm->partition) == 0) continue;
            if (harm->kind == Harm::Kind::skipped && is_member(harm->node))
                skipped_.push_back(harm);
            if (harm->kind == Harm::Kind::lost) lost_.insert(harm->record);
            if (!harm->is_in_log() && !harm->is_loss()) harmed_[{harm->since, harm->offset}] = harm;
        }
        for (const trace::Partition partition : partitions) collect(partition);
        std::ranges::stable_sort(entries_, {}, &Handled::event);
        std::size_t left = entries_.size();
        std::erase_if(entries_, [&](const Handled* one) {
            return left-- > Shelf::cards_max && !is_named(one->value.record);
        });
        std::ranges::stable_sort(skipped_, {}, &Harm::offset);
        left = skipped_.size();
        skips_ = std::ssize(skipped_);
        std::erase_if(skipped_, [&](const Harm* one) {
            return left-- > Shelf::cards_max && !is_named(one->record);
        });
    }

    Shelf shelf() && {
        Shelf shelf{.title = title(),
                    .need = Shelf::Need::required,
                    .tone = Shelf::Tone::strong,
                    .rows = 1,
                    .total = count_ + skips_};
        // A skipped record stands where it should have been.
        for (const Handled* entry : entries_) {
            std::erase_if(skipped_, [&](const Harm* harm) {
                const bool is_due =
                    harm->partition == entry->value.partition && harm->offset < entry->value.offset;
                if (is_due) shelf.cards.push_back(ghost(*harm));
                return is_due;
            });
            shelf.cards.push_back(card(*entry));
        }
        for (const Harm* harm : skipped_) shelf.cards.push_back(ghost(*harm));
        return shelf;
    }

private:
    bool is_named(RecordId record) const { return source_.emphasis.records.contains(record); }

    bool is_member(trace::Name node) const {
        const scenario::Client* client = source_.scenario.client(source_.text(node));
        return client != nullptr && client->consumer && reader_name(*client) == reader_.name;
    }

    void collect(trace::Partition partition) {
        constexpr std::size_t searched_max = 4096;
        const auto all = source_.history.handled.of({reader_.name, partition}, source_.now());
        count_ += std::ssize(all);
        // An aborted transaction undoes its work, and the processor goes back to do it again.
        const scenario::ConsumerSpec* spec = source_.spec(reader_);
        using When = scenario::Commit::When;
        if (spec != nullptr && spec->process.commit.when == When::in_transaction) {
            core::Offset furthest{-1};
            for (const Handled& one : all) {
                if (one.value.offset <= furthest) ++redone_;
                furthest = std::max(furthest, one.value.offset);
            }
        }
        std::size_t left = std::min(
            all.size(), source_.emphasis.records.empty() ? Shelf::cards_max : searched_max);
        for (const Handled& one : all.last(left))
            if (left-- <= Shelf::cards_max || is_named(one.value.record)) entries_.push_back(&one);
    }

    std::string title() const {
        const scenario::ConsumerSpec* spec = source_.spec(reader_);
        if (spec == nullptr || !spec->process.given) return pad_.say("Read: {}", count_);
        if (spec->process.effect.empty() && redone_ > 0)
            return pad_.say("Processed: {}, redone: {}", count_ - redone_, redone_);
        // The sandbox's side effects have no meaning, and only tell its groups apart.
        if (spec->process.effect.empty() || spec->process.effect.starts_with("work-of-"))
            return pad_.say("Processed: {}", count_);
        return effect_title(pad_, spec->process.effect, count_);
    }

    Card ghost(const Harm& harm) const {
        return as_order({.record = harm.record,
                         .style = scene::ghost_card(pad_.theme),
                         .node = source_.text(harm.node),
                         .place = reader_.name,
                         .state = pad_.say("lost, never processed"),
                         .sign = HarmSign::lost});
    }

    /// A side effect is for an order, however many stages that has passed.
    Card as_order(Card card) const {
        if (const scenario::ConsumerSpec* spec = source_.spec(reader_);
            spec != nullptr && !spec->process.effect.empty())
            for (auto input = source_.input_of(card.record); input;
                 input = source_.input_of(*input))
                card.shown_as = input;
        return card;
    }

    Card card(const Handled& entry) const {
        const History::Delivery& one = entry.value;
        const std::string node = source_.text(one.node);
        Card card{.record = one.record,
                  .style = pad_.member_style(node),
                  .node = node,
                  .entity = fmt::format("record:{}@{}#{}", source_.text(one.partition), node,
                                        one.offset.value),
                  .place = reader_.name,
                  .state = pad_.say("from partition {}", one.partition.index),
                  .serial = static_cast<std::int64_t>(entry.event.value)};
        if (const auto harm = harmed_.find({entry.event, one.offset}); harm != harmed_.end()) {
            card.sign = sign_of(*harm->second);
            card.state = pad_.say("{}, {}", pad_.harm_word(sign_of(*harm->second)), card.state);
        }
        // The score counts it as lost, and not as processed.
        if (!card.sign && lost_.contains(one.record)) {
            card.sign = HarmSign::lost;
            card.state = pad_.say("lost from the log afterward, {}", card.state);
        }
        const ReplicaView* log = source_.view.log_of(one.partition);
        const LogBatch* batch = log != nullptr ? batch_at(*log, one.offset) : nullptr;
        if (const LogTransaction* own =
                batch != nullptr ? log->log.transaction_of(*batch) : nullptr;
            own != nullptr && own->is_aborted()) {
            card.style = pad_.harmed_style();
            card.sign = HarmSign::lost;
            card.detail = pad_.say("aborted");
            card.state = pad_.say("aborted, {}", card.state);
        }
        return as_order(std::move(card));
    }

    const Pad& pad_;
    const Source& source_;
    const Cast::Reader& reader_;
    std::set<RecordId> lost_;
    std::vector<const Handled*> entries_;
    std::vector<const Harm*> skipped_;
    std::map<std::pair<trace::EventId, core::Offset>, const Harm*> harmed_;
    std::int64_t count_ = 0;
    std::int64_t redone_ = 0;
    std::int64_t skips_ = 0;
};

}  // namespace

std::string effect_title(const Pad& pad, std::string_view effect, std::int64_t count) {
    std::string done = effect_verb(effect, Tense::past, pad.language);
    // A language that has one verb for all side effects tells them apart by their names.
    if (done == effect_verb({}, Tense::past, pad.language) && !effect.empty())
        done = scene::effect_name(effect, pad.language);
    else if (done.front() >= 'a' && done.front() <= 'z')
        done.front() = static_cast<char>(done.front() - 'a' + 'A');
    return pad.say("{}: {}", done, count);
}

Shelf handled_shelf(const Pad& pad, const Cast::Reader& reader,
                    std::span<const trace::Partition> partitions) {
    return HandledCards(pad, reader, partitions).shelf();
}

Shelf table_shelf(const Pad& pad, const std::string& table, const std::string& node,
                  std::optional<core::Duration> ttl) {
    const Source& source = pad.source;
    const auto all = source.history.rows.of(source.name(table), source.now());
    Shelf shelf{.need = Shelf::Need::required,
                .tone = Shelf::Tone::strong,
                .rows = 1,
                .entity = "mark:table:" + table};
    std::multiset<RecordId> rows;
    std::int64_t undone = 0;
    std::int64_t expired = 0;
    for (std::size_t left = all.size(); const auto& [event, time, row] : all) {
        if (row.is_undone)
            rows.erase(row.record);
        else
            rows.insert(row.record);
        const bool has_expired = ttl && source.time - time >= *ttl;
        undone += row.is_undone ? 1 : 0;
        expired += has_expired ? 1 : 0;
        if (left-- > Shelf::cards_max) continue;
        Card card{.record = row.record,
                  .style = {pad.theme.panel, {pad.theme.ink, 1.2}, pad.theme.ink},
                  .node = node,
                  .place = table,
                  .state = pad.say("a row of the table {}", table)};
        if (row.is_undone || has_expired) {
            card.style = {
                pad.theme.frame, {pad.theme.edge, 1.2, scene::Dash::dashed}, pad.theme.quiet};
            card.state = row.is_undone ? pad.say("rolled back") : pad.say("its ID has expired");
        }
        if (row.is_undone)
            std::erase_if(shelf.cards, [&](const Card& one) { return one.record == card.record; });
        shelf.cards.push_back(std::move(card));
    }
    shelf.total = std::ssize(rows);
    shelf.title = pad.say("Table {}: {}", table, shelf.total);
    if (undone > 0) shelf.title += pad.say(", {} rolled back", undone);
    if (expired > 0) shelf.title += pad.say(", {} expired", expired);
    return shelf;
}

}  // namespace brokerscope::sim::stage
