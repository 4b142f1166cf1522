#pragma once
// The account as a list: one row for each record and reader, with its end and the event that
// decided it, and the harms that a picture shows. It can be asked at any moment of the run.

#include "sim/judge/account/account.h"
#include "sim/judge/view/records/harm.h"

#include <array>
#include <functional>
#include <optional>
#include <span>

namespace brokerscope::sim {

struct RecordRow {
    std::size_t entry = 0;  ///< in the report's account, which has its topic and reader
    RecordEnd end = RecordEnd::once;
    RecordId record;  ///< its number is 0 if its application never got to it
    RecordId origin;  ///< the business record, of which a result or a dead letter is a copy
    std::int32_t partition = -1;  ///< -1: it got into no batch
    core::Offset offset{-1};      ///< of its first copy, or where it was lost; -1: in no log
    core::trace::EventId sent = core::trace::no_event;
    core::trace::EventId delivered = core::trace::no_event;  ///< for the first time
    /// From this event on, it has its end. `no_event`: only the end of the run shows it.
    core::trace::EventId decided = core::trace::no_event;

    /// The row as it was after that event.
    RecordRow at(core::trace::EventId moment) const;
};

struct RecordContent {
    std::optional<std::string> key = {}, value = {};
};

struct RecordQuery {
    core::trace::EventId moment = core::trace::no_event;  ///< by default, the end of the run
    std::optional<std::string> key = {};
    std::optional<std::string> value = {};
    /// A trace has only the hashes of keys, so a query by value needs this.
    std::function<RecordContent(RecordId origin)> content_of = {};
};

class RecordList {
public:
    /// Calls `visit` for the matching rows, as they were at the query's moment, entry by entry.
    void select(const RecordQuery& query, const std::function<void(const RecordRow&)>& visit) const;
    /// Rows that differ by equal steps are stored as one range.
    std::size_t ranges() const { return ranges_.size(); }
    /// In the order in which they happened.
    std::span<const Harm> harms() const { return harms_; }

    void add(const RecordRow& row);
    /// `hashes` has those of the keys of the client's records, from record 1 on.
    void set_keys(core::trace::Name client, std::vector<std::uint64_t> hashes);
    void set_harms(std::vector<Harm> harms);
    /// Gives each harm its time. Those that only the end of the run shows happen at `last`.
    void date_harms(core::trace::EventId last,
                    const std::function<core::Instant(core::trace::EventId)>& time_of);

private:
    /// The two record numbers, the offset and the three events of a row.
    using Figures = std::array<std::uint64_t, 6>;
    struct Range {
        RecordRow first;
        Figures step = {};
        std::uint64_t count = 1;
    };
    static Figures figures_of(const RecordRow& row);
    static RecordRow row_of(const Range& range, std::uint64_t index);
    std::uint64_t key_of(RecordId record) const;

    std::vector<Range> ranges_;
    std::map<core::trace::Name, std::vector<std::uint64_t>> keys_;
    std::vector<Harm> harms_;
};

}  // namespace brokerscope::sim
