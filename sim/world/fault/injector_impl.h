#pragma once
// The injector's inside: triggers.cpp decides when, actions*.cpp do what, ends.cpp undoes it.

#include "sim/events/matcher.h"
#include "sim/world/fault/agenda.h"
#include "sim/world/fault/consequences.h"
#include "sim/world/fault/injector.h"

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// An action on messages: on those that its filter names, or without one on the message of `when`.
template <class What>
concept OnMessages = requires(const What& what) { what.filter; };

class Injector::Impl final : private core::trace::EventSink, private Interference {
public:
    Impl(World& world, const scenario::Scenario& scenario, RecordIndex& records, Elector elect,
         Administrator administer);
    ~Impl() override;

    void set_topic_namer(TopicNamer topic_of) { topic_of_ = std::move(topic_of); }
    void begin_story();
    void act(const scenario::Fault& edit);
    void add_triggered(const scenario::Fault& fault, const core::trace::Event& event);
    void settle(scenario::Settle how);
    bool matches(const scenario::EventMatch& match, const core::trace::Event& event);
    bool has_timed_work() const {
        return !agenda_.empty() || !restarting_.empty() ||
               (!removed_.empty() && world_.now() < rejoin_by_);
    }
    bool has_lasting_effects() const;
    Impairments impairments() const;
    const std::vector<FaultRow>& ledger();

private:
    /// A fault and how far its trigger has come.
    struct Armed {
        scenario::Fault fault;
        std::int32_t number = 0;
        bool disarmed = false;
        std::int64_t matches = 0;
        core::RandomStream random;
        core::Instant fired_at;
        std::int64_t firings_then = 0;
    };
    /// The message about which the network asks.
    struct Hand {
        const core::trace::Message& message;
        core::trace::EventId event;
        core::BytesView bytes;
        bool is_taken = false;   ///< by an earlier fault
        bool is_flying = false;  ///< the network does not ask, so it has to be told
    };

    // When (triggers.cpp).
    void on_event(const core::trace::Event& event) override;
    void note_change(const core::trace::Event& event);
    void match_triggers(const core::trace::Event& event);
    bool is_watching() const override;
    Verdict on_sent(const core::trace::Message& message, core::trace::EventId event,
                    core::BytesView bytes) override;
    Verdict on_delivered(const core::trace::Message& message, core::trace::EventId event,
                         core::BytesView bytes) override;
    Armed& arm(const scenario::Fault& fault);
    void start_trigger(Armed& armed);
    bool counts(Armed& armed, const core::trace::Event& event, const Hand* hand = nullptr);
    bool matches(const scenario::MessageFilter& filter, const Hand& hand) const;
    void judge_ends(const core::trace::Event& event);
    void plan(core::Instant at, Work work);
    void plan_after(const Armed& armed, const core::trace::Event& event);
    void run_due();
    void on_input_ended(NodeId node);
    void track_connections(const core::trace::Event& event);
    void note_lost_offsets(const core::trace::Event& event);
    /// Keeps the run going until every group member has talked to its coordinator.
    void await_heartbeats();
    void note_removed_members(const core::trace::Event& event);
    Verdict judge(const Hand& hand, const core::trace::Event& event);
    bool watches_messages(core::trace::KindIndex kind) const;

    // What (actions*.cpp): one overload of `act` for each action. An action that has none does not
    // compile.

    /// An action in the doing; `hand` is null where no message is asked about.
    struct Doing {
        const scenario::Action& action;
        Armed& armed;
        FaultEffect& effect;
        const Hand* hand;
    };
    /// Does the fault's action; with a message in hand, what becomes of it.
    Verdict fire(Armed& armed, core::trace::EventId cause, const Hand* hand);
    /// The same when its time has come. Its message, if it has one, is in flight or gone by then.
    void fire_on_time(const Work& work);

