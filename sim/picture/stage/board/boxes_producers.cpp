// The producers, with their buffers, the outcomes of their sends and their databases. See boxes.h.

#include "sim/picture/scene/partition_nodes.h"
#include "sim/picture/stage/board/boxes.h"
#include "sim/scenario/settings/client_config.h"

#include <ranges>

namespace brokerscope::sim::stage {
namespace {

/// The part of buffer.memory that is in use. A batch takes batch.size, or more if one record is
/// larger. The trace has no sizes of unsent batches, so that case is estimated from the scenario.
double buffer_use(const Source& source, const ProducerView& producer) {
    constexpr std::int64_t overhead = 85;
    const scenario::Client* client = source.scenario.client(source.text(producer.node));
    if (producer.batches.empty() || client == nullptr || !client->producer || client->is_real())
        return 0;
    const auto config = scenario::producer_config_of(client->producer->config, client->profile);
    if (!config) return 0;
    std::int64_t record = INT32_MAX;
    for (const scenario::Send& send : client->producer->send)
        record = std::min(record, send.size.value_or(0));
    const auto each =
        std::max<std::int64_t>(config->batch_size, record == INT32_MAX ? 0 : record + overhead);
    const std::int64_t used = each * std::ssize(producer.batches);
    return used + each > config->buffer_memory
               ? 1
               : static_cast<double>(used) / static_cast<double>(config->buffer_memory);
}

class ProducerBox {
    using Need = Shelf::Need;
    using Step = History::Step;
    using Tone = Shelf::Tone;

public:
    ProducerBox(const Pad& pad, const Cast::Producer& producer)
        : pad_(pad),
          source_(pad.source),
          producer_(producer),
          state_(source_.producer(producer.node)),
          box_{producer.node, Icon::producer} {}

    Box fill(bool only_calls) && {
        if (pad_.shows(Layer::producer_code)) add_code();
        add_producer_id(pad_, box_);
        if (only_calls) {
            add_calls();
        } else if (!add_lost()) {
            if (pad_.shows(Layer::buffers)) add_buffer();
            if (pad_.shows(Layer::acks)) add_acks();
            if (pad_.shows(Layer::buffers)) add_failures();
        }
        if (state_ != nullptr && state_->alarms > 0 && pad_.shows(Layer::acks))
            box_.shelves.push_back(
                {pad_.say("Alarms: {}", state_->alarms), Need::wanted, Tone::strong});
        return std::move(box_);
    }

private:
    Card card(RecordId record, const scene::CardStyle& style, std::string state) const {
        return {.record = record,
                .style = style,
                .node = producer_.node,
                .place = producer_.node,
                .state = std::move(state)};
    }

    /// A producer's own timeouts have the code of a broker's, which would mislead.
    void add_error(core::ErrorCode error) {
        if (error != core::ErrorCode::none)
            box_.shelves.push_back({error == core::ErrorCode::request_timed_out
                                        ? pad_.say("timed out")
                                        : std::string(core::to_string(error))});
    }

    /// When the problem is their loss, they are all that matters of the producer. False: it is not.
    bool add_lost() {
        const Emphasis& emphasis = source_.emphasis;
        if (!emphasis.has_problem || !emphasis.is_at_rest) return false;
        std::vector<RecordId> lost;
        for (const Harm* harm : source_.harms)
            if (harm->kind == Harm::Kind::lost &&
                source_.text(harm->record.client) == producer_.node)
                lost.push_back(harm->record);
        if (std::ranges::none_of(lost, [&](RecordId one) { return emphasis.marked.contains(one); }))
            return false;
        box_.shelves.push_back({acked_title()});
        Card like = card({}, scene::ghost_card(pad_.theme), pad_.say("acked, but lost"));
        like.sign = HarmSign::lost;
        add_shelf(pad_.say("Of those, lost: {}", lost.size()), lost, like).tone = Tone::harm;
        return true;
    }

    void add_calls() {
        if (state_ == nullptr) return;
        box_.shelves.push_back({pad_.say("Open calls: {}", state_->errands.size())});
        box_.shelves.push_back({pad_.say("Succeeded: {}", state_->acked)});
        if (state_->failed > 0)
            box_.shelves.push_back(
                {pad_.say("{} failed", state_->failed), Need::wanted, Tone::harm});
    }

