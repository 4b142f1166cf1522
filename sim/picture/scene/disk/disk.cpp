#include "sim/picture/scene/disk/disk.h"

#include "sim/picture/scene/disk/disk_parts.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/partition_nodes.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

const DiskView nothing;

class DiskPainter {
public:
    DiskPainter(const Moment& moment, const Look& look, const DiskShown& shown)
        : moment_(moment),
          theme_(look.theme),
          shown_(shown),
          plan_(look, shown.view),
          easel_(look),
          picture_{easel_, plan_, shown.view != nullptr ? *shown.view : nothing, moment.time,
                   moment.pace},
          unsynced_(picture_.unsynced()),
          id_(fmt::format("{}@{}", partition_text(shown.partition, moment.view.names()),
                          shown.node)) {}

    DrawList paint() {
        paint_tabs();
        if (shown_.view == nullptr)
            say_instead(msg("Reading the disk …"));
        else if (shown_.view->segments.empty())
            say_instead(msg("No such log on disk."));
        else
            paint_log();
        return std::move(easel_).finish();
    }

private:
    const SegmentBox* box_of(std::size_t segment) const {
        for (const SegmentBox& box : plan_.segments)
            if (box.first <= segment && segment < box.end) return &box;
        return nullptr;
    }
    const StoredSegment& shown_segment() const {
        return shown_.view->segments[shown_.view->close_up.segment];
    }

    void say_instead(const Translatable& words) {
        easel_.text(plan_.files, easel_.say(words),
                    {.size = plan_.text, .align = Align::left, .colour = theme_.quiet});
    }

    /// Returns where it ends.
    double paint_tab(double x, EntityKind kind, std::string id, const std::string& name,
                     bool chosen) {
        const TextStyle style{.size = plan_.text,
                              .bold = chosen,
                              .align = Align::centre,
                              .colour = chosen ? theme_.ink : theme_.quiet};
        const double width =
            text_width(name, {.size = plan_.text, .bold = true}) + plan_.text * 1.4;
        const Rect rect{x, plan_.tabs.y, width, plan_.tabs.height};
        if (rect.right() > plan_.tabs.right()) return x;
        const EntityIndex entity = easel_.entity(kind, std::move(id), rect, name);
        easel_.box(rect, 5 * plan_.scale, {.colour = chosen ? theme_.panel : theme_.ground},
                   picture_.pen(chosen ? theme_.edge : theme_.link), entity);
        easel_.text(rect, name, style, entity);
        return rect.right() + plan_.text * 0.4;
    }

    /// Which partition, on which broker.
    void paint_tabs() {
        const trace::NameTable& names = moment_.view.names();
        double x = plan_.tabs.x;
        for (const trace::Partition& one : partitions_in_order(moment_)) {
            const std::string name = partition_text(one, names);
            x = paint_tab(x, EntityKind::partition, "partition:" + name, name,
                          one == shown_.partition);
        }
        x += plan_.text;
        std::vector<std::string> brokers;
        for (const ReplicaView& one : moment_.view.replicas())
            if (one.partition == shown_.partition) brokers.emplace_back(names.text(one.node));
        std::ranges::sort(brokers);
        for (const std::string& broker : brokers)
            x = paint_tab(x, EntityKind::node, "node:" + broker, broker, broker == shown_.node);
        const bool looks = shown_.view != nullptr && shown_.view->lookup.has_value();
        const std::string name(easel_.say(looks ? msg("Back to the end") : msg("Find …")));
        const double width =
            text_width(name, {.size = plan_.text, .bold = true, .colour = {}}) + plan_.text * 1.4;
        if (plan_.tabs.right() - width > x)
            paint_tab(plan_.tabs.right() - width, EntityKind::button,
                      looks ? "button:disk-end" : "button:disk-find", name, false);
    }

    /// `meaning` only where both have room.
    void paint_label(const Rect& row, const Translatable& name, const Translatable& meaning) {
        const double upper = plan_.text * 1.25;
        const double lower = plan_.small * 1.3;
        const bool both =
            !meaning.english.empty() && upper + lower <= row.height + plan_.text * 0.3;
        const double top = row.centre().y - (both ? upper + lower : upper) / 2;
        easel_.text({plan_.labels.x, top, plan_.labels.width, upper}, easel_.say(name),
                    {.size = plan_.text, .bold = true, .colour = theme_.ink});
        if (both)
            easel_.text({plan_.labels.x, top + upper, plan_.labels.width, lower},
                        easel_.say(meaning), picture_.small(theme_.quiet));
    }

