// What the user has chosen, and presses. See viewer.h.

#include "sim/screen/viewer/viewer.h"

#include "sim/picture/scene/disk/disk.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/layer_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

std::vector<core::TopicPartition> named_partitions(const scene::Moment& moment) {
    std::vector<core::TopicPartition> named;
    for (const trace::Partition partition : scene::partitions_in_order(moment))
        named.push_back({std::string(moment.view.names().text(partition.topic)), partition.index});
    return named;
}

/// The broker that an entity is, or is stored on; empty if there is none.
std::string_view broker_of(std::string_view entity, const scenario::Scenario& scenario) {
    std::string_view node = entity.substr(entity.find_last_of("@:") + 1);
    node = node.substr(0, node.find('#'));
    return std::ranges::count(scenario.cluster.brokers, node, &scenario::Broker::id) > 0 ? node
                                                                                         : "";
}

}  // namespace

void Viewer::show_replicas(Playhead& run) {
    view_ = View::stage;
    for (const char* layer : {"replicas", "watermarks", "positions"})
        choices_.press(fmt::format("button:show:{}", layer));
    const std::vector<core::TopicPartition> all = named_partitions(run.moment());
    if (staging().zoom.contains('/') || all.empty()) return;
    const std::string topic = staging().zoom.empty() ? all.front().topic : staging().zoom;
    choices_.press(fmt::format("button:zoom:{}/0", topic));
}

void Viewer::restage(const stage::Options& staging) {
    choices_.press("button:zoom-out");
    choices_.follow({});
    choices_.follow(staging);
}

void Viewer::resume(Playhead& run, const Continuation& from) {
    // A lesson stops between two events of one instant. An edited file may have other events.
    if (from.event != trace::no_event) run.seek(from.event);
    if (from.event == trace::no_event || run.time() != from.time) run.seek(from.time);
    for (const std::string& layer : from.layers)
        if (layer.substr(1) != "score")
            choices_.press((layer.starts_with('+') ? "button:show:" : "button:hide:") +
                           layer.substr(1));
}

std::vector<std::string> Viewer::layer_choices() const {
    std::vector<std::string> words;
    for (const std::string_view word : scenario::layer_words) {
        const stage::Layer layer = stage::layer_named(word).value_or(stage::Layer::score);
        if (staging().shown.has(layer) || staging().hidden.has(layer))
            words.push_back(fmt::format("{}{}", staging().shown.has(layer) ? '+' : '-', word));
    }
    return words;
}

std::string Viewer::shown() const {
    std::string words = fmt::format("view={} zoom={}", std::to_underlying(view_), staging().zoom);
    for (const scenario::RecordName& record : staging().marked)
        words += fmt::format(" record={}/{}", record.client, record.number);
    if (!staging().focus.empty()) words += " found=1";
    for (const std::string& layer : layer_choices()) words += " layer=" + layer;
    return words;
}

std::string word_in(std::string_view shown, std::string_view key) {
    for (const auto part : std::views::split(shown, ' '))
        if (const std::string_view word(part); word.starts_with(std::string(key) + "="))
            return std::string(word.substr(key.size() + 1));
    return {};
}

void Viewer::show_again(std::string_view shown) {
    stage::Options wanted = staging();
    wanted.marked.clear();
    std::vector<std::string> presses;
    for (const auto part : std::views::split(shown, ' ')) {
        const std::string_view word(part), value = word.substr(word.find('=') + 1);
        if (word.starts_with("view="))
            view_ = static_cast<View>(
                std::clamp<std::int64_t>(scenario::parse_integer(value).value_or(0), 0,
                                         std::to_underlying(View::durability)));
        if (word.starts_with("zoom=")) wanted.zoom = value;
        if (const auto record = scenario::parse_record(value);
            record && word.starts_with("record=")) {
            wanted.records.push_back(*record);
            wanted.marked.push_back(*record);
        }
        if (word.starts_with("layer=") && !value.empty())
            presses.push_back(fmt::format("button:{}:{}", value.front() == '+' ? "show" : "hide",
                                          value.substr(1)));
    }
    if (!word_in(shown, "found").empty()) wanted.focus = wanted.marked;
    restage(wanted);
    for (const std::string& press : presses) choices_.press(press);
}

