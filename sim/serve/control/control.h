#pragma once
// What programs that steer a server may ask for: one JSON object a line, each answered by one line.
// docs/reference/control.md describes the commands.

#include "sim/platform/control_channel.h"
#include "sim/run/guests/acts_from_outside.h"
#include "sim/run/run.h"

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <expected>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

class ControlWaits;
class GroupWatch;
class Server;

/// The version of this language, in the greeting.
inline constexpr int control_version = 1;

class Control final {
public:
    using Channels = std::vector<std::unique_ptr<platform::ControlChannel>>;

    /// `server` outlives it.
    Control(Channels channels, Server& server);
    ~Control();

    /// Has standard input ended, if it is one of the channels?
    bool has_lost_input();

    /// Does what was asked since the last call.
    void serve();
    /// Answers those whose event has come, or whose time is over.
    void answer_waits();
    bool wants_end() const { return !enders_.empty(); }
    /// Answers whoever asked for the end, and whoever still waits.
    void finish(const Report& report);

    struct Question {
        std::int64_t from = 0;
        std::string id = {};  ///< as it was written; empty: none
    };
    /// The fields of a response, as JSON without the braces; or why the command failed.
    using Result = std::expected<std::string, std::string>;

private:
    void take(const platform::ControlLine& line);
    Result act(const nlohmann::ordered_json& asked);
    Result offsets(const nlohmann::ordered_json& asked) const;
    void respond(const Question& question, const Result& result);

    Channels channels_;
    Run& run_;
    Server& server_;
    std::unique_ptr<GroupWatch> groups_;
    std::unique_ptr<ControlWaits> waits_;
    std::vector<Question> enders_;
};

}  // namespace brokerscope::sim
