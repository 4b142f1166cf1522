#pragma once
// One moment of a run, as the stage reads it. Things have the names that the scenario, the lessons
// and the explanations use.

#include "sim/judge/view/history/history.h"
#include "sim/judge/view/records/harm.h"
#include "sim/language/speech.h"
#include "sim/picture/scene/barriers.h"
#include "sim/picture/scene/disk/disk_signs.h"
#include "sim/picture/scene/record_label.h"
#include "sim/picture/stage/options.h"

#include <map>
#include <set>

namespace brokerscope::sim::stage {

/// Who is on the stage.
struct Cast {
    struct Topic {
        std::string name;
        int partitions = 0;
        int min_in_sync = 1;         ///< 1 if it is not known
        bool waits_for_all = false;  ///< its producers use acks=all
    };
    struct Producer {
        std::string node;
        std::vector<std::string> lives;  ///< `node`, and the nodes that it has replaced
    };
    /// A consumer group, or a consumer without one.
    struct Reader {
        std::string name;
        std::string title;  ///< empty: it is no group
        std::string entity;
        std::vector<std::string> members;
        bool is_chosen = false;  ///< if none is, the logs show the offsets of all
        bool is_share = false;
    };

    std::vector<std::string> brokers, controllers, services;
    std::vector<Topic> topics;
    std::vector<Producer> producers;
    std::vector<Reader> readers;
    std::set<std::string> left_out = {};  ///< clients of other topics than the zoomed one
};

/// What the picture is about.
struct Emphasis {
    std::set<std::string, std::less<>> ringed;  ///< entities
    /// These two stay in view when newer records would push them out.
    std::set<RecordId> records;
    std::set<std::pair<trace::Partition, core::Offset>> offsets;
    std::set<RecordId> marked;  ///< ringed wherever a card shows their harm
    std::optional<trace::Partition> zoom;
    bool is_aiming = false;               ///< a click anywhere on a node must hit that node
    bool shows_risk = false;              ///< of records that are acked, and that no follower has
    bool has_subject = false;             ///< then such records get no ring
    std::optional<Tool> tool;             ///< that is being aimed
    bool may_swap = false;                ///< as in `Options`
    bool is_at_rest = false;              ///< likewise
    std::set<std::string> subjects = {};  ///< as in `Options`
    bool has_problem = false;             ///< it has `Options::steps`

    /// The picture in which a problem opens leaves out whatever only happens at the same time.
    bool is_opening() const { return has_problem && is_at_rest; }
    bool is_bystander(const std::string& node) const {
        return is_opening() && !subjects.contains(node);
    }
};

/// What the sandbox knows beyond its recording, whose scenario also has the clients that are gone.
struct Live {
    Cast cast;
    Emphasis emphasis;
    bool is_about_harm = false;  ///< of `emphasis.records`; only the cards that show it get a ring
    core::Duration between_brokers;
    bool reduces_motion = false;
    std::string hint;  ///< the line below the tools
    bool is_hint_urgent = false;
    std::map<std::string, std::string, std::less<>> roles = {};  ///< what each node does
};

class Source {
public:
    /// Its arguments outlive it.
    Source(const scene::Moment& moment, const scene::Look& look, const Options& options);
    Source(const Source&) = delete;
    Source& operator=(const Source&) = delete;

    std::optional<RecordId> record_in(trace::Partition partition, const LogBatch& batch,
                                      core::Offset offset) const;
    /// The record from which a consumer made this one.
    std::optional<RecordId> input_of(RecordId record) const {
        return moment_.index.source_of(record);
    }
    bool is_tombstone(RecordId record) const { return moment_.index.is_tombstone(record); }
    bool is_isolated(std::string_view id) const { return barriers_.is_isolated(id); }
    /// The part of its way that a message has behind it at `when`; negative: it is not drawn.
    double progress(const MessageView& message, core::Instant when) const;

    /// For its card, and for a screen reader.
    std::string label(RecordId record) const;
    std::string record_name(RecordId record, std::string_view holder) const;
    /// `crashed`, `isolated`; empty if nothing is wrong with the node.
    std::string condition(std::string_view id) const;
    std::string description(std::string_view id) const;

