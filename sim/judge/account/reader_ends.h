#pragma once
// What one reader made of each record. A record counts as processed only if the trace shows that it
// was, never because no check has found it missing.

#include "sim/judge/account/send_ends.h"

namespace brokerscope::sim {

class ReaderEnds {
public:
    /// `scope` does one kind of work. All arguments must outlive it.
    ReaderEnds(const Evidence& evidence, const Scope& scope, const SendEnds& sends,
               const CheckResults& checks, bool is_real, std::span<const Scope> all);

    /// Pre: the record got into a batch.
    RecordEnd of(RecordSlot record) const;
    /// How often it did its work for a business record. 2 stands for more, too.
    int times(RecordSlot origin) const;
    const Scope& scope() const { return scope_; }
    bool is_real() const { return is_real_; }
    bool was_redelivered(RecordSlot record) const;

private:
    /// Null unless a share group has read the partition of this record.
    const ShareDeliveries* deliveries_of(RecordSlot record) const;
    void note_polls();
    void note_violations(const CheckResults& checks);
    RecordEnd unread(RecordSlot record) const;
    bool is_bypassed(RecordSlot record) const;

    const Evidence& evidence_;
    const Scope& scope_;
    const SendEnds& sends_;
    bool is_real_;
    std::set<PartitionIndex> observed_;  // it only polls them, and another consumer processes them
    // All by origin, since a result or a dead letter stands for its input.
    RecordMarks done_, repeated_, skipped_, expired_, dead_lettered_, missed_tombstones_;
    /// Only for a processor with a side effect, which can happen although its result is missing.
    std::optional<RecordMarks> effected_;
};

}  // namespace brokerscope::sim