    void paint_log() {
        paint_zoom();
        paint_files();
        paint_index();
        paint_label(plan_.memory, msg("In memory"), msg("lost if power fails"));
        paint_label(plan_.device, msg("On disk"), msg("synced file data"));
        for (const Rect& lane : {plan_.memory, plan_.device})
            easel_.box(lane, 3 * plan_.scale, {.colour = theme_.track}, {});
        if (plan_.earlier.width > 0) paint_earlier();
        for (const DiskCell& cell : plan_.cells) paint_batch(cell);
        if (plan_.goes_on)
            easel_.text({plan_.cells.back().rect.right() + 4 * plan_.scale, plan_.device.y,
                         plan_.text * 2, plan_.device.height},
                        "…", picture_.small(theme_.quiet));
        paint_synced();
        paint_label(plan_.arm, msg("Device"), {});
        paint_device(picture_);
        paint_lookup(picture_);
        paint_figures(picture_);
        if (shown_.view->lookup && shown_.view->lookup->found) paint_steps();
    }

    /// Where the steps of a look-up happen.
    void paint_steps() {
        const LogLookup& lookup = *shown_.view->lookup;
        if (const SegmentBox* box = box_of(lookup.segment))
            paint_step(picture_, {box->rect.right() - plan_.text, box->rect.y + plan_.text * 0.9},
                       1);
        const auto cell_at = [&](std::int64_t position) {
            return std::ranges::find_if(
                plan_.cells, [&](const DiskCell& one) { return one.batch->position == position; });
        };
        const auto start = cell_at(lookup.start ? lookup.start->position : 0);
        const auto found = cell_at(lookup.found->position);
        if (found == plan_.cells.end()) return;
        const double from = start != plan_.cells.end() ? start->rect.x : plan_.cells.front().rect.x;
        paint_step(picture_, {from - plan_.text * 0.8, plan_.index.centre().y}, 2);
        easel_.box(found->rect, 4 * plan_.scale, {}, picture_.pen(theme_.lit, 2.4));
        const double y = plan_.memory.bottom() + plan_.text * 0.2;
        easel_.line({from, y}, {found->rect.centre().x, y}, picture_.pen(theme_.lit, 2.4));
        paint_step(picture_, {found->rect.centre().x, y}, 3);
    }

    // Segments

    void paint_files() {
        paint_label(plan_.files, msg("Segments"), msg("files of this log"));
        easel_.box(plan_.others, 3 * plan_.scale, {}, picture_.pen(theme_.link, 1, Dash::dotted));
        easel_.text(plan_.others, easel_.say("other files"),
                    picture_.small(theme_.quiet, Align::centre));
        std::int64_t largest = 1;
        for (const StoredSegment& one : shown_.view->segments)
            largest = std::max(largest, one.size);
        for (const SegmentBox& box : plan_.segments) paint_segment(box, largest);
    }

    void paint_segment(const SegmentBox& box, std::int64_t largest) {
        const auto& all = shown_.view->segments;
        std::int64_t size = 0, synced = 0;
        for (std::size_t i = box.first; i < box.end; ++i) {
            size += all[i].size;
            synced += std::min(all[i].synced, all[i].size);
        }
        const auto count = static_cast<std::int64_t>(box.end - box.first);
        const bool is_active = box.end == all.size();
        const std::string name =
            count > 1 ? easel_.say("{} files", count) : segment_text(all[box.first].base);
        const std::string facts = bytes_text(size);
        const EntityIndex entity = easel_.entity(
            EntityKind::button, fmt::format("button:disk-segment-{}", all[box.first].base.value),
            box.rect, name, easel_.say("{}, {} of it on disk", facts, bytes_text(synced)));
        if (count > 1)  // a pile
            for (const double behind : {6.0, 3.0})
                easel_.box({box.rect.x + behind * plan_.scale, box.rect.y - behind * plan_.scale,
                            box.rect.width - behind * plan_.scale, box.rect.height},
                           3 * plan_.scale, {.colour = theme_.panel}, picture_.pen(theme_.link),
                           entity);
        easel_.box(box.rect, 3 * plan_.scale, {.colour = theme_.panel},
                   picture_.pen(is_active ? theme_.ink : theme_.edge, is_active ? 1.5 : 1), entity);
        // Filled as far as the largest is.
        const double whole = box.rect.width - 4 * plan_.scale;
        const double per_byte = whole / static_cast<double>(largest * count);
        const Rect bar{box.rect.x + 2 * plan_.scale, box.rect.bottom() - plan_.small * 0.62,
                       static_cast<double>(synced) * per_byte, plan_.small * 0.5};
        if (bar.width > 0) easel_.box(bar, 0, {.colour = theme_.leader}, {}, entity);
        if (size > synced)
            easel_.box({bar.right(), bar.y,
                        std::max(static_cast<double>(size - synced) * per_byte, 3 * plan_.scale),
                        bar.height},
                       0, unsynced_, {}, entity);
        const double line = plan_.small * 1.3;
        const Rect words{box.rect.x + 5 * plan_.scale, box.rect.y + 2 * plan_.scale,
                         box.rect.width - 10 * plan_.scale, line};
        easel_.text(words, name, picture_.small(theme_.ink, Align::left, true), entity);
        easel_.text({words.x, words.bottom(), words.width, line}, facts,
                    picture_.small(theme_.quiet), entity);
    }

