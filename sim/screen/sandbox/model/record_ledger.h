#pragma once
// What has become of each record of a sandbox so far: a fold of its events, next to a ClusterView.
// Only a run that is still going on needs this. A finished one has its account.

#include "sim/events/record_index.h"
#include "sim/judge/account/account.h"
#include "sim/judge/view/cluster_view.h"
#include "sim/judge/view/records/harm.h"
#include "sim/judge/view/records/scores.h"
#include "sim/scenario/scenario.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <vector>

namespace brokerscope::sim::sandbox {

class Deployment;

struct LiveAccount {
    /// By place in the ledger. A processed record is `once`, and one that is not sent is `unknown`.
    std::vector<RecordClass> classes;
    Scores scores;

    /// Pre: `score` is one of the five classes.
    bool counts_as(std::size_t place, Score score) const;
};

class RecordLedger {
public:
    struct Record {
        RecordId id;
        std::uint64_t key = 0;  ///< a hash; 0: none
        bool is_sent = false;
        bool is_acked = false;
        bool has_failed = false;
        bool is_processed = false;
        /// With acks=0 it counts as acked while its request is still in flight.
        bool is_in_flight = false;
        std::int32_t copies = 0;  ///< in the log of its partition's latest leader
        trace::Partition partition;
        core::Offset offset{-1};  ///< where it was last written; -1: nowhere
        core::LeaderEpoch epoch = core::no_leader_epoch;
        trace::Name written_by;
    };
    /// A side effect, as a consumer's card shows it.
    struct Effect {
        RecordId record;
        core::Offset offset;
        trace::Name node;
        trace::EventId event;
    };

    explicit RecordLedger(const scenario::Scenario& scenario);

    /// Pre: `event` is the next one. `view` has everything before it, but not the event itself.
    void apply(const trace::Event& event, const ClusterView& view);

    /// In the order in which their producers made them.
    std::span<const Record> records() const { return records_; }
    /// Its place in `records()`.
    std::optional<std::size_t> place_of(RecordId id) const;
    const Record* record(RecordId id) const;
    /// For a dead letter or a result, the record that it stands for.
    RecordId origin(RecordId id) const { return index_.origin(id); }
    std::optional<RecordId> record_in(trace::Partition partition, const LogBatch& batch,
                                      core::Offset offset) const;
    /// In the order in which it happened, including harm that was undone.
    std::span<const Harm> harms() const { return harms_; }
    /// In order. `reader` is a group, or a consumer without one.
    std::span<const Effect> effects(const std::string& reader, trace::Partition partition) const;
    /// Empty if this consumer has no side effect.
    std::string_view reader_of(std::string_view consumer) const {
        const auto known = reader_of_.find(consumer);
        return known == reader_of_.end() ? std::string_view() : readers_[known->second].name;
    }

    /// Every record that was sent is in exactly one of the classes that a report uses.
    LiveAccount account(const ClusterView& view, const Deployment& deployment) const;
    std::int64_t sent() const { return sent_; }
    std::int64_t acked() const { return acked_; }
    std::int64_t processed() const { return processed_; }

private:
    friend class LedgerFold;
    using Place = std::uint32_t;

    /// A record as a leader wrote it.
    struct Copy {
        Place record = 0;
        core::Offset offset;
        core::LeaderEpoch epoch;
        bool is_present = true;
    };
    struct Log {
        core::LeaderEpoch epoch = core::no_leader_epoch;  ///< of the latest leader that started
        trace::Name leader;
        std::vector<Copy> copies;
        std::map<trace::Name, std::size_t> highest;  ///< by producer: its latest record's copy
    };
    /// How far a reader has come in a log.
    struct Progress {
        std::size_t copies = 0;  ///< up to the latest that it polled
        core::Offset end{0};     ///< after the highest offset that it polled
        core::Offset start{0};   ///< where it resumes; 0 once a consumer has polled from there
    };
    struct Reader {
        std::string name;
        std::vector<trace::Name> first_by;  ///< by record: who had its first effect
        std::map<std::pair<trace::Name, std::uint64_t>, Effect> latest;  ///< by producer and key
        std::map<trace::Partition, std::vector<Effect>> effects;
        bool stores = false;  ///< what it has polled is in its database, and survives a crash
        bool is_share = false;
        std::vector<bool> has_polled;  ///< by record
        std::map<trace::Partition, Progress> progress;
    };
    /// A record that a consumer has polled and not processed.
    struct Held {
        Place record = 0;
        std::size_t reader = 0;
    };
    using Holding = std::tuple<trace::Name, trace::Partition, core::Offset>;
    using Request = std::tuple<trace::Name, trace::Name, std::int32_t>;

    std::map<std::string, std::size_t, std::less<>> reader_of_;  // consumers with a side effect
    std::set<std::string, std::less<>> transactional_;           // their aborts are no harm
    RecordIndex index_;
    std::vector<Record> records_;
    std::map<trace::Name, std::vector<Place>> places_;  // by producer and number
    std::map<trace::Partition, Log> logs_;
    std::vector<Reader> readers_;
    std::map<Holding, Held> held_;
    std::map<Holding, Held> abandoned_;         // by a consumer that is gone
    std::multimap<Request, Place> unanswered_;  // sent with acks=0
    std::vector<Harm> harms_;
    std::multimap<Place, std::size_t> lasting_;  // places in harms_, by record
    std::int64_t sent_ = 0;
    std::int64_t acked_ = 0;
    std::int64_t processed_ = 0;
};

}  // namespace brokerscope::sim::sandbox