    /// The entity of a card. `place` is unique among the cards of its record.
    std::string card_entity(RecordId record, const std::string& usual,
                            const std::string& place) const;
    /// What zooms in on a partition; empty: nothing does.
    std::string zoom_entity(trace::Partition partition) const;
    bool is_ringed(RecordId record, bool is_harmed) const;
    bool is_target(std::string_view id) const {
        return options_.tool && options_.targets.contains(id);
    }
    static constexpr std::int64_t few_records = 7;
    /// Its scenario sends so few that all fit in one row of large cards.
    bool has_few_records() const;
    /// A lesson wants every record in the picture. A document can zoom and find, so it shows fewer.
    bool prefers_large_cards() const { return options_.scores || (is_wide_ && has_few_records()); }
    /// Whatever the zoom is.
    const std::vector<std::string>& all_topics() const { return all_topics_; }

    trace::EventId now() const { return view.last_event(); }
    bool shows(Layer layer) const { return layers.has(layer); }
    std::string text(trace::Name name) const { return std::string(view.names().text(name)); }
    /// `orders/0`
    std::string text(trace::Partition partition) const;
    /// The empty name if the trace does not have it.
    trace::Name name(std::string_view text) const;
    /// Null: it has never started.
    const NodeView* node(std::string_view id) const;
    const ProducerView* producer(std::string_view id) const;
    const GroupView* group(const Cast::Reader& reader) const;
    /// Of its first member; null if the scenario does not have that.
    const scenario::ConsumerSpec* spec(const Cast::Reader& reader) const;
    bool reads(const Cast::Reader& reader, trace::Partition partition) const;
    std::optional<core::Offset> committed(const Cast::Reader& reader,
                                          trace::Partition partition) const;
    /// From the committed offset to the high watermark, as kafka-consumer-groups reports it.
    std::int64_t lag(const Cast::Reader& reader, trace::Partition partition) const;
    /// Those of the cast's topics.
    std::vector<trace::Partition> partitions() const;
    /// Its leader, ISR and offsets.
    std::string describe(const PartitionView& state) const;

    const scenario::Scenario& scenario;
    const ClusterView& view;
    const History& history;
    std::string_view language;
    Speech say{language};
    core::Instant time;
    core::Duration linger;           ///< how long a dropped message stays in the picture
    std::vector<const Harm*> harms;  ///< that hold now, in the order in which they happened
    // Both are sorted. They can have many thousands, and each frame lists them anew.
    std::vector<RecordId> dropped;      ///< by their applications, so far
    std::vector<RecordId> undelivered;  ///< those, and the ones whose sends have failed for good
    std::span<const scenario::Fault> edits;
    const scene::Barriers* barriers = nullptr;
    const scene::DiskSigns* disks = nullptr;
    Cast cast;
    Layers layers;
    Emphasis emphasis;
    /// The run has no end, so logs scroll and cards keep one size. Only nodes take faults, so
    /// links, messages and replicas are no entities.
    bool is_live = false;
    Pace pace = Pace::still;
    std::size_t places = 0;  ///< the longest log of a comparison, so that both runs share a scale

private:
    void cast_nodes(const scene::Look& look);
    void cast_topics();
    void emphasize(const scene::Look& look, const Options& options);

    const scene::Moment& moment_;
    scene::RecordLabels labels_;
    scene::Barriers barriers_;
    scene::DiskSigns disks_;
    const Options& options_;
    bool is_wide_ = false;  // it is no phone
    std::set<RecordId> focus_;
    std::vector<std::string> all_topics_;
};

/// A topic's min.insync.replicas, at most its replication factor. Nothing if the scenario does not
/// say, or if real clients or a change to the brokers may have set it.
std::optional<int> min_in_sync_at(const scene::Moment& moment, const std::string& name);

/// The batch with this offset; null if the replica has none.
const LogBatch* batch_at(const ReplicaView& replica, core::Offset offset);

}  // namespace brokerscope::sim::stage
