#pragma once
// What is written into a record's cell: its number, and in front of it as much of its maker's name
// as is needed to tell makers apart.

#include "sim/language/catalog.h"
#include "sim/picture/scene/drawing/sketch.h"
#include "sim/picture/scene/moment.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace brokerscope::sim::scene {

/// A dead letter is shown as the record that it forwards. A processor's result is its own record.
RecordId shown_as(RecordId record, const scenario::Scenario& scenario, const TraceIndex& index,
                  const trace::NameTable& names);

class RecordLabels {
public:
    /// With a `topic`, only its clients have to be told apart.
    explicit RecordLabels(const scenario::Scenario& scenario, std::string_view topic = {});
    /// Also knows which records are dead letters. `moment` outlives it.
    explicit RecordLabels(const Moment& moment, std::string_view topic = {})
        : RecordLabels(moment.scenario, topic) {
        moment_ = &moment;
    }

    /// `3`, or `s3` if several clients produce. `NAME-v2`, which replaces `NAME`, has `b3`.
    std::string of(std::string_view client, std::int64_t number) const;
    std::string of(const RecordId& record, const trace::NameTable& names) const {
        const RecordId shown = moment_ == nullptr
                                   ? record
                                   : shown_as(record, moment_->scenario, moment_->index, names);
        return of(names.text(shown.client), shown.number.value);
    }

private:
    void tell_apart();

    const Moment* moment_ = nullptr;
    std::vector<std::pair<std::string, std::string>> prefixes_;  // by client
};

/// A side effect's name in a language, if it is one of the library's; else as it is written.
std::string effect_name(std::string_view effect, std::string_view language);

/// A place in a replica's log, with what is there.
struct LogCell {
    core::Offset offset;
    std::optional<RecordId> record;  ///< none: a control record, or nobody knows
    bool control = false;
    bool again = false;  ///< the log has this record at a lower offset too
    bool tombstone = false;
};

/// The cells [from, to) of a log; offsets that it does not hold are left out.
std::vector<LogCell> cells_of(const ReplicaView& replica, core::Offset from, core::Offset to,
                              const TraceIndex& index);

inline constexpr Translatable tombstone_words = msg("tombstone: no value");
/// A circle that is struck through, on the corner of a tombstone's cell.
void draw_tombstone(Sketch& sketch, const Rect& cell, const Theme& theme, double line);

/// The place of a record that retention, compaction or DeleteRecords has taken: crossed out.
void draw_deleted(Sketch& sketch, const Rect& cell, const Theme& theme, double line);

}  // namespace brokerscope::sim::scene
