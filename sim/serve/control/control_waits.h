#pragma once
// The `wait` commands of the control socket that have no response yet.

#include "core/trace/event_sink.h"
#include "sim/judge/trace/trace_store.h"
#include "sim/serve/control/control.h"
#include "sim/serve/control/group_watch.h"

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <deque>
#include <expected>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::sim {

class ControlWaits final : private core::trace::EventSink {
public:
    /// Both outlive it.
    ControlWaits(Run& run, GroupWatch& groups);
    ~ControlWaits() override;
    ControlWaits(const ControlWaits&) = delete;
    ControlWaits& operator=(const ControlWaits&) = delete;

    std::expected<void, std::string> add(const Control::Question& question,
                                         const nlohmann::ordered_json& asked);
    /// Those whose event has come, or whose time is over.
    std::vector<std::pair<Control::Question, Control::Result>> take_finished();
    std::vector<Control::Question> take_all();
    /// This connection has closed.
    void forget(std::int64_t from);

private:
    struct Wait {
        Control::Question question;
        core::Instant until;
        // For an event.
        std::optional<scenario::EventMatch> match = std::nullopt;
        std::int64_t left = 1;
        std::string found = {};  ///< as JSON
        // For a group to catch up. Without topics, on those for which it has offsets.
        std::string group = {};
        std::vector<std::string> topics = {};
    };
    struct History {
        /// Encoded, they take a tenth of the memory.
        std::deque<std::shared_ptr<const TraceChunk>> chunks;
        std::unique_ptr<TraceStore> latest;
        std::optional<trace::EventId> last_dropped;
    };

    void on_event(const trace::Event& event) override;
    void count(Wait& wait, const trace::Event& event);
    std::expected<void, std::string> set_event(Wait& wait, const nlohmann::ordered_json& asked);
    std::expected<void, std::string> look_back(Wait& wait, const scenario::EventMatch& match,
                                               const nlohmann::ordered_json& since);
    std::expected<void, std::string> set_group(Wait& wait, const nlohmann::ordered_json& asked);
    std::string why_behind(const Wait& wait);

    Run& run_;
    GroupWatch& groups_;
    std::deque<Wait> waits_;
    std::vector<History> history_;  ///< by kind of event
    core::Instant next_look_{0};    ///< at the groups
};

}  // namespace brokerscope::sim