    /// From the segment to what is seen of it.
    void paint_zoom() {
        if (plan_.cells.empty()) return;
        const SegmentBox* box = box_of(shown_.view->close_up.segment);
        if (box == nullptr) return;
        const double top = box->rect.bottom();
        const double left = plan_.earlier.width > 0 ? plan_.earlier.x : plan_.cells.front().rect.x;
        easel_.polygon({{box->rect.x, top},
                        {box->rect.right(), top},
                        {plan_.cells.back().rect.right(), plan_.index.y},
                        {left, plan_.index.y}},
                       {.colour = faded(theme_.link, 0.25)}, {});
    }

    // Batches

    void paint_index() {
        paint_label(plan_.index, msg("Index"), {});
        if (shown_.view->close_up.entries.empty())
            easel_.text(plan_.index, easel_.say("no entries yet: one per index.interval.bytes"),
                        picture_.small(theme_.quiet));
        for (const StoredEntry& entry : shown_.view->close_up.entries) {
            const auto cell = std::ranges::find_if(plan_.cells, [&](const DiskCell& one) {
                return one.batch->position == entry.position;
            });
            if (cell == plan_.cells.end()) continue;
            const double x = cell->rect.x;
            const double bottom = plan_.memory.y;
            const double head = 4 * plan_.scale;
            easel_.polygon(
                {{x, bottom}, {x - head, bottom - head * 1.6}, {x + head, bottom - head * 1.6}},
                {.colour = theme_.ink}, {});
            easel_.text({x + head * 1.5, plan_.index.y, cell->rect.width * 2, plan_.index.height},
                        fmt::format("{}", entry.offset.value), picture_.small(theme_.ink));
        }
    }

    /// What lies before the batches that are shown: each lane says how much of it is there.
    void paint_earlier() {
        const StoredSegment& segment = shown_segment();
        const std::int64_t bytes = plan_.cells.front().batch->position;
        std::int64_t cached = segment.in_memory;
        for (const DiskCell& cell : plan_.cells)
            if (cell.batch->in_memory) cached -= cell.batch->size;
        for (const bool memory : {true, false}) {
            const Rect& lane = memory ? plan_.memory : plan_.device;
            const Rect rect{plan_.earlier.x, lane.y, plan_.earlier.width, lane.height};
            const Colour fill = memory ? theme_.in_sync : theme_.leader;
            const std::int64_t there = std::min(memory ? cached : segment.synced, bytes);
            if (there <= 0) continue;
            const Colour ground = faded(fill, there < bytes ? 0.3 : 0.75);
            easel_.box(rect, 3 * plan_.scale, {.colour = ground}, {});
            if (memory && segment.synced < bytes) {
                const double share =
                    static_cast<double>(bytes - segment.synced) / static_cast<double>(bytes);
                easel_.box(
                    {rect.right() - rect.width * share, rect.y, rect.width * share, rect.height},
                    3 * plan_.scale, unsynced_, {});
            }
            easel_.text(
                rect, fmt::format("… {}", bytes_text(there)),
                picture_.small(there < bytes ? theme_.ink : ink_on(fill, theme_), Align::centre));
        }
    }

