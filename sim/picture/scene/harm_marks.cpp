#include "sim/picture/scene/harm_marks.h"

#include "sim/judge/view/records/record_at.h"
#include "sim/picture/scene/record_label.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace brokerscope::sim::scene {

namespace {

template <class Visit>
void each_harm(const Moment& moment, trace::Partition partition, Harm::Kind kind,
               const Visit& visit) {
    const trace::EventId now = moment.view.last_event();
    for (const Harm& harm : moment.harms) {
        if (!harm.holds_at(now)) break;
        if (harm.kind == kind && harm.partition == partition) visit(harm);
    }
}

}  // namespace

std::vector<Ghost> ghosts_of(const Moment& moment, trace::Partition partition) {
    std::vector<const Harm*> lost;
    each_harm(moment, partition, Harm::Kind::lost, [&](const Harm& one) { lost.push_back(&one); });
    const ReplicaView* log = lost.empty() ? nullptr : moment.view.log_of(partition);
    if (log == nullptr) return {};
    // What one leader wrote and the next one lacks stays together.
    std::map<core::LeaderEpoch, core::Offset> first;
    for (const Harm* harm : lost) {
        core::Offset& offset = first.try_emplace(harm->epoch, harm->offset).first->second;
        offset = std::min(offset, harm->offset);
    }
    // A record that never arrived belongs before the next one from its producer.
    constexpr std::int64_t searched = 256;
    std::map<RecordId, core::Offset> written;
    if (first.contains(core::no_leader_epoch))
        for (const LogCell& cell : cells_of(*log, std::max(log->log_start, log->log_end - searched),
                                            log->log_end, moment.index))
            if (cell.record) written.try_emplace(*cell.record, cell.offset);
    std::vector<Ghost> ghosts;
    ghosts.reserve(lost.size());
    for (const Harm* harm : lost) {
        core::Offset before = log->log_end;
        if (harm->offset.value >= 0)
            before = std::min(before, first[harm->epoch]);
        else if (const auto next = written.upper_bound(harm->record);
                 next != written.end() && next->first.client == harm->record.client)
            before = next->second;
        ghosts.push_back({harm->record, harm->offset, before});
    }
    std::ranges::sort(ghosts, {}, [](const Ghost& ghost) {
        return std::tuple(ghost.before, ghost.offset, ghost.record);
    });
    return ghosts;
}

std::vector<RecordId> harmed(const Moment& moment, trace::Partition partition, Harm::Kind kind) {
    std::vector<RecordId> records;
    each_harm(moment, partition, kind, [&](const Harm& harm) { records.push_back(harm.record); });
    std::ranges::sort(records);
    return records;
}

std::string numbered(std::string_view label) {
    const bool is_bare =
        !label.empty() && label[0] >= '0' && label[0] <= '9' && !label.contains(':');
    return (is_bare ? "#" : "") + std::string(label);
}

void draw_card_shape(Sketch& sketch, Rect rect, Brush fill, Pen pen) {
    const double cut = std::min(rect.width, rect.height) * 0.24;
    sketch.polygon({{rect.x, rect.y},
                    {rect.right() - cut, rect.y},
                    {rect.right(), rect.y + cut},
                    {rect.right(), rect.bottom()},
                    {rect.x, rect.bottom()}},
                   fill, pen);
}

void mark_card(Sketch& sketch, Rect card, HarmSign sign, const Theme& theme) {
    const double radius = std::max(std::min(card.width, card.height) * 0.24, 5.5);
    draw_harm_sign(sketch, {card.right() - radius * 0.45, card.bottom() - radius * 0.1}, radius,
                   sign, theme);
}

}  // namespace brokerscope::sim::scene
