// Consumers with the records in their memory and their threads, and services. See boxes.h.

#include "sim/picture/stage/board/boxes.h"
#include "sim/scenario/transactions.h"

#include <fmt/ranges.h>

namespace brokerscope::sim::stage {
namespace {

class ReaderBoxes {
    using Need = Shelf::Need;
    using Tone = Shelf::Tone;

public:
    ReaderBoxes(const Pad& pad, const Cast::Reader& reader, bool is_crowded)
        : pad_(pad),
          source_(pad.source),
          reader_(reader),
          partitions_(source_.partitions()),
          need_(is_crowded ? Need::optional : Need::required) {
        std::erase_if(partitions_,
                      [&](trace::Partition one) { return !source_.reads(reader, one); });
        // The records of other partitions can have the same numbers as those of the zoomed one.
        if (const auto zoom = source_.emphasis.zoom; zoom && source_.reads(reader, *zoom))
            partitions_ = {*zoom};
        if (const auto* spec = source_.spec(reader); spec != nullptr && spec->process.given)
            process_ = &spec->process;
    }

    void add_to(std::vector<Box>& boxes) const {
        if (reader_.members.empty()) return;
        for (const std::string& node : reader_.members) boxes.push_back(member(node));
        add_offsets(boxes.back());
        if (stores()) boxes.push_back({.shelves = {input_table()}});
        if (process_ != nullptr && process_->sink) boxes.push_back(database(*process_->sink));
        Shelf handled = handled_shelf(pad_, reader_, partitions_);
        const bool is_outside = process_ != nullptr && !process_->effect.empty();
        if (is_outside)
            handled.entity = fmt::format("effect:{}@{}", process_->effect, reader_.members.front());
        if (is_outside || reader_.members.size() > 1) boxes.emplace_back();
        boxes.back().shelves.push_back(std::move(handled));
    }

private:
    bool stores() const {
        return process_ != nullptr && process_->commit.when == scenario::Commit::When::stored;
    }

    Card card(const History::Delivery& one, const scene::CardStyle& style,
              std::string state) const {
        const std::string node = source_.text(one.node);
        return {.record = one.record,
                .style = style,
                .node = node,
                .entity = fmt::format("record:{}@{}#{}", source_.text(one.partition), node,
                                      one.offset.value),
                .place = node,
                .state = std::move(state)};
    }

    Box member(const std::string& node) const {
        Box box{.node = node,
                .icon = Icon::consumer,
                .group = reader_.title.empty() ? nullptr : &reader_};
        if (pad_.shows(Layer::consumer_code))
            if (auto code = consumer_code(source_, node))
                box.shelves.push_back({.title = "code", .need = need_, .code = std::move(code)});
        const bool is_bystander = source_.emphasis.is_bystander(node);
        if (!is_bystander || reader_.members.size() > 1) add_assignment(box);
        add_producer_id(pad_, box);
        if (const scenario::Client* client = source_.scenario.client(node);
            client != nullptr && pad_.shows(Layer::transactions))
            box.shelves.push_back(
                {scenario::reads_committed(*client) ? "read_committed" : "read_uncommitted",
                 process_ != nullptr ? Need::optional : Need::wanted});
        if (process_ != nullptr && !stores() && pad_.shows(Layer::effects) && !code_tells_all(box))
            add_memory(box);
        if (!is_bystander) add_errors(box);
        return box;
    }

    /// The code's status names the one record that such a consumer can have in memory.
    bool code_tells_all(const Box& box) const {
        return !box.shelves.empty() && box.shelves.front().code && process_->threads == 1 &&
               !process_->hands_over && polls_one_record(*source_.spec(reader_));
    }

    std::string lock_text(const SharedRecords& one) const {
        return pad_.say("Lock: {} s left, delivery {}", one.seconds_left(source_.time),
                        one.deliveries);
    }

    void add_cards(Shelf& shelf, trace::Partition partition, const SharedRecords& locked) const {
        const ReplicaView* log = source_.view.log_of(partition);
        for (core::Offset offset = locked.first;
             log != nullptr && offset < locked.end && shelf.cards.size() < Shelf::cards_max;
             offset = offset + 1) {
            const LogBatch* batch = batch_at(*log, offset);
            if (batch == nullptr || batch->control) continue;
            const std::string node = source_.text(locked.client);
            if (const auto record = source_.record_in(partition, *batch, offset))
                shelf.cards.push_back(
                    {.record = *record,
                     .style = pad_.waiting_style(),
                     .node = node,
                     .entity = fmt::format("record:{}@{}#{}", source_.text(partition), node,
                                           offset.value),
                     .place = node,
                     .state = lock_text(locked)});
        }
    }

    /// The effects layer has its own cards.
    int lock_rows() const { return pad_.shows(Layer::effects) ? 0 : 1; }

