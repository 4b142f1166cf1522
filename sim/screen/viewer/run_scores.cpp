#include "sim/screen/viewer/run_scores.h"

#include "core/base/assert.h"

#include <algorithm>
#include <map>
#include <ranges>

namespace brokerscope::sim {

namespace {

constexpr std::size_t checkpoint_moves = 1024;

/// A business record, summed up over all its copies and readers.
struct RecordCourse {
    trace::EventId sent = trace::no_event;
    trace::EventId done{0};  ///< for its last reader; `no_event`: one still waits
    trace::EventId lost = trace::no_event;
    bool was_delivered = false;
    std::optional<Score> flaw = {};

    void add(const RecordRow& row, trace::EventId last) {
        const RecordClass kind = class_of(row.end);
        const bool is_done = is_delivered(row.end) || row.delivered != trace::no_event;
        const bool waits =
            !is_done && (kind == RecordClass::waiting || kind == RecordClass::unknown);
        const trace::EventId event =
            waits ? trace::no_event : std::min({row.delivered, row.decided, last});
        sent = std::min({sent, row.sent, event});
        done = std::max(done, event);
        was_delivered = was_delivered || is_done;
        if (is_done || waits) return;
        // Whether any other row is a loss is for the harms to say: a retry group may make up for
        // it.
        if (kind == RecordClass::removed)
            flaw = std::min(flaw.value_or(Score::removed), Score::removed);
        else if (row.end == RecordEnd::bypassed)
            flaw = flaw.value_or(Score::skipped);
        else if (kind != RecordClass::lost && kind != RecordClass::skipped)
            flaw = Score::failed;
    }

    Score at(trace::EventId event) const {
        if (lost <= event) return Score::lost;
        if (event < done) return Score::waiting;
        return flaw.value_or(was_delivered ? Score::processed : Score::skipped);
    }
};

trace::EventId last_event_of(const Recording& recording) {
    TraceReader reader(recording.store());
    return reader.size() == 0 ? trace::EventId{0} : reader.at(reader.size() - 1).id;
}

}  // namespace

RunScores::RunScores(const Recording& recording)
    : RunScores(recording.records(), recording.report().account, last_event_of(recording)) {}

RunScores::RunScores(const RecordList& records, const Account& account, trace::EventId last,
                     const std::set<std::string>& ignored_readers)
    : harms_(records.harms()) {
    std::map<trace::Name, std::vector<RecordCourse>> courses;  // by client and number
    const auto course_of = [&](RecordId record) -> RecordCourse& {
        std::vector<RecordCourse>& own = courses[record.client];
        const auto number = static_cast<std::size_t>(record.number.value);
        if (own.size() <= number) own.resize(number + 1);
        return own[number];
    };
    records.select({}, [&](const RecordRow& row) {
        if (row.origin.number.value > 0 && !ignored_readers.contains(account[row.entry].reader))
            course_of(row.origin).add(row, last);
    });
    for (const Harm& harm : harms_) {
        if (!harm.is_loss() || harm.origin.number.value < 0) continue;
        RecordCourse& course = course_of(harm.origin);
        course.lost = std::min(course.lost, harm.since);
        course.sent = std::min(course.sent, harm.since);
    }
    for (const auto& [client, all] : courses)
        for (RecordId record{client, trace::RecordNumber{0}}; const RecordCourse& course : all) {
            std::array events{course.sent, course.done, course.lost};
            std::ranges::sort(events);
            Score now = Score::sent;
            for (const trace::EventId event : events)
                if (const Score next = course.at(event);
                    event >= course.sent && event != trace::no_event && next != now)
                    moves_.push_back({event, std::exchange(now, next), next, record});
            ++record.number.value;
        }
    std::ranges::stable_sort(moves_, {}, &Move::event);
    Scores scores{.has_readers = std::ranges::any_of(account, [](const AccountEntry& entry) {
                      return entry.work != AccountEntry::Work::written;
                  })};
    for (std::size_t i = 0; i <= moves_.size(); ++i) {
        if (i % checkpoint_moves == 0) checkpoints_.push_back(scores);
        if (i < moves_.size()) apply(moves_[i], scores);
    }
}

void RunScores::apply(const Move& move, Scores& scores) {
    scores[move.from] += move.from == Score::sent ? 1 : -1;
    ++scores[move.to];
    ASSERT(scores[move.from] >= 0, "a record leaves a term that it is not in");
}

Scores RunScores::at(trace::EventId event) const {
    const auto end = static_cast<std::size_t>(
        std::ranges::upper_bound(moves_, event, {}, &Move::event) - moves_.begin());
    Scores scores = checkpoints_[end / checkpoint_moves];
    for (std::size_t i = end - (end % checkpoint_moves); i < end; ++i) apply(moves_[i], scores);
    const HarmCounts harm = count_harm(harms_, event);
    scores[Score::duplicated] = harm.duplicated;
    scores[Score::out_of_order] = harm.out_of_order;
    return scores;
}

std::optional<Score> RunScores::term_of(RecordId record, trace::EventId event) const {
    for (const Move& move : moves_ | std::views::reverse)
        if (move.event <= event && move.record == record) return move.to;
    return std::nullopt;
}

std::vector<RecordId> RunScores::records_in(Score score, trace::EventId event) const {
    std::vector<RecordId> records;
    std::map<RecordId, Score> terms;
    for (const Move& move : moves_) {
        if (move.event > event) break;
        if (move.from == Score::sent) records.push_back(move.record);
        terms[move.record] = move.to;
    }
    if (score != Score::sent)
        std::erase_if(records, [&](RecordId record) { return terms[record] != score; });
    return records;
}

}  // namespace brokerscope::sim
