#pragma once
// What a broker's disk is like at the cursor, for a picture of it.
//
// It is found on the engine's thread, by a second run of what is open
// (sim/session/inspect/disk_look.h). Until the answer is there the last known state before the
// cursor is shown, never a later one.

#include "gui/engine/engine.h"
#include "gui/engine/playback.h"
#include "sim/session/inspect/disk_look.h"

#include <QObject>

#include <map>
#include <memory>
#include <optional>
#include <utility>

namespace brokerscope::gui {

class DiskWatch : public QObject {
    Q_OBJECT
public:
    /// `engine` outlives it.
    explicit DiskWatch(Engine& engine, QObject* parent = nullptr)
        : QObject(parent), engine_(engine) {}

    /// From now on `view` is about this. `changed` follows if more has to be found out.
    void ask(const RecordingPtr& recording, const sim::DiskPlace& place, const Position& position);
    /// The second run, and all that is known, are let go.
    void forget();
    /// Null: nothing is known yet. Valid until the next call, or `changed`.
    const sim::DiskView* view() const;

Q_SIGNALS:
    void changed();

private:
    struct Asked {
        RecordingPtr recording;
        sim::DiskPlace place;
        Position position;
        friend bool operator==(const Asked&, const Asked&) = default;
    };
    using Moment = std::pair<core::Instant, std::uint64_t>;  ///< and the event's number
    static Moment momentOf(const Position& position) {
        return {position.time, position.event.value + 1};  // before the first: 0
    }
    void find();
    void keep(const Asked& asked, std::optional<sim::DiskView> found);

    Engine& engine_;
    std::shared_ptr<sim::DiskLook> look_;  ///< of the recording; used by jobs, one after another
    std::optional<Asked> asked_;
    std::optional<Asked> under_way_;
    JobId job_ = 0;
    std::map<Moment, sim::DiskView> known_;  ///< of the place that was asked for
};

}  // namespace brokerscope::gui