    /// The title is about the lock that expires first.
    std::optional<Shelf> locks_of(const GroupView& group, trace::Name member) const {
        Shelf shelf{.rows = lock_rows()};
        core::Instant first = core::Instant::never();
        for (const GroupPartitionView& partition : group.partitions)
            for (const SharedRecords& one : partition.share.records) {
                if (one.state != SharedRecords::State::locked || one.client != member) continue;
                const std::size_t place = shelf.cards.size();
                if (shelf.rows > 0) add_cards(shelf, partition.partition, one);
                if (one.expires >= first) continue;
                first = one.expires;
                shelf.title = place == shelf.cards.size()
                                  ? lock_text(one)
                                  : pad_.say("Lock on {}: {} s, delivery {}",
                                             source_.label(shelf.cards[place].record),
                                             one.seconds_left(source_.time), one.deliveries);
            }
        if (shelf.title.empty()) return std::nullopt;
        return shelf;
    }

    void add_assignment(Box& box) const {
        const GroupView* group = source_.group(reader_);
        const NodeView* node = source_.node(box.node);
        const scenario::ConsumerSpec* spec = source_.spec(reader_);
        if (group == nullptr || node == nullptr || (spec != nullptr && !spec->assign.empty()) ||
            (node->state != ProcessState::up && node->state != ProcessState::paused))
            return;
        std::vector<std::string> owned;
        trace::Name topic;
        for (const GroupPartitionView& one : group->partitions)
            if (one.assigned == node->name)
                owned.push_back(std::exchange(topic, one.partition.topic) == one.partition.topic
                                    ? fmt::to_string(one.partition.index)
                                    : source_.text(one.partition));
        const bool is_member =
            std::ranges::count(group->members, node->name, &MemberView::client) > 0;
        if (!is_member)
            box.shelves.push_back({pad_.say("Not in the group"), Need::wanted, Tone::strong});
        // Locks belong to the share session, which can outlast the membership.
        if (auto locks = locks_of(*group, node->name))
            box.shelves.push_back(*std::move(locks));
        else if (!is_member)
            return;
        else if (reader_.is_share)
            box.shelves.push_back({.title = pad_.say("No locks"), .rows = lock_rows()});
        else if (owned.empty())
            box.shelves.push_back({pad_.say("No partition")});
        else if (reader_.members.size() > 1 || source_.partitions().size() > 1)
            box.shelves.push_back({pad_.say("Owns {}", fmt::format("{}", fmt::join(owned, ", "))),
                                   reader_.members.size() > 1 ? Need::wanted : Need::optional});
    }

    void add_memory(Box& box) const {
        constexpr std::int32_t threads_max = 4;
        Shelf memory{.need = need_, .rows = 1, .is_queue = true};
        std::vector<Shelf> threads;
        if (process_->threads > 1 && process_->threads <= threads_max &&
            reader_.members.size() == 1)
            for (std::int32_t i = 1; i <= process_->threads; ++i)
                threads.push_back({.title = pad_.say("Thread {}", i), .need = need_, .rows = 1});
        const auto all = source_.history.polled.of(source_.name(box.node), source_.now());
        const std::size_t recent = all.size() - std::min(all.size(), Shelf::cards_max);
        for (const auto& entry :
             all.subspan(all.empty() ? 0 : std::min(all.back().value.oldest, recent))) {
            const History::Polled& one = entry.value;
            const bool is_taken = one.taken <= source_.now();
            const bool is_gone = one.gone <= source_.now();
            const auto worker = static_cast<std::size_t>(one.delivery.worker);
            const bool has_thread = is_taken && worker < threads.size();
            if (!has_thread &&
                (is_gone || std::cmp_greater_equal(memory.total++, Shelf::cards_max)))
                continue;
            (has_thread ? threads[worker] : memory)
                .cards.push_back(is_gone    ? card(one.delivery, scene::idle_card(pad_.theme),
                                                   pad_.say("this thread had it earlier"))
                                 : is_taken ? card(one.delivery,
                                                   {pad_.member_style(box.node).fill,
                                                    {pad_.theme.ink, 2, scene::Dash::dashed},
                                                    pad_.theme.on_light},
                                                   pad_.say("being processed"))
                                            : card(one.delivery, pad_.waiting_style(),
                                                   pad_.say("polled, not processed")));
        }
        memory.title = pad_.say("In memory: {}", memory.total);
        if (threads.empty() && source_.condition(box.node).empty())
            memory.when_empty = pad_.say("No record to process");
        box.shelves.push_back(std::move(memory));
        std::ranges::move(threads, std::back_inserter(box.shelves));
    }

