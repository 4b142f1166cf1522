#pragma once
// One run of the program against a cluster of its own, with at most one fault.
//
//   the scenario's input is written ─▶ the program runs, and is restarted whenever it ends
//     ─▶ it has caught up and is quiet ─▶ SIGTERM ─▶ the queries run, and the topics are read
//
// Every request passes through here on its way from the socket to the cluster, so a fault can hold
// it back, or hit the process at exactly that moment.

#include "sim/live/crash_test/outcome.h"
#include "sim/live/crash_test/process_tree.h"
#include "sim/live/crash_test/quiet_clock.h"
#include "sim/live/serve/client_request.h"
#include "sim/live/serve/group_watch.h"
#include "sim/live/serve/server.h"
#include "sim/scenario/speech.h"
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
    };
    /// What is known of one process, from its start to its end.
    struct Life {
        std::unique_ptr<ProcessTree> process;
        bool has_connected = false;
        bool is_paused = false;
        bool is_terminated = false;  ///< it was sent SIGTERM
        bool holds_produce = false;  ///< its Produce requests are held back
        std::map<core::TopicPartition, core::Offset> positions;
        std::map<std::pair<std::string, std::string>, Member> members;  ///< by group and member ID
        std::set<std::string> transactions;
    };
    struct Instance {
        int number = 1;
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
    };

    // The course of a trial (trial.cpp).
    void warm_up();
    void write_input();
    Ending watch();
    void tick();
    /// Returns false if `limit` was over first.
    bool wait_until(const std::function<bool()>& is_done, Seconds limit);
    void stop_program();
    void run_query(const ResultCheck& check);
    void collect_results();
    void act(const nlohmann::ordered_json& fault);
    void note(const Instance& instance, std::string text, bool is_fault = false);
    Seconds elapsed() const { return clock_now() - began_; }
    bool is_reference() const { return !plan_.fault; }

    // Processes (trial_processes.cpp).
    Launch launch_of(std::vector<std::string> command) const;
    void start(Instance& instance);
    void supervise(Instance& instance);
    void on_exit(Instance& instance, int status);
    void kill(Instance& instance);
    void retire(Instance& instance);
    void expire(const Life& life);

    // Requests (trial_requests.cpp).
    void pump(std::chrono::milliseconds at_most);
    Instance* owner_of(GuestLink link);
    void on_request(Instance& instance, const GuestInput& input);
    void note_membership(Life& life, const ClientRequest& request, const GuestInput& input);
    bool note_fetch(Instance& instance, const ClientRequest& request);
    bool is_step(Instance& instance, const ClientRequest& request);
    bool reach(Step step, Instance& instance);
    void look_for_processing(bool has_produced);
    void release();

    // When the program is done, and when time may run ahead (trial_progress.cpp).
    void sample();
    void on_gap();
    void on_activity();
    bool has_read(const core::TopicPartition& partition);
    bool has_read_all();
    bool has_committed_all();
    std::int64_t committed_total() const;
    std::optional<Ending> ending_of_reference();
    std::optional<Ending> ending_of_trial();
    std::string backlog();
    void complete_baseline();
    void skip_rebalance_delay();
    void skip_leftovers();
    bool restart_after_fatal_error();

    // Faults (trial_faults.cpp).
    void inject(const Fault& fault, Instance& instance);
    void kill_before(Instance& instance);
    void kill_after(Instance& instance);
    void terminate(Instance& instance);
    void stall_then_kill(Instance& instance);
    void treat_message(const Fault& fault);
    void fail_over();
    void pause(Instance& instance);
    void rebalance();

    const Spec& spec_;
    const TrialPlan& plan_;
    Server& server_;
    const std::string& folder_;
    const std::function<bool()>& is_cancelled_;
    const Speech say_;
    GroupWatch groups_;
    QuietClock clock_;
    Outcome outcome_;
    Baseline baseline_;
    Seconds began_ = 0;
    std::optional<Ending> early_ending_;
    bool is_stopping_ = false;

    std::vector<Instance> instances_;
    int exits_without_progress_ = 0;
    std::int64_t committed_at_exit_ = 0;
    bool has_connected_ = false;

    std::map<GuestLink, Link> links_;
    std::vector<GuestInput> held_;
    std::map<std::pair<std::string, std::string>, int> step_counts_;
    std::optional<Step> awaited_;
    std::optional<Target> target_;

    std::set<core::TopicPartition> fetched_;
    /// From the first Fetch that finds records until the processing step.
    Instance* fetcher_ = nullptr;
    std::uint64_t signature_at_fetch_ = 0;
    std::optional<Seconds> first_fetch_at_;
    bool was_caught_up_ = false;
    bool has_skipped_leftovers_ = false;

    struct Join {
        core::SharedBytes frame;
        std::string group;
        std::size_t broker = 0;
    };
    std::optional<Join> last_join_;
    int heartbeats_ = 0;
    /// The program has not noticed yet that its group has changed.
    Seconds awaits_rejoin_until_ = 0;
};

}  // namespace brokerscope::sim::crash_test