    void paint_batch(const DiskCell& cell) {
        const StoredBatch& batch = *cell.batch;
        const StoredSegment& segment = shown_segment();
        const bool synced = batch.position + batch.size <= segment.synced;
        const std::string name = offsets_text(batch);
        const Translatable state = !synced           ? msg("only in memory")
                                   : batch.in_memory ? msg("in memory and on disk")
                                                     : msg("on disk only");
        const EntityIndex entity = easel_.entity(
            EntityKind::record, fmt::format("record:{}#{}", id_, batch.first.value), cell.rect,
            name, fmt::format("{}, {}", bytes_text(batch.size), easel_.say(state)));
        const auto place = [&](const Rect& lane) {
            return Rect{cell.rect.x, lane.y, cell.rect.width, lane.height}.inset(1.5 * plan_.scale);
        };
        const auto slot = [&](const Rect& rect) {
            easel_.box(rect, 3 * plan_.scale, {}, picture_.pen(theme_.link, 1, Dash::dotted),
                       entity);
        };
        const auto fill = [&](const Rect& rect, const Brush& brush) {
            easel_.box(rect, 3 * plan_.scale, brush, picture_.pen(theme_.edge), entity);
            easel_.text(rect, name,
                        {.size = plan_.text,
                         .bold = true,
                         .align = Align::centre,
                         .colour = ink_on(brush.colour, theme_)},
                        entity);
        };
        if (!synced)
            fill(place(plan_.memory), unsynced_);
        else if (batch.in_memory)
            fill(place(plan_.memory), {.colour = theme_.in_sync});
        else
            slot(place(plan_.memory));
        if (synced)
            fill(place(plan_.device), {.colour = theme_.leader});
        else
            slot(place(plan_.device));
    }

    /// How far the device has it.
    void paint_synced() {
        if (plan_.cells.empty()) return;
        const StoredSegment& segment = shown_segment();
        const StoredBatch& first = *plan_.cells.front().batch;
        double x = plan_.cells.front().rect.x;
        std::string words;
        if (segment.synced < first.position) {
            x = plan_.earlier.x + plan_.earlier.width * static_cast<double>(segment.synced) /
                                      static_cast<double>(first.position);
            words =
                easel_.say("synced: the first {}; not synced: these and {} before them",
                           bytes_text(segment.synced), bytes_text(first.position - segment.synced));
        } else {
            core::Offset end = first.first;
            for (const DiskCell& cell : plan_.cells) {
                if (cell.batch->position + cell.batch->size > segment.synced) break;
                x = cell.rect.right();
                end = cell.batch->last + 1;
            }
            if (plan_.goes_on && x == plan_.cells.back().rect.right()) return;  // it is further on
            words = easel_.say("synced up to {}", end.value);
        }
        if (segment.synced == 0 && segment.base.value == 0)
            words = easel_.say("nothing is synced yet");
        const Rect below{plan_.device.x, plan_.device.bottom() + 2 * plan_.scale,
                         plan_.device.width, plan_.small * 1.5};
        const TextStyle style = picture_.small(theme_.ink, Align::left, true);
        const double wide = text_width(words, style) + 1;
        const bool leftwards = x + wide + 6 * plan_.scale > below.right();
        const EntityIndex entity =
            easel_.entity(EntityKind::mark, "mark:synced:" + id_,
                          {x - 3, plan_.device.y, 6, plan_.device.height + below.height}, words);
        easel_.line({x, plan_.memory.y}, {x, below.bottom()}, picture_.pen(theme_.ink, 1.6),
                    entity);
        easel_.text({leftwards ? x - wide - 5 * plan_.scale : x + 5 * plan_.scale, below.y, wide,
                     below.height},
                    words, style, entity);
    }

    const Moment& moment_;
    const Theme& theme_;
    const DiskShown& shown_;
    DiskPlan plan_;
    Easel easel_;
    DiskPicture picture_;
    Brush unsynced_;
    std::string id_;  ///< `orders/0@broker-1`
};

}  // namespace

std::string first_replica(trace::Partition partition, const Moment& moment) {
    const trace::NameTable& names = moment.view.names();
    const std::string_view topic = names.text(partition.topic);
    const auto place = static_cast<std::size_t>(partition.index);
    core::BrokerId first = core::no_broker;
    for (const scenario::Topic& one : moment.scenario.cluster.topics)
        if (one.name == topic && place < one.replicas.size() && !one.replicas[place].empty())
            first = one.replicas[place].front();
    const PartitionView* decided = moment.view.partition(partition);
    if (first == core::no_broker && decided != nullptr) first = decided->leader;
    std::string found;
    for (const ReplicaView& one : moment.view.replicas()) {
        if (one.partition != partition) continue;
        const NodeView* node = moment.view.node(one.node);
        if (found.empty() || (node != nullptr && node->broker == first))
            found = names.text(one.node);
    }
    return found;
}

DrawList disk(const Moment& moment, const Look& look, const DiskShown& shown) {
    return DiskPainter(moment, look, shown).paint();
}

}  // namespace brokerscope::sim::scene
