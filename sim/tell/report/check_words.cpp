#include "sim/tell/report/check_words.h"

#include "core/base/assert.h"
#include "sim/language/plural.h"
#include "sim/scenario/check_table.h"

namespace brokerscope::sim {

namespace {

constexpr auto violation_counts = std::to_array<std::pair<Check, PluralMessage>>({
    {Check::lost_acked, msgs("{n} acknowledged record lost", "{n} acknowledged records lost")},
    {Check::lost_delivery, msgs("{n} record skipped unread", "{n} records skipped unread")},
    {Check::lost_effect, msgs("{n} record never processed", "{n} records never processed")},
    {Check::lost_silent,
     msgs("{n} record lost without an error", "{n} records lost without an error")},
    {Check::lost_unheard, msgs("{n} record dropped unreported", "{n} records dropped unreported")},
    {Check::dup_log, msgs("{n} duplicate in the log", "{n} duplicates in the log")},
    {Check::dup_delivery, msgs("{n} duplicate delivery", "{n} duplicate deliveries")},
    {Check::dup_effect,
     msgs("{n} record processed more than once", "{n} records processed more than once")},
    {Check::order_log, msgs("{n} pair swapped in the log", "{n} pairs swapped in the log")},
    {Check::order_key,
     msgs("{n} record out of order within a key", "{n} records out of order within a key")},
    {Check::order_global,
     msgs("{n} pair processed out of order", "{n} pairs processed out of order")},
    {Check::inconsistent_offset, msgs("{n} offset used twice", "{n} offsets used twice")},
    {Check::phantom, msgs("{n} record in the wrong log", "{n} records in the wrong log")},
    {Check::failed_but_visible,
     msgs("{n} failed send written anyway", "{n} failed sends written anyway")},
    {Check::unseen, msgs("{n} record not read", "{n} records not read")},
    {Check::divergent, msgs("{n} difference between replicas", "{n} differences between replicas")},
    {Check::nonmonotonic_poll, msgs("{n} poll went back", "{n} polls went back")},
    {Check::poll_skip, msgs("{n} record skipped by a poll", "{n} records skipped by a poll")},
    {Check::commit_regress, msgs("{n} commit went back", "{n} commits went back")},
    {Check::commit_ahead, msgs("{n} commit before processing", "{n} commits before processing")},
    {Check::ghost_effect,
     msgs("{n} mismatch with the database", "{n} mismatches with the database")},
    {Check::aborted_read, msgs("{n} aborted record read", "{n} aborted records read")},
    {Check::dirty_read, msgs("{n} uncommitted record read", "{n} uncommitted records read")},
    {Check::torn_txn, msgs("{n} torn transaction", "{n} torn transactions")},
    {Check::txn_lost, msgs("{n} committed transaction lost", "{n} committed transactions lost")},
    {Check::hung_txn, msgs("{n} hanging transaction", "{n} hanging transactions")},
    {Check::eos_loop, msgs("{n} input with a wrong result", "{n} inputs with a wrong result")},
    {Check::write_cycle, msgs("{n} write cycle", "{n} write cycles")},
    {Check::read_cycle, msgs("{n} read cycle", "{n} read cycles")},
});
static_assert(violation_counts.size() == check_table.size());

}  // namespace

std::string violations_text(std::string_view check, std::int64_t count, std::string_view language) {
    for (const auto& [known, words] : violation_counts)
        if (check == known) return with_count(Speech(language), words, count);
    UNREACHABLE("not the name of a check");
}

}  // namespace brokerscope::sim
