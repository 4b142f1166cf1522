#pragma once
// One moment of a run, as the stage reads it. A recording and the sandbox each implement it: they
// differ in what they know of the run and in how they label records, but not in how it is drawn.

#include "sim/judge/view/history/history.h"
#include "sim/judge/view/records/harm.h"
#include "sim/language/speech.h"
#include "sim/picture/scene/barriers.h"
#include "sim/picture/scene/disk/disk_signs.h"
#include "sim/picture/stage/options.h"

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
    bool is_aiming = false;    ///< a click anywhere on a node must hit that node
    bool shows_risk = false;   ///< of records that are acked, and that no follower has
    bool has_subject = false;  ///< then such records get no ring
    std::optional<Tool> tool;  ///< that is being aimed
    bool may_swap = false;     ///< as in `Options`
};

class Source {
public:
    Source(const scenario::Scenario& of, const ClusterView& state, const History& past,
           std::string_view tongue)
        : scenario(of), view(state), history(past), language(tongue) {}
    virtual ~Source() = default;
    Source(const Source&) = delete;
    Source& operator=(const Source&) = delete;

    virtual std::optional<RecordId> record_in(trace::Partition partition, const LogBatch& batch,
                                              core::Offset offset) const = 0;
    /// The record from which a consumer made this one.
    virtual std::optional<RecordId> input_of(RecordId /*record*/) const { return std::nullopt; }
    virtual bool is_tombstone(RecordId /*record*/) const { return false; }
    /// Whether the scoreboard counts a send that has ended with an error as failed.
    virtual bool counts_as_failed(RecordId /*record*/) const { return true; }
    virtual bool is_isolated(std::string_view node) const = 0;
    /// The part of its way that a message has behind it at `when`; negative: it is not drawn.
    virtual double progress(const MessageView& message, core::Instant when) const = 0;

    /// For its card, and for a screen reader.
    virtual std::string label(RecordId record) const = 0;
    virtual std::string record_name(RecordId record, std::string_view node) const = 0;
    /// `crashed`, `isolated`; empty if nothing is wrong with the node.
    virtual std::string condition(std::string_view node) const = 0;
    virtual std::string description(std::string_view node) const = 0;

    /// The entity of a card. `place` is unique among the cards of its record.
    virtual std::string card_entity(RecordId /*record*/, const std::string& usual,
                                    const std::string& /*place*/) const {
        return usual;
    }
    /// What zooms in on a partition; empty: nothing does.
    virtual std::string zoom_entity(trace::Partition partition) const = 0;
    virtual bool is_ringed(RecordId /*record*/, bool /*is_harmed*/) const { return false; }
    virtual bool is_target(std::string_view /*node*/) const { return false; }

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
    std::set<RecordId> dropped;      ///< by their applications, so far
    std::span<const scenario::Fault> edits;
    const scene::Barriers* barriers = nullptr;
    const scene::DiskSigns* disks = nullptr;
    Cast cast;
    Layers layers;
    Emphasis emphasis;
    /// The run has no end, so logs scroll and cards keep one size. Only nodes take faults, so
    /// links, messages and replicas are no entities.
    bool is_live = false;
    std::size_t places = 0;  ///< the longest log of a comparison, so that both runs share a scale
};

/// The batch with this offset; null if the replica has none.
const LogBatch* batch_at(const ReplicaView& replica, core::Offset offset);

}  // namespace brokerscope::sim::stage