    Verdict act(const scenario::Lose& lose, const Doing& doing);
    Verdict act(const scenario::Delay& delay, const Doing& doing);
    Verdict act(const scenario::Hold& hold, const Doing& doing);
    Verdict act(const scenario::Answer& answer, const Doing& doing);
    Verdict act_on_messages(const std::optional<scenario::MessageFilter>& filter,
                            const Doing& doing);
    bool act_on_flying(core::trace::MessageId message, const scenario::MessageFilter& filter,
                       const Doing& doing);
    Verdict treat(const Doing& doing, const Hand& hand);
    Verdict verdict_of(const scenario::Lose& lose, const Doing& doing, const Hand& hand);
    Verdict verdict_of(const scenario::Delay& delay, const Doing& doing, const Hand& hand);
    Verdict verdict_of(const scenario::Hold& hold, const Doing& doing, const Hand& hand);
    Verdict verdict_of(const scenario::Answer& answer, const Doing& doing, const Hand& hand);

    Verdict act(const scenario::Cut& cut, const Doing& doing);
    Verdict act(const scenario::Slow& slow, const Doing& doing);
    Verdict act(const scenario::OneWay& way, const Doing& doing);
    Verdict act(const scenario::Isolate& isolate, const Doing& doing);
    Verdict act(const scenario::PartitionNetwork& split, const Doing& doing);
    template <class Change>
    Verdict change_pairs(Coverage::Kind kind, const scenario::NodeRefs& a,
                         const scenario::NodeRefs& b, const Doing& doing, const Change& change);
    void touch_crossing(FaultEffect& effect);
    void note_silence(const core::trace::Event& event);

    Verdict act(const scenario::Crash& crash, const Doing& doing);
    Verdict act(const scenario::PowerLoss& power, const Doing& doing);
    Verdict act(const scenario::Pause& pause, const Doing& doing);
    Verdict act(const scenario::Shutdown& shutdown, const Doing& doing);
    Verdict act(const scenario::Start& start, const Doing& doing);
    Verdict act(const scenario::DiskFlush& flush, const Doing& doing);
    Verdict act(const scenario::DiskFull& full, const Doing& doing);
    Verdict act(const scenario::Wipe& wipe, const Doing& doing);
    Verdict act(const scenario::CpuSlow& slow, const Doing& doing);
    Verdict act(const scenario::DiskSlow& slow, const Doing& doing);
    Verdict act(const scenario::ClockSkew& skew, const Doing& doing);
    Verdict act(const scenario::ClockDrift& drift, const Doing& doing);
    Verdict act(const scenario::ClockForward& forward, const Doing& doing);
    void continue_forward(Work work);
    Verdict act(const scenario::DiskError& error, const Doing& doing);
    Verdict act(const scenario::DiskStall& stall, const Doing& doing);
    Verdict act(const scenario::DiskLoseWrite& write, const Doing& doing);
    Verdict act(const scenario::DiskMisdirect& write, const Doing& doing);
    Verdict act(const scenario::DiskCorrupt& corrupt, const Doing& doing);
    Verdict act(const scenario::CrashAt& crash, const Doing& doing);
    Verdict fail_once(const scenario::NodeRefs& refs, const scenario::LogDir& log_dir,
                      const DiskFailure& failure, const Doing& doing);
    Verdict alter(const scenario::NodeRefs& refs, Alteration::Of of, std::int64_t value,
                  const Doing& doing);
    void alter(Alteration altered, const Doing& doing);
    bool matters(const Alteration& altered);
    std::int64_t in_force(const Alteration& altered) const;
    void touch_soon(const std::shared_ptr<FaultEffect>& effect, core::trace::EventId cause,
                    core::trace::Touched what);
    void note_start(const core::trace::Event& event);
    void note_death(const core::trace::Event& event);
    void note_disk_errors();
    void end_the_doomed(NodeId node);
    template <class Hit>
    Verdict each_node(const scenario::NodeRefs& refs, const Doing& doing, const Hit& hit) {
        for (const core::trace::Name name : nodes_of(refs, doing.armed)) hit(node_id(name));
        return {};
    }
    template <class Hit>
    Verdict each_disk(const scenario::NodeRefs& refs, const scenario::LogDir& log_dir,
                      const Doing& doing, const Hit& hit) {
        return each_node(refs, doing, [&](NodeId node) {
            for (const DiskId disk : world_.disks(node, log_dir)) hit(disk);
        });
    }
    void touch_process(const Doing& doing);

