#pragma once
// Which business records an event is about, and which one a consumer is processing. This resolves
// `record: shop/3` in a scenario.
//
// A record is identified by its client and number. Different batches can have equal bytes, and a
// truncation reuses offsets, so a stored batch is located by partition, offset and leader epoch.
//
// Triggers and applications query the index during a run, lessons query it over a trace. Every
// batch costs memory, so nothing is kept before `begin`.

#include "core/trace/events.h"
#include "sim/events/record_id.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace brokerscope::sim {

class RecordIndex {
public:
    RecordIndex();
    RecordIndex(const RecordIndex& other);
    RecordIndex& operator=(const RecordIndex& other);
    ~RecordIndex();

    /// Indexes the records that are sent from now on.
    void begin();
    void on_event(const core::trace::Event& event);

    /// Is record `number` of `client` in the batch or range of `event`? Pre: `event` is the latest
    /// one, or close to it.
    bool holds(const core::trace::Event& event, core::trace::Name client,
               std::int64_t number) const;

    /// The record at `index` in the batch that a consumer found at `batch_offset` with this
    /// content; nothing if no client of the run sent such bytes.
    std::optional<RecordId> record_at(core::trace::Partition partition, core::Offset batch_offset,
                                      core::trace::ContentHash content, std::int32_t index) const;
    /// The record that `record` was derived from, or else `record` itself: a dead letter represents
    /// the record that could not be processed.
    RecordId origin(RecordId record) const;

private:
    class Impl;
    std::unique_ptr<Impl> impl_;  // null before `begin`
};

}  // namespace brokerscope::sim
