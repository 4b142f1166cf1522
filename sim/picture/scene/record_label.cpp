#include "sim/picture/scene/record_label.h"

#include "core/base/utf8.h"
#include "sim/judge/view/records/batch_records.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/scenario/format/forms.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace brokerscope::sim::scene {

RecordId shown_as(RecordId record, const scenario::Scenario& scenario, const TraceIndex& index,
                  const trace::NameTable& names) {
    constexpr int hops_max = 8;
    for (int hop = 0; hop < hops_max; ++hop) {
        const std::optional<RecordId> source = index.source_of(record);
        if (!source) break;
        const scenario::Client* client = scenario.client(names.text(record.client));
        if (client == nullptr || !client->consumer || !client->consumer->process.emit.empty())
            break;
        record = *source;
    }
    return record;
}

RecordLabels::RecordLabels(const scenario::Scenario& scenario, std::string_view topic) {
    // A processor numbers its results itself, so they must not look like its input.
    std::vector<std::string> processors;
    std::vector<std::pair<std::string, std::int64_t>> versions;
    for (const scenario::Client& client : scenario.clients) {
        if (!topic.empty() && !uses_topic(client, topic)) continue;
        const std::size_t dash = client.id.rfind("-v");
        const auto version =
            dash == std::string::npos || !scenario.client(client.id.substr(0, dash))
                ? std::nullopt
                : scenario::parse_integer(client.id.substr(dash + 2));
        if (client.producer && version && *version > 1)
            versions.emplace_back(client.id, *version);
        else if (client.producer)
            prefixes_.emplace_back(client.id, "");
        else if (client.consumer && !client.consumer->process.emit.empty())
            processors.push_back(client.id);
    }
    if (prefixes_.size() >= 2) {
        tell_apart();
    } else {
        for (int number = 1; const std::string& id : processors)
            prefixes_.emplace_back(id,
                                   std::string(core::first_characters(id, 1)) +
                                       (processors.size() > 1 ? fmt::format("{}:", number++) : ""));
    }
    for (const auto& [id, version] : versions) {
        std::string first = of(id.substr(0, id.rfind("-v")), 0);
        first.pop_back();
        if (first.ends_with(':')) first.pop_back();
        prefixes_.emplace_back(id, first + static_cast<char>('a' + (version - 1) % 26));
    }
}

void RecordLabels::tell_apart() {
    std::set<std::string> taken;
    bool are_clear = true;
    for (auto& [client, prefix] : prefixes_) {
        const auto is_shared = [&](std::string_view head) {
            return head != client && std::ranges::any_of(prefixes_, [&](const auto& other) {
                       return other.first != client && other.first.starts_with(head);
                   });
        };
        std::size_t length = 1;
        while (is_shared(core::first_characters(client, length))) ++length;
        prefix = core::first_characters(client, length);
        // shop-1 and shop-2: what differs is enough.
        if (length > 2)
            prefix = prefix.substr(core::first_characters(client, length - 1).size()) + ":";
        are_clear &= taken.insert(prefix).second && !prefix.contains(' ');
    }
    if (are_clear) return;
    std::map<std::string_view, int> with_initial;
    for (auto& [client, prefix] : prefixes_) {
        const std::string_view initial = core::first_characters(client, 1);
        prefix = fmt::format("{}{}:", initial, ++with_initial[initial]);
    }
}

std::string RecordLabels::of(std::string_view client, std::int64_t number) const {
    for (const auto& [name, prefix] : prefixes_)
        if (name == client) return fmt::format("{}{}", prefix, number);
    return fmt::format("{}", number);
}

std::string effect_name(std::string_view effect, std::string_view language) {
    static constexpr Translatable effects[] = {msg("charge"), msg("show"),  msg("entry"),
                                               msg("mail"),   msg("email"), msg("stock"),
                                               msg("points"), msg("apply")};
    const auto* known = std::ranges::find(effects, effect, &Translatable::english);
    return std::string(known == std::end(effects) ? effect : known->in(language));
}

std::vector<LogCell> cells_of(const ReplicaView& replica, core::Offset from, core::Offset to,
                              const TraceIndex& index) {
    const ReplicaLog& log = replica.log;
    std::vector<LogCell> cells;
    std::set<RecordId> seen;
    // What lies a little before the window is looked at too: a copy may stand there.
    const core::Offset look_from = from - 64;
    for (std::size_t i = log.lower_bound(look_from); i < log.size(); ++i) {
        const LogBatch& batch = log[i];
        if (batch.base >= to) break;
        for (core::Offset at = std::max(batch.base, look_from); at < batch.end() && at < to;
             at = at + 1) {
            if (!log.holds(at)) continue;
            LogCell cell{.offset = at, .control = batch.control};
            cell.record = record_in(index, replica.partition, batch, at);
            if (cell.record) cell.again = !seen.insert(*cell.record).second;
            cell.tombstone = cell.record && index.is_tombstone(*cell.record);
            if (at >= from) cells.push_back(cell);
        }
    }
    return cells;
}

void draw_tombstone(Sketch& sketch, const Rect& cell, const Theme& theme, double line) {
    const double radius = std::max(std::min(cell.width, cell.height) * 0.22, line * 3);
    const Point c{cell.right() - radius * 0.7, cell.y + radius * 0.3};
    const double reach = radius * 0.7;
    sketch.circle(c, radius, {theme.panel}, {theme.ink, line});
    sketch.line({c.x - reach, c.y + reach}, {c.x + reach, c.y - reach}, {theme.ink, line});
}

void draw_deleted(Sketch& sketch, const Rect& cell, const Theme& theme, double line) {
    const Point c = cell.centre();
    const double reach = std::min(cell.width, cell.height) * 0.24;
    const Pen pen{theme.quiet, line};
    sketch.line({c.x - reach, c.y + reach}, {c.x + reach, c.y - reach}, pen);
    sketch.line({c.x - reach, c.y - reach}, {c.x + reach, c.y + reach}, pen);
}

}  // namespace brokerscope::sim::scene
