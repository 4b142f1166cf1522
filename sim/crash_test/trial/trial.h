#pragma once
// One run of the program against a cluster of its own, with one fault or a storm (storms.h).
//
//   setup ─▶ the input is written ─▶ the program runs, and is restarted whenever it ends
//     ─▶ it has caught up and is quiet ─▶ SIGTERM ─▶ queries ─▶ teardown ─▶ the topics are read
//
// Every request passes through here on its way from the socket to the cluster, so a fault can hold
// it back, or hit the process at exactly that moment.

#include "sim/crash_test/hooks.h"
#include "sim/crash_test/outcome.h"
#include "sim/crash_test/quiet_clock.h"
#include "sim/language/speech.h"
#include "sim/platform/processes.h"
#include "sim/serve/client_request.h"
#include "sim/serve/control/group_watch.h"
#include "sim/serve/server.h"
#include "sim/tell/report/report_text.h"

#include <nlohmann/json_fwd.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::sim::crash_test {

class Trial {
public:
    /// All arguments outlive it. `folder` is empty. It gives up as soon as `is_cancelled` says so.
    Trial(const Spec& spec, const TrialPlan& plan, Server& server, const std::string& folder,
          const std::function<bool()>& is_cancelled);

    Outcome run();

private:
    struct Member {
        Seconds heard_at = 0;
        GuestLink link;
        core::Bytes heartbeat = {};  ///< of the classic protocol, for its latest generation
        /// Of a member whose heartbeats cannot be sent for it: time may run ahead until then.
        core::Instant safe_until = core::Instant::never();
    };
    /// What is known of one process, from its start to its end.
    struct Life {
        std::unique_ptr<ProcessTree> process;
        int number = 0;  ///< among all processes of the trial, from 1
        bool has_connected = false;
        bool is_paused = false;
        bool is_terminated = false;  ///< it was sent SIGTERM
        bool is_detached = false;    ///< its start script has left it running in the background
        core::ApiKey held_api = core::ApiKey::none;  ///< these requests are held back
        std::set<std::string> groups;
        std::map<core::TopicPartition, core::Offset> positions;
        std::map<std::pair<std::string, std::string>, Member> members;  ///< by group and member ID
        std::set<std::string> transactions;
    };
    struct Instance {
        int number = 1;
        std::string service = {};
        Life life = {};
        std::optional<Seconds> starts_at = std::nullopt;
        bool is_finished = false;
    };
    struct Link {
        Instance* owner = nullptr;  ///< null: its process has ended, or is not the program
        bool is_held = false;
        bool is_dead = false;  ///< what still comes on it is dropped
        std::optional<Seconds> joining_since = std::nullopt;
    };
    /// The step that the fault is for, once it has come.
    struct Target {
        Instance* instance = nullptr;
        std::optional<GuestInput> request = std::nullopt;  ///< held back
        std::int32_t correlation_id = 0;
        int connection = 0;          ///< of the relay, instead of `request`
        std::size_t happenings = 0;  ///< the first in the history that is about it
        std::size_t happenings_end = 0;
    };
    struct ProxyLink {
        Instance* owner = nullptr;
        std::string proxy = {};
        bool awaits_response = false;
        bool was_new = false;     ///< its latest request
        bool is_counted = false;  ///< likewise, as a step
        bool is_held = false;
        std::optional<std::size_t> send = std::nullopt;  ///< its latest request in the history
    };
    /// A service's first Fetch that finds records.
    struct FirstFetch {
        Instance* instance = nullptr;  ///< null after the processing step
        Seconds at = 0;
        std::uint64_t signature = 0;  ///< of the working folder
        bool has_committed = false;
    };

    // The course of a trial (trial.cpp).
    void warm_up();
    void write_input();
    void write_file_input(const std::string& topic);
    void run_program();
    Ending watch();
    void watch_start();
    bool is_out_of_time() const;
    void end_early(Ending ending, std::string detail = {});
    void tick();
    /// Returns false if `limit` was over first.
    bool wait_until(const std::function<bool()>& is_done, Seconds limit);
    void stop_program();

