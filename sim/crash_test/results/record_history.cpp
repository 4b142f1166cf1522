#include "sim/crash_test/results/record_history.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::crash_test {

namespace {

/// `one` as a step of the record itself, if it is one. Of the commits, only the first is.
std::optional<Happening> own_step(const Happening& one, const RecordHistory& record,
                                  bool is_committed) {
    if (one.kind == Happening::Kind::send) {
        const InputRecord named{.record = {.value = record.name}};
        Happening send = one;
        std::erase_if(send.contents, [&](const std::string& text) {
            return !text.contains(record.name) ||
                   !inputs_of({text}, std::span(&named, 1), "value").front();
        });
        return send.contents.empty() ? std::nullopt : std::optional(std::move(send));
    }
    if (!record.input ||
        one.partition != core::TopicPartition{record.input->topic, record.input->record.partition})
        return std::nullopt;
    const std::int64_t offset = record.input->offset;
    const bool is_own =
        (one.kind == Happening::Kind::fetch && one.fate == Happening::Fate::served &&
         one.from <= offset && offset < one.to) ||
        (one.kind == Happening::Kind::commit && one.to > offset && !is_committed);
    return is_own ? std::optional(one) : std::nullopt;
}

/// Does it tell more about the record after the steps so far?
bool is_context(const Happening& one, const RecordHistory& record) {
    using Kind = Happening::Kind;
    const bool is_open = record.next(Kind::commit) == nullptr;
    const Happening* send = record.last(Kind::send);
    const bool is_held = record.next(Kind::fetch) != nullptr || send != nullptr;
    const Happening* end = record.last(Kind::end);
    switch (one.kind) {
        case Kind::fault: return true;
        case Kind::end:
            return is_held &&
                   (is_open || record.next(Kind::end, record.next(Kind::commit)) == nullptr);
        case Kind::join:
            // A consumer commits before it rejoins.
            return is_held && (is_open || record.steps.back().kind == Kind::commit) &&
                   record.steps.back().kind != Kind::join &&
                   (end == nullptr || record.next(Kind::fetch, end) != nullptr);
        case Kind::offsets_in_transaction:
            return is_held && is_open && record.steps.back().kind != one.kind;
        case Kind::deduplicated: return send != nullptr && send->partition == one.partition;
        case Kind::position:
            return record.input && one.partition.topic == record.input->topic &&
                   one.partition.partition == record.input->record.partition &&
                   one.from > record.input->offset && record.next(Kind::position) == nullptr;
        default: return false;
    }
}

}  // namespace

const Happening* RecordHistory::next(Happening::Kind kind, const Happening* from) const {
    const auto begin = steps.begin() + (from == nullptr ? 0 : from - steps.data() + 1);
    const auto found = std::ranges::find(begin, steps.end(), kind, &Happening::kind);
    return found == steps.end() ? nullptr : &*found;
}

const Happening* RecordHistory::last(Happening::Kind kind) const {
    for (const Happening& one : std::views::reverse(steps))
        if (one.kind == kind) return &one;
    return nullptr;
}

const Happening* RecordHistory::skipping_start() const {
    const Happening* position = next(Happening::Kind::position);
    const Happening* commit = next(Happening::Kind::commit);
    return position != nullptr && (commit == nullptr || position < commit) ? position : nullptr;
}

void follow(RecordHistory& record, const std::vector<Happening>& history) {
    // A send that is retried for a long time would fill the page.
    constexpr std::size_t steps_max = 200;
    for (const Happening& one : history) {
        auto step = own_step(one, record, record.next(Happening::Kind::commit) != nullptr);
        if (!step && is_context(one, record)) step = one;
        if (!step) continue;
        const Happening* before = record.steps.empty() ? nullptr : &record.steps.back();
        if (before != nullptr && before->kind == step->kind && before->text == step->text &&
            before->fate == Happening::Fate::rejected && step->fate == before->fate)
            record.steps.pop_back();
        record.steps.push_back(*std::move(step));
        if (record.steps.size() > steps_max) return record.steps.clear();
    }
}

}  // namespace brokerscope::sim::crash_test
