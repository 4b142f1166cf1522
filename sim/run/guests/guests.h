#pragma once
// Programs from outside that take part in a run. What they do comes as inputs, each with its stamp,
// and nothing else of them is visible inside: a recording of the inputs is the same run again,
// without them.

#include "core/base/time.h"
#include "core/env/network.h"
#include "core/trace/events.h"
#include "sim/run/guests/guest_topics.h"
#include "sim/scenario/scenario.h"
#include "sim/world/guest/guest_link.h"
#include "sim/world/guest/guest_witness.h"
#include "sim/world/node/world.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace brokerscope::sim {

struct GuestInput {
    enum class Kind : std::uint8_t {
        open,   ///< `program` connects to `broker`
        frame,  ///< it sends a request
        close,  ///< it closes, or its process died
        act,    ///< whoever steers the run asks for a fault
        end,    ///< nobody will come any more: the story is over
        clock   ///< the real wall clock has jumped by `gain`, as after a suspend
    };
    Kind kind = Kind::end;
    GuestLink link;
    std::string program;      ///< by its client.id
    std::size_t broker = 0;   ///< its place in the scenario
    core::SharedBytes frame;  ///< without the length in front
    std::string text;         ///< of an act: a fault as a scenario file writes it
    std::shared_ptr<const scenario::Fault> fault;  ///< and what it means
    core::Duration gain = {};
    std::size_t listener = 0;  ///< of `broker`, in the order of `Outside`
};
struct StampedGuestInput {
    core::Instant at;
    GuestInput input;
};

/// What makes a run open to the outside. Its story ends when it is told to
/// (`GuestInput::Kind::end`).
struct Outside {
    std::vector<core::Endpoint> advertised;            ///< where programs reach each broker
    std::vector<StampedGuestInput> inputs;             ///< of a recording
    std::shared_ptr<const scenario::Scenario> before;  ///< the scenario before anybody came
    /// After so many records, the server only counts them; see record_counts.h.
    std::optional<std::int64_t> history_max = std::nullopt;
    bool has_earlier_data = false;  ///< on its disks, so it can only count from the start
    /// That data is known to have every record that was acknowledged before.
    bool is_earlier_data_whole = false;
    bool ignores_file_name_case = false;
    /// Like `advertised`, for the second listener, then for the third, and so on.
    std::vector<core::Endpoint> more_advertised = {};
    std::function<void(const std::string&)> authorizer_log = {};
    std::string cluster_id = {};  ///< of a data folder; empty: that of every simulated cluster
};

/// On which port of its node a broker listens for programs from outside. Further listeners have
/// the following ports.
inline constexpr std::int32_t outside_port = 9094;

/// The client.id of the requests that a server makes itself, such as those of `write`.
inline constexpr std::string_view own_client_id = "brokerscope";

/// A client.id as it is shown: a program may call itself anything.
std::string program_name(std::string_view client_id);
/// The client of this name; one that nobody had foreseen is added.
scenario::Client& part_of_program(scenario::Scenario& scenario, const std::string& name);

class Guests {
public:
    /// `world`, `scenario` and `carrier` outlive it. `on_reader(node, group)`: a program is
    /// new, or has named the group for which it reads.
    Guests(World& world, const scenario::Scenario& scenario, GuestCarrier* carrier,
           std::function<void(core::trace::Name node, const std::string& group)> on_reader);
    ~Guests();

    /// Pre: it is no act.
    void receive(const GuestInput& input);
    void on_event(const core::trace::Event& event);

    /// Keeps nothing for each batch from now on.
    void limit_history() { is_history_limited_ = true; }
    /// The story is over: all of them are sent away.
    bool has_ended() const { return has_ended_; }
    GuestTopics& topics() { return topics_; }
    const GuestTopics& topics() const { return topics_; }
    /// Adds the programs, and the topics that they made, to what the scenario knows.
    void add_to(scenario::Scenario& scenario) const;
    /// Lines for whoever runs the programs: what the checks or the cluster cannot do for them.
    const std::vector<std::string>& advice() const { return advice_; }
    /// Does the broker at this position in the scenario accept connections?
    bool is_listening(std::size_t broker) const;
    /// The node of this connection; empty if it is closed.
    std::string name_at(GuestLink link) const;
    /// A server with a limited history has no more nodes for clients of their own.
    static constexpr std::size_t named_max = 500;
    std::size_t count() const { return programs_.size(); }
    /// Names of those that are there.
    std::vector<std::string> present() const;

private:
    struct Program {
        std::string name;
        NodeId node;
        GuestMemory memory;
        bool is_down = false;  ///< a fault took it: it is let in when the fault has ended
        std::set<GuestLink> links;
    };
    /// Carries to nobody, where there is nobody.
    class Nobody;

    Program& program(const std::string& client_id);
    void add_node(Program& program);
    std::string possible_retries(const Program& program) const;
    void open(const GuestInput& input);
    void close(GuestLink link);
    void send_away();

    World& world_;
    const scenario::Scenario& scenario_;
    std::unique_ptr<Nobody> nobody_;
    GuestCarrier& carrier_;
    std::function<void(core::trace::Name, const std::string&)> on_reader_;
    std::map<std::string, std::unique_ptr<Program>> programs_;  ///< by client.id
    std::map<GuestLink, Program*> links_;
    GuestTopics topics_;
    std::vector<std::string> advice_;
    std::vector<core::trace::ContentHash> written_;  ///< every batch that a leader has appended
    bool has_ended_ = false;
    bool has_had_client_ = false;
    bool is_history_limited_ = false;
};

}  // namespace brokerscope::sim