    void act(const nlohmann::ordered_json& fault);
    void note(const Instance& instance, std::string text, bool is_fault = false);
    Seconds elapsed() const { return clock_now() - began_; }
    bool is_reference() const { return plan_.faults.empty() && plan_.parts == 0; }
    bool is_fault(FaultKind kind) const { return fault_ && fault_->kind == kind; }
    bool is_fault_at(std::string_view step) const { return fault_ && fault_->step.name == step; }

    // Input in parts (trial_parts.cpp).
    void divide_input();
    /// `has_caught_up`: by the rules for the end of a trial. Returns true if a part has begun.
    bool begin_next_part(bool has_caught_up);
    void begin_part();
    void write_part();
    void write_part_for(const ClientRequest& fetch);

    // The history of records (trial_history.cpp).
    /// Null if the history is full.
    Happening* remember(const Instance& instance, Happening::Kind kind, std::string text = {});
    void remember_fetch(const Instance& instance, const core::TopicPartition& partition);
    void remember_request(const Instance& instance, const ClientRequest& request,
                          const GuestInput& input);
    void remember_bytes(ProxyLink& link, const RelayInput& input, bool is_first_piece);
    void remember_fate(const Fault& fault);
    void remember_cut_off(const Life& life);
    void add_cluster_history();

    // Results (trial_results.cpp).
    void run_query(const ResultCheck& check);
    void read_topics();
    void read_inputs();
    void save_run();

    // Processes (trial_processes.cpp).
    Instance* owner_of(const std::function<platform::ProcessId()>& find_process);
    /// Those of which no instance has connected yet.
    std::set<std::string> absent_services() const;
    void start(Instance& instance);
    void supervise(Instance& instance);
    void on_exit(Instance& instance, ExitStatus status);
    void kill(Instance& instance);
    void retire(Instance& instance);
    void expire(const Life& life);

    // Requests (trial_requests.cpp).
    void pump(std::chrono::milliseconds at_most);
    void note_client(const GuestInput& input);
    void note_start_offset(const Instance& instance, const core::TopicPartition& partition,
                           core::Offset offset);
    bool is_side_output(const ClientRequest& request) const;
    void on_request(Instance& instance, const GuestInput& input);
    void note_membership(Instance& instance, const ClientRequest& request, const GuestInput& input);
    bool note_fetch(Instance& instance, const ClientRequest& request);
    bool note_share_fetch(Instance& instance, const ClientRequest& request);
    void prepare_share_group(const GuestInput& join);
    void note_records(Instance& instance);
    bool is_step(Instance& instance, const ClientRequest& request);
    bool reach(Step step, Instance& instance);
    /// `worker` has just shown that it processes records; it may be null.
    void look_for_processing(const Instance* worker);
    bool follows_target(const Instance& instance) const;
    void release();
    /// Only what this link has sent.
    void release(GuestLink link);

    // Requests to dependencies (trial_proxies.cpp).
    void pump_proxies();
    void on_proxy_data(ProxyLink& link, const RelayInput& input);
    void begin_work();
    void await_proxy_response(int connection);
    void reset_proxy_links(const std::function<bool(const ProxyLink&)>& is_hit);

    // When the program is done, and when time may run ahead (trial_progress.cpp).
    void sample();
    void on_gap();
    void on_activity();
    /// `source` is a proxy, or "" for the working folder.
    void on_weak_sign(const std::string& source);
    std::set<std::string> silent_groups() const;
    bool has_read(const core::TopicPartition& partition);
    bool has_read_all();
    bool has_committed_all();
    std::int64_t committed_total() const;
    bool awaits_group();
    bool has_idle_service() const;
    std::optional<Ending> ending_of_reference();
    std::optional<Ending> ending_of_trial();
    std::string backlog();
    void complete_baseline();
    std::set<std::string> unfinished_topics();
    std::vector<const Member*> live_members() const;
    /// Runs ahead of real time, without expiring a member whose process is running. It stops early
    /// if there is a `goes_on` that says no.
    void skip(core::Duration time, const std::function<bool()>& goes_on = {});
    void skip_rebalance_delay();
    void skip_leftovers();
    bool restart_after_fatal_error();

