#pragma once
// A live cluster that a user changes and breaks while it runs: a script, a cursor in its run, and
// their history.
//
// The run goes on with the cursor, and takes faults at its end. Any other change needs a new run up
// to the cursor. That is made in slices, so that a long one never blocks the caller.

#include "sim/screen/document/undo_tree.h"
#include "sim/screen/sandbox/model/deployment.h"
#include "sim/screen/sandbox/model/playthrough.h"

#include <memory>
#include <optional>
#include <string>

namespace brokerscope::sim::sandbox {

/// The user has changed nothing, so there is nothing to keep for the next start.
bool is_untouched(const Script& script);

struct SavedSandbox {
    Script script;
    core::Instant now;
    core::Instant live;  ///< the latest moment that has been played

    /// An ordinary scenario that is this run up to `live`, and then settles.
    std::string scenario_text() const;
};

class Sandbox {
public:
    /// By then the first records have been processed.
    static constexpr core::Instant opening{core::seconds(14).ns};

    explicit Sandbox(Script script = {});

    const SavedSandbox& saved() const { return history_.current(); }
    const Script& script() const { return saved().script; }
    core::Instant now() const { return saved().now; }
    core::Instant live() const { return saved().live; }
    /// As of the cursor.
    const Deployment& deployment() const { return deployment_; }
    /// While it is catching up, the run from before.
    Playthrough& run() const { return *run_; }
    const std::shared_ptr<Playthrough>& shared_run() const { return run_; }
    /// Of that run. Valid until it continues.
    const LiveAccount& account() const { return run_->account(deployment_.removed_groups()); }

    /// Plays for so much time of the screen, or continues a replay. Call it for every frame.
    void advance(double seconds);
    bool is_catching_up() const { return replay_ != nullptr; }
    /// From 0 to 1.
    double progress() const;
    /// The steps after it stay, until a command replaces them.
    void seek(core::Instant time);

    /// The cursor is at the end of a run that has reached its limit of time or memory.
    bool is_full() const;
    std::optional<Refusal> refusal(const Command& command) const;
    /// Carries it out within the next millisecond, unless it is refused.
    std::optional<Refusal> perform(const Command& command);
    /// The node of the fault that the user started then, and that lasts until they restart it.
    std::optional<std::string> node_struck_at(core::Instant time) const;
    /// Moves that restart to `end`. From the latest moment on, the fault is left to last. Pre:
    /// there is such a fault.
    std::optional<Refusal> move_end(core::Instant start, core::Instant end);
    /// Continues with another script, from `now`. It can be undone like a command.
    void replace(Script script, core::Instant now, core::Instant live);
    /// The same for a script that does not continue the user's: from a file, a link or a search.
    void open(Script script, core::Instant now, core::Instant live);
    /// What a change has put aside without being asked to, once. Undo does not outlast the
    /// program, so the host stores it.
    std::optional<SavedSandbox> take_replaced() { return std::exchange(replaced_, {}); }

    bool can_undo() const { return history_.can_undo() || !script().steps.empty(); }
    bool can_redo() const { return history_.can_redo(); }
    /// Returns to the moment before the last command.
    void undo();
    void redo();

    std::string scenario_text() const { return saved().scenario_text(); }

private:
    struct State : SavedSandbox {
        int parent = -1;
    };

    State& state() { return history_.current(); }
    std::optional<Refusal> refusal_by_cluster(const Command& command) const;
    std::optional<Refusal> refusal_of_topic(std::size_t topic, int brokers_needed) const;
    std::optional<Script> fresh_start_for(const Command& command) const;
    Command planned(Command command) const;
    void replay();
    void continue_replay();

    UndoTree<State> history_;
    std::optional<SavedSandbox> replaced_;
    Deployment deployment_;
    std::shared_ptr<Playthrough> run_;
    Script played_;                        // by `run_`
    std::shared_ptr<Playthrough> replay_;  // on its way to the cursor; it can be `run_` itself
};

}  // namespace brokerscope::sim::sandbox