    void add_errors(Box& box) const {
        const trace::Name node = source_.name(box.node);
        for (const ConsumedView& read : source_.view.consumed()) {
            if (read.node != node || !read.failing) continue;
            const core::Offset offset = *read.failing;
            const ReplicaView* log = source_.view.log_of(read.partition);
            const LogBatch* batch = log != nullptr ? batch_at(*log, offset) : nullptr;
            if (const auto record = batch != nullptr
                                        ? source_.record_in(read.partition, *batch, offset)
                                        : std::nullopt)
                box.shelves.push_back(
                    {pad_.say("{} failed ×{}", source_.label(*record), read.tries), Need::wanted,
                     Tone::strong});
        }
        if (const auto error =
                source_.history.commit_errors.value_or(node, source_.now(), core::ErrorCode::none);
            error != core::ErrorCode::none)
            box.shelves.push_back({pad_.say("Commit failed: {}", core::to_string(error)),
                                   Need::wanted, Tone::strong});
    }

    /// With several members, it would seem to be about the last one. The logs show it too.
    void add_offsets(Box& box) const {
        if (source_.group(reader_) == nullptr || reader_.is_share ||
            !pad_.shows(Layer::watermarks) || reader_.members.size() > 1)
            return;
        std::vector<std::int64_t> offsets;
        std::int64_t lag = 0;
        for (const trace::Partition partition : partitions_)
            if (const auto offset = source_.committed(reader_, partition)) {
                offsets.push_back(offset->value);
                lag += source_.lag(reader_, partition);
            }
        box.shelves.push_back({offsets.empty() ? pad_.say("No offset committed")
                               : offsets.size() == 1
                                   ? pad_.say("Committed {}, lag {}", offsets.front(), lag)
                                   : pad_.say("Lag {}", lag),
                               offsets.size() == 1 ? Need::optional : Need::wanted});
    }

    Shelf input_table() const {
        Shelf shelf{.need = Need::required,
                    .tone = Tone::strong,
                    .rows = 1,
                    .entity = "mark:table:input@" + reader_.name};
        std::int64_t open = 0;
        for (const std::string& node : reader_.members) {
            const auto all = source_.history.polled.of(source_.name(node), source_.now());
            shelf.total += std::ssize(all);
            for (std::size_t left = all.size(); const auto& entry : all) {
                const bool is_done = entry.value.gone <= source_.now();
                open += is_done ? 0 : 1;
                if (left-- <= Shelf::cards_max)
                    shelf.cards.push_back(
                        card(entry.value.delivery,
                             is_done ? scene::idle_card(pad_.theme) : pad_.waiting_style(),
                             is_done ? pad_.say("stored and processed")
                                     : pad_.say("stored, not processed")));
            }
        }
        shelf.title = pad_.say("Input table, unfinished: {}", open);
        return shelf;
    }

    Box database(const scenario::Sink& sink) const {
        Box box{.shelves = {table_shelf(pad_, sink.table, reader_.members.front(), sink.ttl)}};
        Shelf found{.rows = 1};
        for (const trace::Partition partition : partitions_) {
            const auto all =
                source_.history.recognized.of({reader_.name, partition}, source_.now());
            found.total += std::ssize(all);
            for (const auto& entry : all.last(std::min(all.size(), Shelf::cards_max)))
                found.cards.push_back(card(entry.value, scene::idle_card(pad_.theme),
                                           pad_.say("found in the table, and not repeated")));
        }
        found.title = pad_.say("Duplicates caught: {}", found.total);
        if (found.total > 0) box.shelves.push_back(std::move(found));
        return box;
    }

    const Pad& pad_;
    const Source& source_;
    const Cast::Reader& reader_;
    std::vector<trace::Partition> partitions_;
    Need need_;                                   // of a member's own records
    const scenario::Process* process_ = nullptr;  // null: it only polls
};

Box service_box(const Pad& pad, const scenario::Service& service) {
    const auto all = pad.source.view.services();
    const auto found = std::ranges::find(all, pad.source.name(service.id), &ServiceView::node);
    const ServiceView counts = found != all.end() ? *found : ServiceView{};
    // Open calls include those in flight and those that are being rejected.
    const auto waiting = std::min<std::int64_t>(counts.open, service.queue);
    Box box{service.id, Icon::broker};
    box.shelves.push_back({pad.say("Waiting: {} of {}", waiting, service.queue)});
    box.shelves.push_back({effect_title(pad, service.effect, counts.done), Shelf::Need::required,
                           Shelf::Tone::strong});
    if (counts.refused > 0)
        box.shelves.push_back(
            {pad.say("Rejected: {}", counts.refused), Shelf::Need::wanted, Shelf::Tone::harm});
    return box;
}

}  // namespace

std::vector<Box> consumer_boxes(const Pad& pad) {
    const Cast& cast = pad.source.cast;
    std::size_t members = 0;
    for (const Cast::Reader& reader : cast.readers) members += reader.members.size();
    std::vector<Box> boxes;
    for (const Cast::Reader& reader : cast.readers)
        ReaderBoxes(pad, reader, members > 2 || cast.readers.size() > 1).add_to(boxes);
    for (const std::string& name : cast.services)
        if (const scenario::Service* service = pad.source.scenario.service(name))
            boxes.push_back(service_box(pad, *service));
    return boxes;
}

}  // namespace brokerscope::sim::stage
