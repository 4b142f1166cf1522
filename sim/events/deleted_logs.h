#pragma once
// The logs of deleted topics that brokers still have. A broker learns of a deletion late, and until
// then its events name a partition that may already stand for a new topic.

#include "core/trace/events.h"

#include <cstddef>
#include <functional>
#include <map>

namespace brokerscope::sim {

class DeletedLogs {
public:
    /// Takes the next event. Returns true if it is about a log of a deleted topic.
    bool on_event(const core::trace::Event& event);
    /// Does a broker for which `counts` is true still have to delete a log?
    bool has_any_on(const std::function<bool(core::trace::Name)>& counts) const;

private:
    struct Log {
        bool is_deleted = false;  ///< its topic is
        bool is_loaded = false;   ///< by the broker's current process
        bool is_offline = false;  ///< its directory has failed, so the broker cannot delete it
    };
    /// A deleted log in a failed directory, next to the new topic's log of the same name. A restart
    /// loads both, and then removes the stray (LogManager.loadLog).
    struct Stray {
        core::Offset new_end{0};  ///< of the other log, which tells their events apart
        bool is_loaded = false;
    };
    /// A log can vanish without an event, in a wipe or in a crash during its deletion. The broker
    /// loads all logs before it registers, so what it has not loaded by then is gone.
    struct Broker {
        std::map<core::trace::Partition, Log> logs;
        bool is_loading = true;
    };

    void note_loaded(core::trace::Name node, core::trace::Partition partition);
    bool is_about_stray(const core::trace::Event& event);
    bool remove(core::trace::Name node, core::trace::Partition partition);
    bool is_deleted(core::trace::Name node, core::trace::Partition partition) const;

    std::map<core::trace::Name, Broker> brokers_;
    std::map<std::pair<core::trace::Name, core::trace::Partition>, Stray> strays_;
    std::size_t deleted_ = 0;  ///< logs with `is_deleted`
};

}  // namespace brokerscope::sim
