#include "sim/tell/scene/record_keys.h"

#include "core/base/hash.h"
#include "core/base/printable.h"

#include <algorithm>
#include <array>
#include <set>

namespace brokerscope::sim::scene {

namespace {

constexpr std::int64_t keyed_records_max = 60;
/// No blue and no vermilion: those belong to replicas and to harm.
constexpr std::array<Colour, 6> key_colours{
    {{0, 158, 115}, {204, 121, 167}, {230, 180, 0}, {102, 70, 160}, {40, 40, 40}, {150, 150, 150}}};

std::set<std::string> keys_written_in(const scenario::Scenario& scenario) {
    std::set<std::string> keys;
    for (const scenario::Client& client : scenario.clients) {
        if (!client.producer) continue;
        for (const scenario::Send& send : client.producer->send) {
            if (!send.key) continue;
            const scenario::Template& pattern = *send.key;
            for (std::int64_t n = 1; n <= std::min(send.count, keyed_records_max); ++n)
                if (const auto key = pattern.expand(n)) keys.insert(*key);
        }
    }
    return keys;
}

}  // namespace

RecordKeys keys_of(const scenario::Scenario& scenario, const TraceStore& store) {
    const std::set<std::string> written = keys_written_in(scenario);
    if (written.empty() || written.size() > key_colours.size()) return {};
    RecordKeys keys;
    std::map<std::uint64_t, std::size_t> by_hash;
    for (const std::string& key : written) {
        by_hash[core::hash64(key)] = keys.names.size();
        keys.names.push_back(core::printable(key));
    }
    TraceReader reader(store);
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const core::trace::Event& event = reader.at(place);
        const auto* made = std::get_if<core::trace::RecordMade>(&event.payload);
        if (made == nullptr || !by_hash.contains(made->key)) continue;
        keys.records.try_emplace({event.node, made->record},
                                 RecordKeys::Use{by_hash[made->key], event.id});
        if (std::ssize(keys.records) > keyed_records_max) return {};
    }
    // Colors say nothing unless some records share a key.
    return keys.records.size() > keys.names.size() ? keys : RecordKeys{};
}

Colour key_colour(std::size_t key) { return key_colours[key % key_colours.size()]; }

void draw_key(Sketch& sketch, Rect card, std::size_t key, const Theme& theme) {
    const double height = std::max(card.height * 0.17, 4.5);
    sketch.box({card.x, card.bottom() - height * 0.7, card.width, height}, 1, {key_colour(key)},
               {theme.panel, 0.8});
}

}  // namespace brokerscope::sim::scene
