#pragma once
// The state of nodes, links, partitions and groups at one moment of a trace, as far as it can keep
// something waiting. Internal to this module.

#include "sim/events/roles.h"
#include "sim/judge/trace/trace_store.h"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace brokerscope::sim::cause {

class Situation {
public:
    /// An event that started a condition, and the fault that directly caused it.
    struct Mark {
        trace::EventId event = trace::no_event;
        std::optional<std::int32_t> fault;
    };
    struct Job {
        trace::Partition partition;
        std::int64_t offset = 0;
        trace::EventId event = trace::no_event;
    };
    struct Request {
        trace::Message message;
        trace::EventId event = trace::no_event;
        std::int32_t incarnation = 0;  ///< of the receiver; a later one never responds
        bool is_answered = false;      ///< its response is on the way
    };
    /// The next offset that a consumer polls, and the next that it starts to process.
    struct Cursor {
        core::Offset polled, taken;
    };
    struct Node {
        bool runs = false;
        std::int32_t incarnation = 0;
        Mark changed;    ///< its last start, stop or crash
        Mark kept_down;  ///< by a second fault, which found it down
        std::optional<Mark> paused;
        std::optional<core::ErrorCode> stopped_by;
        trace::EventId disk_failure = trace::no_event;
        bool is_fenced = true;           ///< a broker, in the controller's view
        bool is_back = false;            ///< a broker, unfenced since it last started
        bool is_active = false;          ///< a controller
        std::int32_t registrations = 0;  ///< requests since it last started
        bool has_sent_batch = false;
        trace::Name asked_for_coordinator;  ///< until it sends a request to its group

        bool is_off = false;               ///< its machine has no power
        std::set<trace::Name> refused_by;  ///< since its last Metadata response

        bool owes_commit = false;  ///< synchronously, for records that it has processed
        std::int64_t pending = 0;  ///< records without a result
        trace::Name
            asked_for_id;  ///< the broker of its last InitProducerId request, until it has one
        std::map<trace::Partition, Cursor> cursors;
        trace::EventId committing = trace::no_event;  ///< a commit that blocks the consumer
        trace::EventId ending = trace::no_event;      ///< its transaction
        std::set<trace::Partition> written;           ///< in that transaction
        std::vector<Request> unanswered;              ///< of a client, oldest first
        std::map<std::int32_t, Job> jobs;             ///< by worker
        std::map<trace::Partition, Job> failing;
        std::set<trace::Partition> revoked;
        std::map<trace::Name, Request> fetches;          ///< of a follower: unanswered, by leader
        std::map<trace::Name, trace::EventId> heard_by;  ///< the last fetch that each leader got
        std::map<trace::Partition, std::pair<core::Offset, trace::EventId>> appended;  ///< last
        std::map<trace::Partition, trace::Name> known_leaders, read_replicas;
        std::map<trace::Partition, trace::Name> sent_to;  ///< its last batch

        std::map<trace::Partition, core::LeaderEpoch> epochs;  ///< of a broker's replicas
        std::map<trace::Partition, std::pair<core::ErrorCode, trace::EventId>> retrying;
        core::Instant throttled_until;
        trace::Name throttled_by;
        trace::EventId throttled = trace::no_event;
        core::Instant last_heartbeat;       ///< with the consumer protocol
        std::int32_t rapid_heartbeats = 0;  ///< in a row, each right after the one before
    };
    struct Log {
        trace::Name leader;  ///< in the controller's view; empty: none
        std::vector<trace::Name> isr;
        std::set<trace::Name> replicas;
        trace::EventId elected = trace::no_event, isr_changed = trace::no_event;
        trace::EventId held_back = trace::no_event;  ///< its last stable offset, by a transaction
        core::Offset end, hw, lso;                   ///< of its leader
        Mark deleted = {};
        std::set<trace::Name> removed_unheard =
            {};  ///< from the ISR, which its leader does not know
    };
    struct Transaction {
        trace::EventId decided = trace::no_event;
        core::Instant opened;
        std::set<trace::Partition> partitions;
    };
    struct Member {
        trace::Name client;
        std::int32_t incarnation = 0;
    };
    struct Group {
        std::map<trace::Name, Member> members;
        std::map<trace::Partition, trace::Name> assigned;  ///< members, in the coordinator's view
        std::map<trace::Partition, trace::Name> holders;   ///< clients, in their own view
        trace::EventId rebalancing = trace::no_event;
        bool was_empty = false;  ///< when that rebalance started
        core::Instant last_join;
        Mark lost_handshake;  ///< a lost JoinGroup response with a new member ID

        bool is_syncing = false;               ///< the join phase of this rebalance is over
        std::map<trace::Name, Member> stored;  ///< the members after the last complete rebalance
    };
    /// An active fault that affects traffic between two sets of nodes, or slows the nodes `a`.
    struct Obstacle {
        enum class Kind : std::uint8_t { link, isolation, slowness, messages, unknown_link };
        Kind kind = Kind::link;
        Mark mark;
        std::vector<trace::Name> a, b;
        std::optional<trace::Message> message;  ///< `messages`: the last one that it hit
        bool is_single = false;                 ///< it ends with that message
    };

    /// An attempt to connect that timed out. No event marks its start, which is `from` or later.
    struct Connecting {
        /// The default of socket.connection.setup.timeout.max.ms, with its jitter.
        static constexpr core::Duration longest = core::seconds(36);
        static constexpr core::Duration first =
            core::seconds(12);  ///< likewise, of a first attempt