    // Faults (trial_faults.cpp).
    void inject(Fault fault, Instance& instance);
    void kill_before(Instance& instance);
    void kill_after(Instance& instance);
    void terminate(Instance& instance);
    void stall_then_kill(Instance& instance);
    void kill_after_next_commit(Instance& instance);
    void outage(const Fault& fault);
    /// Returns the filter for the messages that the sender of `request` sends or gets.
    std::optional<nlohmann::ordered_json> messages_like(const GuestInput& request,
                                                        const std::string& api, bool is_response);
    void reject_produce(const GuestInput& request, bool is_acks_all);
    void treat_message(const Fault& fault);
    void fail_over();
    void take_broker_down();
    void pause(Instance& instance);
    void rebalance(const Instance& instance);

    const Spec& spec_;
    const TrialPlan& plan_;
    Server& server_;
    const std::string& folder_;
    const std::function<bool()>& is_cancelled_;
    const Speech say_;
    GroupWatch groups_;
    Relay relay_;
    Workspace workspace_;
    Hooks hooks_;
    QuietClock clock_;
    Outcome outcome_;
    Baseline baseline_;
    Seconds began_ = 0;
    std::optional<Ending> early_ending_;
    bool is_stopping_ = false;

    std::optional<Fault> fault_;  ///< of this part
    bool is_injected_ = false;
    int part_ = 0;
    Seconds part_began_ = 0;
    std::vector<std::vector<StoredRecord>> parts_;
    /// The part waits for a Fetch, so that this finds records, but no longer than until then.
    std::optional<Seconds> part_due_;
    std::size_t history_bytes_ = 0;
    std::vector<std::size_t> held_sends_;                                       ///< in the history
    std::map<std::pair<int, core::TopicPartition>, std::size_t> last_fetches_;  ///< by life

    std::vector<Instance> instances_;
    int lives_ = 0;
    int exits_without_progress_ = 0;
    std::int64_t committed_at_exit_ = 0;
    std::set<std::string> connected_;  ///< services
    std::optional<Seconds> ready_at_;
    bool is_driving_ = false;
    Seconds active_at_ = 0;

    std::map<GuestLink, Link> links_;
    std::vector<GuestInput> held_;
    std::map<Step, int> step_counts_;  ///< by kind
    std::optional<Step> awaited_;
    std::optional<Target> target_;
    std::optional<std::string> outage_;  ///< of this proxy, or "" for Produce requests
    std::set<std::string> rejected_senders_;

    std::map<int, ProxyLink> proxy_links_;
    std::vector<RelayInput> held_data_;
    std::set<std::size_t> seen_data_;      ///< hashes
    std::optional<int> awaited_response_;  ///< on this connection
    bool has_begun_work_ = false;
    std::size_t steps_at_activity_ = 0;

    std::set<core::TopicPartition> fetched_;
    std::map<core::TopicPartition, core::Offset> fetched_to_;    ///< the furthest position
    std::map<core::TopicPartition, core::Offset> initial_ends_;  ///< before the program started
    std::map<std::string, FirstFetch> first_fetches_;            ///< by service
    /// Late topics that have no input yet, and when they get it at the latest.
    std::map<std::string, std::optional<Seconds>> unwritten_;
    bool was_caught_up_ = false;
    bool has_skipped_leftovers_ = false;

    struct Join {
        core::SharedBytes frame;
        std::string group;
        std::size_t broker = 0;
    };
    std::map<std::string, Join> last_joins_;  ///< by service
    std::map<std::string, int> heartbeats_;   ///< by group
    bool holds_heartbeats_ = false;
    /// The program has not noticed yet that its group has changed.
    Seconds awaits_rejoin_until_ = 0;
};

}  // namespace brokerscope::sim::crash_test