void Viewer::reset() {
    choices_.put_down_tool();
    disk_partition_.reset();
    disk_node_.clear();
    sought_.reset();
    known_ = {};
}

Aim Viewer::aim(const Playhead& run) const {
    const bool is_past = run.recording().was_served() && !is_live_;
    return {run.recording(), run.view(), is_past ? ActionRule(refuse_in_the_past) : rule_};
}

bool Viewer::press_control(Playhead& run, std::string_view entity) {
    if (!choices_.press(entity)) return false;
    // A run skips its idle time, so the moment would be gone before the target is clicked.
    if (is_aiming() && !run.recording().is_open()) run.pause();
    return true;
}

Viewer::Pressed Viewer::press(Playhead& run, const std::string& entity) {
    using Kind = Pressed::Kind;
    constexpr std::string_view segment = "button:disk-segment-";
    if (press_control(run, entity)) return {};
    if (entity == "button:find") return {Kind::find_record};
    if (entity == "button:disk-find") return {Kind::find_on_disk};
    if (entity.starts_with(segment) || entity == "button:disk-end") {
        find_on_disk(run, entity.starts_with(segment) ? entity.substr(segment.size()) : "");
        return {};
    }
    const std::optional<stage::Tool> tool = staging().tool;
    if (!tool || entity.starts_with("button:")) {
        turn_disk_to(run, {entity});
        return {Kind::other};
    }
    const Aim aimed = aim(run);
    if (tool == stage::Tool::other) {
        const std::string target = aimed.target(entity);
        if (aimed.acts(target).empty()) return {};
        choices_.put_down_tool();
        return {.kind = Kind::menu, .target = target};
    }
    std::optional<Act> act = aimed.act(*tool, entity);
    if (!act) return {};
    if (ActChoice& choice = act->choices.front(); choice.id == "open" && staging().fault_length)
        choice.end = scenario::Latency::constant(staging().fault_length.value_or(core::Duration{}));
    if (act->legal()) choices_.put_down_tool();
    return {Kind::act, *std::move(act)};
}

std::optional<DiskPlace> Viewer::disk_place(Playhead& run) const {
    const scene::Moment moment = run.moment();
    const std::vector<core::TopicPartition> all = named_partitions(moment);
    if (all.empty()) return std::nullopt;
    const auto chosen = std::ranges::find(all, disk_partition_.value_or(all.front()));
    const core::TopicPartition& partition = chosen == all.end() ? all.front() : *chosen;
    const trace::Partition own{*moment.view.names().find(partition.topic), partition.partition};
    DiskPlace place{disk_node_.empty() ? scene::first_replica(own, moment) : disk_node_, partition,
                    sought_};
    return place.node.empty() ? std::nullopt : std::optional(std::move(place));
}

void Viewer::turn_disk_to(Playhead& run, const EntityIds& entities) {
    if (entities.empty()) return;
    const std::vector<core::TopicPartition> all = named_partitions(run.moment());
    std::vector<core::TopicPartition> meant;
    for (const std::string& id : entities) {
        if (const auto broker = broker_of(id, run.recording().scenario()); !broker.empty())
            disk_node_ = broker;
        const std::string place = id.substr(id.find(':') + 1);
        if (const auto partition = scenario::parse_partition(place.substr(0, place.find('@')));
            partition && std::ranges::count(all, *partition) > 0)
            meant.push_back(*partition);
    }
    if (!meant.empty() && std::ranges::count(meant, disk_partition_.value_or(all.front())) == 0)
        disk_partition_ = meant.front();
}

bool Viewer::find_on_disk(const Playhead& run, std::string_view text) {
    const auto sought = parse_sought(text, run.recording().scenario().came.time_zero);
    if (!sought && !text.empty()) return false;
    sought_ = sought;
    return true;
}

void Viewer::find_focus_on_disk(const Playhead& run, const EntityIds& focus) {
    sought_.reset();
    for (const std::string_view id : focus)
        if (id.starts_with("record:")) find_on_disk(run, id.substr(id.find('#') + 1));
}

}  // namespace brokerscope::sim
