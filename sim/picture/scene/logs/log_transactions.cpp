#include "sim/picture/scene/logs/log_transactions.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scene {

namespace {

/// A line over the transaction's range. Ranges that overlap take turns in two tracks.
void paint_range(Easel& easel, const LogsPlan& plan, const ReplicaRow& row,
                 const LogTransaction& transaction, int track, const std::string& id) {
    const Theme& theme = easel.theme();
    const core::Offset end = transaction.marker ? *transaction.marker + 1 : row.replica->log_end;
    const double left =
        plan.x_of(std::max({transaction.first, plan.first, row.replica->log_start})) + 3;
    const double right = plan.x_of(std::min(end, plan.last())) - 3;
    if (right <= left) return;
    const double y = row.rect.y + plan.lane - (1.5 + 3.5 * track) * plan.scale;
    const EntityIndex mark = easel.entity(
        EntityKind::mark, fmt::format("mark:transaction:{}#{}", id, transaction.first.value),
        {left, y - 2, right - left, 4}, easel.say(state_of(transaction)),
        easel.say("producer {}, from offset {}", transaction.producer.value,
                  transaction.first.value));
    const Colour colour = !transaction.marker        ? theme.out_of_sync
                          : transaction.is_committed ? theme.good
                                                     : theme.quiet;
    const Pen pen{.colour = colour,
                  .width = 1.6 * theme.line * plan.scale,
                  .dash = transaction.marker ? Dash::solid : Dash::dashed};
    // The line has a gap above the records of other producers.
    const ReplicaLog& log = row.replica->log;
    double from = left;
    for (std::size_t i = log.lower_bound(std::max(transaction.first, plan.first));
         i < log.size() && log[i].base < std::min(end, plan.last()); ++i) {
        if (log[i].producer == transaction.producer) continue;
        if (const double to = plan.x_of(log[i].base) - 3; to > from)
            easel.line({from, y}, {to, y}, pen, mark);
        from = plan.x_of(log[i].end()) + 3;
    }
    if (from < right) easel.line({from, y}, {right, y}, pen, mark);
}

void paint_stable_offset(Easel& easel, const LogsPlan& plan, const ReplicaRow& row,
                         const std::string& id) {
    const Theme& theme = easel.theme();
    const ReplicaView& replica = *row.replica;
    const core::Offset lso =
        std::max(replica.log.last_stable_offset(replica.hw), replica.log_start);
    if (lso >= replica.hw || lso > plan.last() || replica.hw < plan.first) return;
    const double left = plan.x_of(std::max(lso, plan.first));
    const double top = row.rect.y + 2;
    const double bottom = row.rect.bottom() - plan.base;
    const EntityIndex mark =
        easel.entity(EntityKind::mark, "mark:lso:" + id, {left - 3, top, 9, bottom - top},
                     fmt::format("LSO {}", lso.value),
                     easel.say("read_committed consumers stop here; offsets {} to {} are held back",
                               lso.value, replica.hw.value - 1));
    easel.box({left, top, plan.x_of(std::min(replica.hw, plan.last())) - left, bottom - top}, 0,
              {.colour = faded(theme.out_of_sync, 0.22)}, {}, mark);
    if (!plan.shows_boundary(lso)) return;
    easel.line({left, top}, {left, bottom},
               {.colour = theme.out_of_sync, .width = 1.9 * theme.line * plan.scale}, mark);
    if (plan.lane > plan.small)
        easel.text({left - 3 - plan.small * 3, top, plan.small * 3, plan.lane - 4}, "LSO",
                   {.size = plan.small, .bold = true, .align = Align::right, .colour = theme.ink},
                   mark);
}

}  // namespace

Translatable state_of(const LogTransaction& transaction) {
    if (!transaction.marker) return msg("open transaction");
    if (transaction.is_committed) return msg("committed transaction");
    return msg("aborted transaction");
}

void paint_transactions(Easel& easel, const LogsPlan& plan, const ReplicaRow& row,
                        const std::string& id) {
    paint_stable_offset(easel, plan, row, id);
    core::Offset first_track_end{0};
    for (const LogTransaction& transaction : row.replica->log.transactions()) {
        if (transaction.first >= plan.last()) break;
        const bool is_free = transaction.first >= first_track_end;
        if (is_free) first_track_end = transaction.marker.value_or(row.replica->log_end) + 1;
        if (transaction.marker != transaction.first)
            paint_range(easel, plan, row, transaction, is_free ? 0 : 1, id);
    }
}

}  // namespace brokerscope::sim::scene
