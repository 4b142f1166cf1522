#pragma once
// A moment of a recording as a `Source`. Things have the names that the scenario, the lessons and
// the explanations use.

#include "sim/picture/scene/record_label.h"
#include "sim/picture/stage/source.h"

namespace brokerscope::sim::stage {

class RecordedSource final : public Source {
public:
    /// Its arguments outlive it.
    RecordedSource(const scene::Moment& moment, const scene::Look& look, const Options& options);

    std::optional<RecordId> record_in(trace::Partition partition, const LogBatch& batch,
                                      core::Offset offset) const override;
    std::optional<RecordId> input_of(RecordId record) const override {
        return moment_.index.source_of(record);
    }
    bool is_tombstone(RecordId record) const override { return moment_.index.is_tombstone(record); }
    bool is_isolated(std::string_view id) const override { return barriers_.is_isolated(id); }
    double progress(const MessageView& message, core::Instant when) const override;

    std::string label(RecordId record) const override;
    std::string record_name(RecordId record, std::string_view holder) const override;
    std::string condition(std::string_view id) const override;
    std::string description(std::string_view id) const override;
    std::string zoom_entity(trace::Partition partition) const override;

    bool is_ringed(RecordId record, bool /*is_harmed*/) const override {
        return focus_.contains(record);
    }

    bool is_target(std::string_view id) const override {
        return options_.tool && options_.targets.contains(id);
    }

    /// Whatever the zoom is.
    const std::vector<std::string>& all_topics() const { return all_topics_; }

private:
    void cast_nodes(const scene::Look& look);
    void cast_topics();
    void emphasize(const scene::Look& look, const Options& options);

    const scene::Moment& moment_;
    scene::RecordLabels labels_;
    scene::Barriers barriers_;
    scene::DiskSigns disks_;
    const Options& options_;
    std::set<RecordId> focus_;
    std::vector<std::string> all_topics_;
};

/// A topic's min.insync.replicas, at most its replication factor. Nothing if the scenario does not
/// say, or if real clients or a change to the brokers may have set it.
std::optional<int> min_in_sync_at(const scene::Moment& moment, const std::string& name);

}  // namespace brokerscope::sim::stage