    Verdict act(const scenario::Elect& elect, const Doing& doing);
    Verdict act(const scenario::Heal& heal, const Doing& doing);
    Verdict act(const scenario::Scale& scale, const Doing& doing);
    Verdict act(const scenario::CreateTopic& create, const Doing& doing);
    Verdict act(const scenario::DeleteTopic& removal, const Doing& doing);
    Verdict act(const scenario::AddPartitions& growth, const Doing& doing);
    Verdict act(const scenario::DeleteRecords& deletion, const Doing& doing);
    Verdict act(const scenario::ResetOffsets& reset, const Doing& doing);
    Verdict act(const scenario::Expire& expire, const Doing& doing);
    Verdict act(const scenario::SetQuota& set, const Doing& doing);
    Verdict act(const scenario::SetConfig& set, const Doing& doing);
    Verdict act(const scenario::Reassign& move, const Doing& doing);
    Verdict act(const scenario::SendMore& more, const Doing& doing);
    Verdict act(const scenario::OneOf& one_of, const Doing& doing);
    Verdict administer(const Doing& doing);

    std::string written_target(const scenario::Action& action, const Hand* hand) const;
    std::vector<core::trace::Name> nodes_of(const scenario::NodeRefs& refs, Armed& armed);
    NodeId node_id(core::trace::Name name) const;
    void touch_message(FaultEffect& effect, const core::trace::Message& message, bool tell);
    void touch(FaultEffect& effect, core::trace::Touched what, std::int64_t amount);

    // Until when (ends.cpp).
    void set_end(Armed& armed, const std::shared_ptr<FaultEffect>& effect);
    void touch_attempts(FaultEffect& effect, std::optional<NodeId> only_of);
    void touch_attempts_of(NodeId ending);
    void end(FaultEffect& effect);
    void start_again(NodeId node, const FaultEffect& effect);
    void keep_running(const std::set<core::trace::Name>& core);
    bool may_run(NodeId node) const;
    void make_room(DiskId disk, core::trace::EventId cause);
    void start_on_mended(NodeId node, core::trace::EventId cause);
    void undo(const Alteration& altered, core::trace::EventId cause);
    void mend(DiskId disk, const DiskFailure& failure, core::trace::EventId cause);
    void end_on(const std::set<core::trace::Name>& core);
    bool is_kept_down(NodeId node) const;
    bool is_kept_paused(NodeId node) const;
    bool is_kept_full(NodeId node) const;
    void supervise(const core::trace::Event& event);
    void restart_application(NodeId node, core::trace::EventId stopped);
    void note_space(const core::trace::Event& event);
    void forget_ended();

    FaultRow& row(std::int32_t fault) { return ledger_[static_cast<std::size_t>(fault)]; }

    World& world_;
    const scenario::Scenario& scenario_;
    Elector elect_;
    TopicNamer topic_of_;
    Administrator administer_;
    Roles roles_;
    RecordIndex& records_;
    Matcher matcher_;
    Consequences consequences_;
    bool story_ = false;
    std::deque<Armed> armed_;
    std::vector<std::vector<std::size_t>> by_kind_;  // armed faults that wait for an event
    Agenda agenda_;
    std::set<core::Instant> wakes_;
    std::size_t awaited_messages_ = 0;                   // work in the agenda that has a `message`
    std::vector<std::shared_ptr<FaultEffect>> effects_;  // active ones, in the order of firing
    std::vector<FaultRow> ledger_;
    std::map<core::trace::LinkId, std::pair<core::trace::Name, core::trace::Name>> connections_;
    std::map<std::int32_t, core::Offset> offsets_committed_;  // by partition of the offsets topic
    std::set<std::uint32_t> restarting_;  // nodes that start again when their shutdown is over
    std::map<core::trace::Name, core::trace::EventId> last_starts_;
    std::map<core::trace::Name, core::trace::Name> member_ids_;  // of running consumers
    std::set<core::trace::Name> removed_;    // those that their coordinator has removed
    core::Instant rejoin_by_;                // the run waits for them until then
    std::set<std::uint32_t> offline_;        // brokers that go on without one of their disks
    std::set<std::uint32_t> filled_;         // servers whose current process ran out of disk space
    std::set<std::uint32_t> supervised_;     // servers that start again whenever they end
    std::map<std::uint32_t, int> restarts_;  // by node: how often its supervisor has acted
    const FaultEffect* acting_ = nullptr;    // whose action is being done
    std::int64_t acting_bytes_ = 0;          // bytes of disks that it took or made durable
};

}  // namespace brokerscope::sim
