#pragma once
// The Problems panel without any toolkit: the problems of one run, which of them is open, and what
// the stage shows for it. The host runs `diagnose`, because only it knows how to wait.

#include "sim/picture/stage/options.h"
#include "sim/screen/problems/diagnosis.h"

namespace brokerscope::sim {

class Problems {
public:
    Problems(std::shared_ptr<const Recording> recording, std::vector<ListedProblem> list);

    const std::shared_ptr<const Recording>& recording() const { return recording_; }
    const std::vector<ListedProblem>& list() const { return list_; }
    /// A record's name, or a text with such names, as on the cards.
    std::string label_of(std::string text) const;
    /// What became of the records, a line for each topic and reader.
    std::vector<std::string> account(std::string_view language) const;

    /// Nothing: the run's summary is open.
    std::optional<std::size_t> chosen() const { return chosen_; }
    /// Its own, and then those that follow from it. None if no problem is chosen.
    std::vector<std::string> checks() const {
        return chosen_ ? problem().checks : std::vector<std::string>{};
    }
    /// The one that the user has asked about; empty: the problem's own example.
    const std::string& record() const { return record_; }
    void choose(std::optional<std::size_t> problem, std::string record = {});
    /// Names the chosen problem in any list of this run. Its place would not, because a diagnosis
    /// joins problems.
    std::optional<std::size_t> chosen_id() const;
    /// Its place in this list.
    std::optional<std::size_t> find(std::size_t id) const;
    /// Chooses what a count of the score or a record's card stands for. `record` is that of a card
    /// whose ID does not name it. False: the entity has nothing to do with a problem at `now`.
    bool choose_by(std::string_view entity, std::string record, trace::EventId now);

    /// Null until it is set, and after the next choice.
    const Diagnosis* diagnosis() const { return diagnosis_ ? &*diagnosis_ : nullptr; }
    /// Problems that the fix of the first one removes too become part of it, as in `explain`.
    void set_diagnosis(Diagnosis diagnosis);
    void forget_diagnosis() { diagnosis_.reset(); }

    /// Where a replay slows down: at the chosen problem, at its steps, and at the other problems.
    std::vector<core::Instant> landmarks() const;

    /// Where the run is best shown at first: at the chosen problem, or else after its faults have
    /// been dealt with. `no_event`: at its start.
    trace::EventId opening() const;

    /// Whether the cursor is on the chosen problem, and so should follow it if it moves.
    bool is_shown_at(trace::EventId now) const { return chosen_ && now == event(); }

    // These are about the chosen problem. Pre: there is one.
    /// A sentence about its example; empty if its title says the same.
    std::string headline() const;
    /// The event after which it can be seen.
    trace::EventId event() const;
    /// Zooms to its partition, and keeps its records in view.
    stage::Options staging() const;
    /// Shortly before its first step.
    core::Instant replay_start() const;
    /// The last of the diagnosis's steps that has happened.
    std::optional<std::size_t> step_at(trace::EventId now) const;

private:
    void count_records(ListedProblem& problem) const;
    bool was_played(const Harm& harm) const;
    const ListedProblem& problem() const;
    std::optional<std::size_t> problem_of(const Harm& harm) const;
    const std::vector<std::string>& shown_records() const;
    const Harm* shown_harm() const;
    trace::EventId first_sight() const;
    void fold_the_rest(stage::Options& options) const;
    core::Instant time_of(trace::EventId event) const;

    std::shared_ptr<const Recording> recording_;
    std::vector<ListedProblem> list_;
    std::optional<std::size_t> chosen_;
    std::string record_;
    std::vector<std::string> asked_records_;  // `record_`, if there is one
    std::optional<Diagnosis> diagnosis_;
    std::string topic_;  // that the stage shows for it; its cards tell only its producers apart
};

}  // namespace brokerscope::sim
