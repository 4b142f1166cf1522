#pragma once
// Builds a `History`. There is one function for each symptom: it adds the transitions that decide
// that symptom, and returns false if the example does not have it. Private to history*.cpp.

#include "sim/explain/history/history.h"
#include "sim/explain/rerun/settings_in_force.h"

#include <algorithm>
#include <set>

namespace brokerscope::sim::narrative {

class Historian {
public:
    Historian(const Evidence& run, const cause::ScenarioSettings& settings, const Example& example);

    bool follow(cause::Symptoms symptom);
    /// Adds a decisive event with its reasons, and the mechanisms that they show. Ignores null.
    void add(const Moment* moment);
    /// Adds only the event itself.
    void mention(const Moment* moment);
    void add_faults(const cause::Faults* needed);
    History finish() &&;

private:
    /// Who waited, and when. An empty name or partition stands for all.
    struct Wait {
        Moment from, until;
        bool reads = false;
        trace::Name producer = {};
        trace::Partition partition = {};
        core::Duration length() const { return until.time() - from.time(); }
    };

    // history.cpp
    void add(const Moment* moment, MechanismId mechanism, Finding details = {});
    void note(const Mechanism* mechanism, const Moment& moment, Finding details = {});
    bool has_found(MechanismId mechanism) const {
        return std::ranges::contains(history_.findings, mechanism.row, &Finding::mechanism);
    }
    const Moment* change_at(Place place) const;
    void drop_harmless_damage(const cause::Faults& needed);
    void read_as(std::string_view reader);
    bool is_reader(const Moment& moment) const;
    std::string value(const Moment& moment, Scope scope, std::string_view key) const;
    const Moment* process_end(trace::Name node, Place from, Place until) const;
    Moments changes(Place from, Place until = no_place) const {
        return between(run_.changes, from, until);
    }

    // history_events.cpp
    void name_mechanism(const Moment& moment);
    const Mechanism* producer_mechanism(const Moment& moment);
    const Mechanism* other_mechanism(const Moment& moment);
    bool note_small_isr(const Moment& moment);
    const Moment* isr_at(const Moment& moment) const;
    void note_long_poll(const Moment& timeout);

    // history_writes.cpp
    bool erased(Moments life);
    bool all_lost_power(Moments life, const Moment& recovery) const;
    void add_erasure(Moments life, const Moment& write);
    bool unwritten(Moments life);
    bool rewritten(Moments life);
    bool emitted_twice();
    bool sent_again(Moments life, Place until);
    bool undecided(Moments life);
    bool interleaved();

    // history_reads.cpp
    bool reread(Moments life, Place until);
    void note_work_after_revoke(Moments life, const Moment* done);
    std::vector<Moment> effects_along_the_way() const;
    bool done_on_two_paths();
    bool retried_elsewhere(Moments life);
    void add_handover(const Moment& poll, trace::Name successor, Moments meanwhile);
    bool was_reset_between(const Moment& earlier, const Moment& commit) const;
    void add_rewind(const Moment& earlier, const Moment& again);
    bool is_shared(const Moment& record) const;
    void add_lock_end(const Moment& end, trace::ShareCause why, Place from);
    void add_redelivery(const Moment& earlier, const Moment& again);
    bool skipped_by_share_group(Moments life, const Moment& write);
    void add_reset(const Moment& reset);
    bool skipped(Moments life);
    bool skipped_after_poll(Moments life, const Moment& poll, const Moment* passed);
    const Moment* removal_of(Moments life, const Moment& write) const;
    void add_removal(const Moment& removal, const Moment& write);
    bool reordered();
    const Moment* handling(Moments life) const;

    // history_waits.cpp
    bool waited(bool reads);
    void add_wait(const Wait& wait);
    bool is_waiter(const Wait& wait, const Moment& moment) const;
    bool concerns(const Wait& wait, const Moment& moment) const;
    void add_obstacles(const Wait& wait);
    void add_outages(const Wait& wait);
    void add_rebalances(const Wait& wait);
    void add_backlog(const Wait& wait);
    void add_requests(const Wait& wait);

    const Evidence& run_;
    const cause::ScenarioSettings& settings_;
    const Example& example_;
    std::vector<RecordId> records_;  // the example's, or the results that a processor made of them
    std::vector<RecordId> names_;    // for each of them, the example's record that it stands for
    std::vector<std::vector<Moment>> lives_;
    trace::Name group_;
    std::set<trace::Name> readers_;  // empty: every consumer
    bool is_waiting_ = false;
    History history_;
};

}  // namespace brokerscope::sim::narrative
