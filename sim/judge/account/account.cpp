#include "sim/judge/account/account.h"

#include "core/base/assert.h"

namespace brokerscope::sim {

RecordClass class_of(RecordEnd end) {
    switch (end) {
        case RecordEnd::once: return RecordClass::once;
        case RecordEnd::done_but_aborted:
        case RecordEnd::done_but_rolled_back: return RecordClass::withdrawn;
        case RecordEnd::repeated: return RecordClass::repeated;
        case RecordEnd::failed:
        case RecordEnd::output_failed: return RecordClass::failed;
        case RecordEnd::abort_forced:
        case RecordEnd::aborted: return RecordClass::aborted;
        case RecordEnd::ignored:
        case RecordEnd::unpublished:
        case RecordEnd::output_dropped:
        case RecordEnd::forgotten: return RecordClass::dropped;
        case RecordEnd::lost: return RecordClass::lost;
        case RecordEnd::bypassed:
        case RecordEnd::skipped:
        case RecordEnd::rejected:
        case RecordEnd::archived:
        case RecordEnd::dead_lettered: return RecordClass::skipped;
        case RecordEnd::compacted:
        case RecordEnd::tombstone_missed:
        case RecordEnd::expired:
        case RecordEnd::topic_deleted: return RecordClass::removed;
        case RecordEnd::unsent:
        case RecordEnd::uncommitted:
        case RecordEnd::unassigned:
        case RecordEnd::unprocessed: return RecordClass::waiting;
        case RecordEnd::fetched:
        case RecordEnd::unobserved: return RecordClass::unknown;
    }
    UNREACHABLE("a record without a class");
}

std::int64_t AccountEntry::count(RecordClass wanted) const {
    std::int64_t sum = 0;
    for (std::size_t end = 0; end < ends.size(); ++end)
        if (class_of(static_cast<RecordEnd>(end)) == wanted) sum += ends[end].count;
    return sum;
}

}  // namespace brokerscope::sim
