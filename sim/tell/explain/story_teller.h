#pragma once
// Walks through a trace once and tells of a few records: gathers their facts, and what happened to
// the partitions and nodes on their way. The inside of `tell_records`.

#include "sim/tell/explain/record_story.h"

namespace brokerscope::sim {

class StoryTeller {
public:
    StoryTeller(const Explainable& what, const std::vector<RecordId>& records,
                std::string_view language);
    RecordStory tell();

private:
    /// More than that is no story.
    static constexpr std::size_t surroundings_max = 40;
    static constexpr std::size_t sentences_max = 240;

    struct Told {
        Place place;
        Sentence sentence;
        Phrase phrase = Phrase::sent;
        core::ErrorCode error = core::ErrorCode::none;  ///< of a try that failed
    };
    struct Fired {
        trace::EventId event = trace::no_event;
        std::string action;
        std::string target;
    };
    using RequestKey = std::tuple<trace::Name, trace::Name, std::int32_t>;
    using Affected = std::vector<std::size_t>;  ///< of story_.records

    // Before telling: whom it is about, and how far.
    void look_around();
    void look_at(Place place, const trace::Event& event);
    bool ends_unread(std::size_t record);
    void note_lie(std::size_t record, const trace::Event& event);
    bool passes_one_by(const trace::Event& event) const;

    // What the present event is about.
    Affected affected() const;
    std::string label(const Affected& records) const;
    std::optional<std::int32_t> index_in(std::size_t record, trace::ContentHash content) const;
    core::Offset offset_at(const RecordFacts& facts, core::Offset base) const;
    Mark mark() const { return {place_, event_->id, event_->time, event_->node}; }
    bool concerns(trace::Partition partition) const { return partitions_.contains(partition); }
    const Fired* fault_behind(trace::EventId event) const;
    std::string fault_name(std::int32_t fault) const;
    Attempt* attempt_of(trace::Name client, trace::Name broker, std::int32_t correlation);

    void say(Phrase phrase, const Values& values, std::vector<trace::EventId> more = {});
    void say_around(Phrase phrase, const Values& values, std::vector<trace::EventId> more = {});
    void say_of_group(Phrase phrase, const Values& values);
    void flush_copies();
    void fold_tries();
    void say_down(Phrase plain, Phrase by_fault);
    void finish();
    void tell_polled();
    void tell_readable();

    // Records (record_story.cpp).
    void on(const trace::RecordSent&);
    void on(const trace::BatchSent&);
    void on(const trace::BatchAppended&);
    void on(const trace::HwAdvanced&);
    void on(const trace::BatchDeduplicated&);
    void on(const trace::ProduceAnswered&);
    void on(const trace::BatchRetried&);
    void on(const trace::BatchAcknowledged&);
    void on(const trace::BatchFailed&);
    void on(const trace::AlarmRaised&);
    void on(const trace::ApplicationStopped&);
    void on(const trace::RecordPolled&);
    void on(const trace::RecordTaken&);
    void on(const trace::RecordEffect&);
    void on(const trace::RecordProcessed&);
    void on(const trace::PositionReset&);
    void on(const trace::LogTruncated&);
    void on(const trace::LogRecovered&);
    void on(const trace::AuditRead&);
    void on(const trace::AuditEnded&);
    void on_cut(const trace::Partition& partition, core::Offset to, bool at_start);
    // The groups that read them (group_story.cpp).
    void on(const trace::PartitionAcquired&);
    void on(const trace::PartitionRevoked&);
    void on(const trace::OffsetsCommitted&);
    void on(const trace::CommitRejected&);
    void on(const trace::CommitAnswered&);
    void on(const trace::PollOverdue&);
    void on(const trace::MemberLeft&);
    void on(const trace::RecordParked&);
    void on(const trace::RecordDerived&);
    void on(const trace::RecordRecognised&);
    std::string polled_label(trace::Partition partition, core::Offset offset) const;
    // The world around them (surroundings.cpp).
    void on(const trace::MessageSent&);
    void on(const trace::MessageLost&);
    void on(const trace::MessageHeld&);
    void on(const trace::ConnectionClosed&);
    void on(const trace::FaultFired&);
    void on(const trace::FaultTouched&);
    void on(const trace::NodeStarted&);
    void on(const trace::NodeStopped&);
    void on(const trace::NodeCrashed&);
    void on(const trace::NodePaused&);
    void on(const trace::NodeResumed&);
    void on(const trace::DiskLost&);
    void on(const trace::DiskDamaged&);
    void on(const trace::DiskFailed&);
    void on(const trace::LogDirFailed&);
    bool is_log_of_ours(std::string_view file) const;
    void on(const trace::LogStartAdvanced&);
    void on(const trace::RecordsCompacted&);
    void on_removed(trace::Partition partition, core::Offset from, core::Offset to);
    void on(const trace::BrokerFenced&);
    void on(const trace::LeaderElected&);
    void on(const trace::LeaderStarted&);
    void on(const trace::IsrShrunk&);
    void on(const trace::IsrExpanded&);
    template <class Other>
    void on(const Other&) {}

    const Explainable& what_;
    Wording words_;
    RecordStory story_;
    std::vector<std::vector<Place>> lives_;            // by record
    std::vector<std::vector<RecordInBatch>> batches_;  // by record
    std::set<trace::Partition> partitions_;
    std::set<trace::Name> nodes_;
    std::set<RequestKey> requests_;
    Place until_ = 0;
    int effects_seen_ = 0;  ///< once it happened twice, more of the same is no news
    /// Where the records lie, as their leaders wrote them first.
    std::map<std::pair<trace::Partition, core::Offset>, Place> lies_at_;

    Place place_ = 0;
    const trace::Event* event_ = nullptr;
    std::vector<Told> told_;
    /// The last sentence about a commit: of what, and how many there were before it.
    struct CommitTold {
        trace::Partition partition;
        bool covers = false;  ///< one of the records
        std::size_t lines = 0;
    };
    CommitTold commit_told_;
    std::size_t around_ = 0;
    Place begin_ = no_place;            ///< of the first record's life
    std::optional<Told> owner_before_;  ///< who read the partition when that began
    std::map<std::int32_t, Fired> fired_;
    struct Watched {
        RequestKey request;
        trace::Kind kind;
    };
    std::map<trace::MessageId, Watched> watched_;
    std::map<trace::MessageId, std::pair<std::int32_t, trace::EventId>> touched_;
    std::set<trace::Name> down_;
    std::map<trace::Name, Phrase> halted_;  ///< on their way down, because their disks failed
    std::set<std::pair<trace::Name, trace::Name>> damaged_;  ///< files that a disk keeps wrongly
    struct Copies {
        std::vector<std::string> nodes;
        std::vector<trace::EventId> events;
        core::Instant time;
        Place place = no_place;
        std::string label;
        core::Offset offset;
    };
    std::optional<Copies> copies_;
    std::map<std::pair<trace::Name, core::Offset>, core::Instant> taken_;
};

}  // namespace brokerscope::sim