    void add_code() {
        const Need need = source_.cast.producers.size() == 1 ? Need::required : Need::wanted;
        if (auto code = producer_code(source_, producer_.node))
            box_.shelves.push_back({.title = "code", .need = need, .code = std::move(code)});
        for (std::string& setting : producer_settings(source_, producer_.node))
            box_.shelves.push_back({std::move(setting), need, Tone::strong});
    }

    void add_buffer() {
        Shelf shelf{.need = source_.cast.producers.size() <= 2 ? Need::required : Need::wanted,
                    .rows = 1,
                    .is_queue = true};
        const std::string where = pad_.say("in the buffer of {}", producer_.node);
        for (const std::string& life : producer_.lives) {
            const ProducerView* one = source_.producer(life);
            if (one == nullptr) continue;
            for (const RecordId record : buffered_records(*one))
                if (std::cmp_less(shelf.total++, Shelf::cards_max) ||
                    source_.emphasis.records.contains(record))
                    shelf.cards.push_back(card(record, pad_.waiting_style(), where));
        }
        if (const double use = state_ != nullptr ? buffer_use(source_, *state_) : 0; use >= 0.1)
            shelf.fill = use;
        shelf.title = shelf.fill >= 1 ? pad_.say("Buffer full: {}", shelf.total)
                                      : pad_.say("Buffer: {}", shelf.total);
        if (shelf.fill > 0) shelf.tone = Tone::strong;
        box_.shelves.push_back(std::move(shelf));
        if (state_ != nullptr) retry_error_ = source_.history.retry_error(*state_, source_.now());
        add_error(retry_error_);
    }

    /// Each record once, however often it took these steps. Also returns the latest error.
    std::pair<std::vector<RecordId>, core::ErrorCode> records_that(
        std::initializer_list<Step> steps) const {
        std::vector<RecordId> records;
        core::ErrorCode error = core::ErrorCode::none;
        for (const std::string& life : producer_.lives)
            for (const Step step : steps)
                for (const auto& [event, time, run] :
                     source_.history.sends.of({source_.name(life), step}, source_.now())) {
                    if (run.error != core::ErrorCode::none) error = run.error;
                    for (std::int32_t i = 0; i < run.count; ++i)
                        records.push_back({run.first.client, run.first.number + i});
                }
        std::ranges::sort(records);
        records.erase(std::ranges::unique(records).begin(), records.end());
        return {std::move(records), error};
    }

    Shelf& add_shelf(std::string title, std::span<const RecordId> records, Card like) {
        Shelf shelf{.title = std::move(title), .rows = 1, .total = std::ssize(records)};
        for (std::size_t left = records.size(); const RecordId record : records) {
            like.record = record;
            if (left-- <= Shelf::cards_max || source_.emphasis.records.contains(record))
                shelf.cards.push_back(like);
        }
        return box_.shelves.emplace_back(std::move(shelf));
    }

    std::string acked_title() const {
        const std::int64_t total = state_ != nullptr ? state_->acked : 0;
        return scene::waits_for_acks(source_.scenario, producer_.node)
                   ? pad_.say("Acked: {}", total)
                   : pad_.say("Sent: {}", total);
    }

    void add_acks() {
        if (const auto [retried, error] = records_that({Step::retried}); !retried.empty())
            add_shelf(pad_.say("Retried: {}", retried.size()), retried,
                      card({}, {pad_.theme.panel, {pad_.theme.out_of_sync, 2}, pad_.theme.ink},
                           pad_.say("retried after {}", core::to_string(error))));
        // There may be millions, so only the latest are read.
        std::vector<RecordId> acked;
        for (const auto& [event, time, run] :
             source_.history.sends.of({source_.name(producer_.node), Step::acked}, source_.now()) |
                 std::views::reverse) {
            for (std::int32_t i = run.count; i-- > 0 && acked.size() < Shelf::cards_max;)
                acked.push_back({run.first.client, run.first.number + i});
            if (acked.size() == Shelf::cards_max) break;
        }
        std::ranges::reverse(acked);
        const std::int64_t total = state_ != nullptr ? state_->acked : 0;
        Shelf& shelf =
            add_shelf(acked_title(), acked,
                      card({}, {pad_.theme.panel, {pad_.theme.good, 1.5}, pad_.theme.ink},
                           pad_.say("acked")));
        shelf.total = total;
        shelf.need = Need::optional;
        if (std::cmp_greater(total, Shelf::cards_max) || source_.cast.producers.size() > 2)
            shelf.rows = 0;
    }

