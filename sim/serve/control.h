#pragma once
// What programs that steer a server may ask for: one JSON object a line, each answered by one line.
// docs/real-clients.md shows them all.
//
//   {"do": …}            acts now; or later, with "when", "after" … of a scenario's faults
//   {"wait": {EVENT: {…}}, "nth": 2, "within": "10s"}    answered when it happens
//   {"checks": true}     the report so far
//   {"read": "orders"}   what lies in a topic
//   {"end": true}        ends the server; answered with the last report

#include "core/trace/event_sink.h"
#include "sim/run/acts_from_outside.h"
#include "sim/run/run.h"
#include "sim/serve/control_socket.h"

#include <nlohmann/json_fwd.hpp>

#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::sim {

/// The version of this language, in the greeting.
inline constexpr int control_version = 1;

class Control final : private core::trace::EventSink {
public:
    /// `run` outlives it.
    Control(std::unique_ptr<ControlSocket> socket, Run& run);
    ~Control() override;

    /// Does what was asked since the last call.
    void serve();
    /// Answers those whose event has come, or whose time is over.
    void answer_waits();
    bool wants_end() const { return !enders_.empty(); }
    /// Answers whoever asked for the end, and whoever still waits.
    void finish(const Report& report);

private:
    struct Question {
        std::int64_t from = 0;
        std::string id;       ///< as it was written; empty: none
        std::string warning;  ///< added to the response; empty: none
    };
    struct Wait {
        Question question;
        scenario::EventMatch match;
        std::int64_t left = 1;
        core::Instant until;
        std::string found;  ///< the event, as JSON
    };

    void on_event(const trace::Event& event) override;
    void take(const ControlLine& line);
    void act(const Question& question, const nlohmann::ordered_json& asked);
    void wait(const Question& question, const nlohmann::ordered_json& asked);
    void read(const Question& question, const nlohmann::ordered_json& asked);
    std::expected<scenario::Fault, std::string> fault_of(const nlohmann::ordered_json& entry) const;
    static std::string id_of(const Question& question);
    void answer(const Question& question, const std::string& fields);
    void refuse(const Question& question, const std::string& why);

    std::unique_ptr<ControlSocket> socket_;
    Run& run_;
    std::deque<Wait> waits_;
    std::vector<Question> enders_;
};

}  // namespace brokerscope::sim