        trace::Name broker;
        core::Instant from, to;
        trace::EventId event = trace::no_event;
        std::optional<std::int32_t> fault = std::nullopt;  ///< the first that silenced the broker
        /// One that did so before `from`. Other connections between the two may have worked since.
        std::optional<std::int32_t> earlier_fault = std::nullopt;
    };
    /// By client, in order. Only a pass over the whole trace can fill this.
    std::map<trace::Name, std::vector<Connecting>> failed_attempts;
    /// Likewise, by broker: from when on the producer that waits has no connection, and no attempt
    /// to make one ends.
    std::map<trace::Name, core::Instant> disconnected;
    /// Likewise, when each client waited for its own disk: the start of each time, by its end.
    std::map<trace::Name, std::map<core::Instant, core::Instant>> syncing;
    /// Likewise, the clients that join the group that waits.
    std::map<core::Instant, trace::Name> joins;
    /// Likewise, by client: when it learns of which leader for the partition of the stall.
    std::map<trace::Name, std::map<core::Instant, trace::Name>> leaders_learned;

    /// How each process ended, by node and incarnation.
    std::map<std::pair<trace::Name, std::int32_t>, Mark> ends;

    /// `scenario` outlives the situation.
    Situation(const scenario::Scenario& scenario, const trace::NameTable& names);

    /// Returns whether the event may have changed the situation.
    bool on_event(const trace::Event& event);

    const trace::NameTable& names() const { return names_; }
    trace::Name name(std::string_view text) { return names_.intern(text); }
    trace::Name broker(std::int32_t id);
    const Node& node(trace::Name name) { return nodes_[name]; }
    const Log& log(trace::Partition partition) { return logs_[partition]; }
    const Group& group(trace::Name name) { return groups_[name]; }
    /// The transaction of a transactional ID that is not complete yet.
    const Transaction& transaction(std::string_view id) { return transactions_[name(id)]; }
    /// The partition of __transaction_state that stores a transactional ID.
    trace::Partition state_partition(std::string_view id);
    trace::Name controller() const { return roles_.active_controller(); }
    /// If there are several controllers and no majority is available: one of those that are not.
    std::optional<trace::Name> voter_missing_from_majority();
    /// One of the cuts that leave no controller in reach of a majority; null if one is.
    const Obstacle* cut_between_voters();
    /// Whether the leader knows that this follower is past the high watermark.
    bool has_reported(trace::Name follower, trace::Partition partition);
    /// Empty if the group has none.
    trace::Name coordinator(std::string_view group) const;
    /// The partition of __consumer_offsets that stores the group.
    trace::Partition offsets_partition(std::string_view group);
    /// The fault that hinders requests between two nodes. `api`: none means any request.
    const Obstacle* between(trace::Name one, trace::Name other, core::ApiKey api) const;
    /// The fault that leaves an attempt to connect without any response now.
    std::optional<std::int32_t> silencer(trace::Name from, trace::Name to);
    /// The attempt of `from` to reach `to` that a fault has doomed; null if there is none now.
    const Connecting* doomed_attempt(trace::Name from, trace::Name to);
    /// Whether the process that got the request has ended without responding.
    bool is_lost(const Request& request) {
        return !request.is_answered && request.incarnation != node(request.message.to).incarnation;
    }
    bool is_closing(trace::Name node) const {
        return doomed_.contains({node, scenario::Shutdown::word});
    }
    const Obstacle* isolation(trace::Name node) const;
    const Obstacle* slowness(trace::Name node) const;

private:
    bool on_node_event(const trace::Event& event);
    bool on_log_event(const trace::Event& event);
    bool on_group_event(const trace::Event& event);
    bool on_transaction_event(const trace::Event& event);
    bool on_consumer_event(const trace::Event& event);
    bool on_client_event(const trace::Event& event);
    bool on_network_event(const trace::Event& event);
    void on_fault(const trace::Event& event, const trace::FaultFired& fired);
    void on_touch(const trace::Event& event, const trace::FaultTouched& touched);
    bool on_request_event(const trace::Event& event);
    void on_replica_fetch(const trace::Event& event);
    void blame_attempts();
    void note_response(const trace::Message& response, bool is_on_the_way);
    void start_replica(trace::Name node, trace::Partition partition, core::LeaderEpoch epoch);
    void end_join_phase(trace::Name client);
    void end_process(const trace::Event& event);
    Mark mark_of(const trace::Event& event) const;

    void set_isr(const trace::Event& event, trace::Partition partition,
                 const trace::BrokerList& isr);

    const scenario::Scenario& scenario_;
    trace::NameTable names_;
    Roles roles_;
    std::map<trace::Name, Node> nodes_;
    std::map<trace::Partition, Log> logs_;
    std::map<trace::Name, Group> groups_;
    std::map<trace::Name, Transaction> transactions_;
    std::vector<Obstacle> obstacles_;
    core::Instant time_;         ///< of the last event
    core::Instant last_firing_;  ///< of a fault on messages

    std::optional<std::int32_t> last_deletion_;  ///< the fault
    std::map<trace::EventId, std::int32_t> firings_;
    /// By node and action: the fault that will end its process later.
    std::map<std::pair<trace::Name, std::string_view>, std::int32_t> doomed_;
    std::map<trace::MessageId, trace::Message> in_flight_;
};

}  // namespace brokerscope::sim::cause