    void add_failures() {
        core::ErrorCode shown = core::ErrorCode::none;
        const auto add = [&](std::initializer_list<Step> steps, std::optional<bool> is_dropped,
                             Translatable title, Translatable word, std::optional<HarmSign> sign) {
            auto [records, error] = records_that(steps);
            std::erase_if(records, [&](RecordId one) {
                return (source_.is_live && !std::ranges::binary_search(source_.undelivered, one)) ||
                       is_dropped == !std::ranges::binary_search(source_.dropped, one);
            });
            if (records.empty()) return;
            Card like = card({}, pad_.harmed_style(),
                             pad_.say("{}, {}", word.in(source_.language), producer_.node));
            like.sign = sign;
            Shelf& shelf = add_shelf(pad_.say(title, records.size()), records, like);
            shelf.tone = Tone::harm;
            if (std::ranges::any_of(
                    records, [&](RecordId one) { return source_.emphasis.marked.contains(one); }))
                shelf.need = Need::required;
            if (error != core::ErrorCode::none) shown = error;
        };
        constexpr Translatable count = msg("{} failed");
        constexpr Translatable failed = msg("failed");
        // The sandbox's scoreboard has one number for all three.
        if (source_.is_live)
            return add({Step::failed, Step::unknown, Step::dropped}, {}, count, failed,
                       HarmSign::lost);
        add({Step::dropped}, {}, msg("Buffered at exit: {}"),
            msg("in the buffer when the process ended"), {});
        add({Step::unknown}, false, msg("{} unknown"), msg("unknown outcome"), {});
        // These have the score's word, however their sends have ended.
        add({Step::failed, Step::unknown}, true, msg("{} dropped"), msg("dropped"), HarmSign::lost);
        add({Step::failed}, false, count, failed, HarmSign::lost);
        if (retry_error_ == core::ErrorCode::none) add_error(shown);
    }

    const Pad& pad_;
    const Source& source_;
    const Cast::Producer& producer_;
    const ProducerView* state_;
    Box box_;
    core::ErrorCode retry_error_ = core::ErrorCode::none;
};

}  // namespace

void add_producer_id(const Pad& pad, Box& box) {
    const ProducerView* state = pad.source.producer(box.node);
    if (!pad.shows(Layer::sequences) || state == nullptr) return;
    box.shelves.push_back(
        {state->producer_id == core::no_producer_id
             ? pad.say("No producer ID")
             : pad.say("ID {}, epoch {}", state->producer_id.value, state->producer_epoch.value),
         Shelf::Need::required, Shelf::Tone::strong});
}

std::vector<Box> producer_boxes(const Pad& pad, double foot) {
    std::vector<Box> boxes;
    for (const Cast::Producer& producer : pad.source.cast.producers) {
        const scenario::Client* client = pad.source.scenario.client(producer.node);
        const scenario::ProducerSpec* spec =
            client != nullptr && client->producer ? &*client->producer : nullptr;
        const bool only_calls = spec != nullptr && !spec->send.empty() &&
                                std::ranges::all_of(spec->send, [](const scenario::Send& send) {
                                    return send.topic.empty();
                                });
        boxes.push_back(ProducerBox(pad, producer).fill(only_calls));
        boxes.back().foot = foot;
        if (spec == nullptr || !pad.shows(Layer::effects)) continue;
        for (const scenario::DatabaseSpec& database : spec->database) {
            boxes.push_back({.shelves = {table_shelf(pad, database.topic, producer.node)}});
            if (database.write == scenario::DatabaseSpec::Write::outbox)
                boxes.back().shelves.push_back({pad.say("with an outbox"), Shelf::Need::required});
        }
    }
    return boxes;
}

}  // namespace brokerscope::sim::stage
