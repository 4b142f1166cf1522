#pragma once
// The sandbox's present moment, for the stage.

#include "sim/picture/stage/source.h"
#include "sim/screen/sandbox/screen/words.h"

namespace brokerscope::sim::sandbox {

class LiveSource final : public stage::Source {
public:
    /// `sandbox` and `state` outlive it.
    LiveSource(const Sandbox& sandbox, const ViewState& state, std::string_view tongue);

    std::optional<RecordId> record_in(trace::Partition partition, const LogBatch& batch,
                                      core::Offset offset) const override {
        return run_.record_in(partition, batch, offset);
    }
    bool counts_as_failed(RecordId record) const override;
    bool is_isolated(std::string_view id) const override;
    double progress(const MessageView& message, core::Instant when) const override;

    std::string label(RecordId record) const override { return words_.label(record); }
    std::string record_name(RecordId record, std::string_view /*node*/) const override {
        return say("Record {}", label(record));
    }
    std::string condition(std::string_view id) const override { return words_.condition(id); }
    std::string description(std::string_view id) const override;

    std::string card_entity(RecordId record, const std::string& usual,
                            const std::string& place) const override;
    std::string zoom_entity(trace::Partition partition) const override {
        return fmt::format("partition:{}", partition.index);
    }
    bool is_ringed(RecordId record, bool is_harmed) const override;
    bool is_target(std::string_view id) const override;

    const Topic& topic;  ///< the one on the stage
    const LiveAccount& account;

private:
    void cast_nodes();
    void emphasize();

    const Sandbox& sandbox_;
    const Playthrough& run_;
    const ViewState& state_;
    Words words_;
    scene::Barriers barriers_;
    scene::DiskSigns disks_;
};

/// Null: none is shown, or it has not happened yet.
const Harm* shown_harm(const ViewState& state, const Sandbox& sandbox);

}  // namespace brokerscope::sim::sandbox
