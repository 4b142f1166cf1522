#include "sim/serve/control/control_waits.h"

#include "sim/judge/trace/event_text.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/message_contents.h"
#include "sim/serve/control/control_json.h"

#include <fmt/format.h>

#include <set>

namespace brokerscope::sim {

using nlohmann::ordered_json;

namespace {

constexpr core::Duration wait_default = core::seconds(30);
constexpr core::Duration look_interval = core::milliseconds(10);
constexpr std::size_t history_max = 10'000;

}  // namespace

ControlWaits::ControlWaits(Run& run, GroupWatch& groups)
    : run_(run), groups_(groups), history_(trace::kind_count) {
    run_.world().subscribe(*this);
}

ControlWaits::~ControlWaits() { run_.world().unsubscribe(*this); }

std::expected<void, std::string> ControlWaits::add(const Control::Question& question,
                                                   const ordered_json& asked) {
    Wait wait{.question = question, .until = run_.now() + wait_default};
    const auto set =
        asked["wait"].contains("caught-up") ? set_group(wait, asked) : set_event(wait, asked);
    if (!set) return set;
    if (const auto within = asked.find("within"); within != asked.end()) {
        const auto time = within->is_string() ? scenario::parse_duration(within->get<std::string>())
                                              : std::nullopt;
        if (!time) return std::unexpected(R"("within" must be a duration, such as "10s")");
        wait.until = run_.now() + *time;
    }
    waits_.push_back(std::move(wait));
    next_look_ = run_.now();
    return {};
}

std::expected<void, std::string> ControlWaits::set_event(Wait& wait, const ordered_json& asked) {
    const ordered_json entry{{"when", asked["wait"]}, {"do", {{"heal", "all"}}}};
    const auto fault = read_act_for(run_, json_text(entry));
    if (!fault) return std::unexpected(fault.error());
    const auto* moment = std::get_if<scenario::OnEvent>(&fault->trigger);
    if (moment == nullptr)
        return std::unexpected(R"("wait" must name an event, such as {"leader.elected": {}})");
    if (scenario::looks_into_messages(moment->event))
        return std::unexpected(
            R"("wait" cannot choose a message by topic or partition; wait for an event that has )"
            "a partition, such as batch.appended");
    wait.match = moment->event;
    wait.left = moment->nth.matches.empty() ? 1 : moment->nth.matches.front();
    if (const auto nth = asked.find("nth"); nth != asked.end()) {
        if (!nth->is_number_integer() || nth->get<std::int64_t>() < 1)
            return std::unexpected("\"nth\" must be an integer of at least 1");
        wait.left = nth->get<std::int64_t>();
    }
    run_.prepare(moment->event);
    if (!asked.contains("since")) return {};
    return look_back(wait, moment->event, asked["since"]);
}

std::expected<void, std::string> ControlWaits::look_back(Wait& wait,
                                                         const scenario::EventMatch& match,
                                                         const ordered_json& since) {
    if (since != "start" && !since.is_number_unsigned())
        return std::unexpected(R"("since" must be "start", or the "id" of an event)");
    if (match.record)
        return std::unexpected(R"("since" cannot be combined with "record"; use "offset")");
    const trace::EventId after{since.is_number() ? since.get<std::uint64_t>() : 0};
    const History& history = history_[match.kind];
    if (history.last_dropped && *history.last_dropped > after)
        return std::unexpected(fmt::format(
            R"(only the last {} events of a type are kept; "since" must be at least {})",
            history_max, history.last_dropped->value));
    TraceStore all(run_.world().names());
    for (const auto& chunk : history.chunks) all.append_chunk(*chunk);
    if (history.latest && history.latest->size() > 0) all.append_chunk(history.latest->chunk(0));
    TraceReader events(all);
    for (std::size_t i = 0; i < events.size(); ++i)
        if (events.at(i).id > after) count(wait, events.at(i));
    return {};
}

std::expected<void, std::string> ControlWaits::set_group(Wait& wait, const ordered_json& asked) {
    const ordered_json& what = asked["wait"]["caught-up"];
    const bool has_topic =
        what.is_object() && what.size() == 2 && what.contains("topic") && what["topic"].is_string();
    const bool has_group = what.is_object() && what.contains("group") &&
                           what["group"].is_string() && (what.size() == 1 || has_topic);
    if ((!what.is_string() && !has_group) || asked["wait"].size() > 1 || asked.contains("nth") ||
        asked.contains("since"))
        return std::unexpected(
            R"(write {"wait": {"caught-up": GROUP}} or {"wait": {"caught-up": {"group": GROUP, )"
            R"("topic": TOPIC}}}, optionally with "within")");
    wait.group = (has_group ? what["group"] : what).get<std::string>();
    if (has_topic) wait.topics.push_back(what["topic"].get<std::string>());
    return {};
}

void ControlWaits::count(Wait& wait, const trace::Event& event) {
    if (!wait.match || wait.left == 0 || wait.match->kind != event.payload.index()) return;
    if (run_.matches(*wait.match, event) && --wait.left == 0)
        wait.found = json_event(event, run_.world().names());
}

void ControlWaits::on_event(const trace::Event& event) {
    for (Wait& wait : waits_) count(wait, event);
    History& history = history_[event.payload.index()];
    if (!history.latest) history.latest = std::make_unique<TraceStore>(run_.world().names());
    Row row;
    to_row(event, row);
    history.latest->append(row);
    if (history.latest->size() < TraceStore::chunk_events) return;
    history.chunks.push_back(history.latest->take_sealed().front());
    if ((history.chunks.size() - 1) * TraceStore::chunk_events < history_max) return;
    history.last_dropped = history.chunks.front()->last;
    history.chunks.pop_front();
}

/// Empty if the group has caught up.
std::string ControlWaits::why_behind(const Wait& wait) {
    std::set<std::string> topics(wait.topics.begin(), wait.topics.end());
    if (topics.empty())
        for (const auto& [partition, offset] : groups_.group(wait.group).offsets)
            topics.insert(partition.topic);
    if (topics.empty()) return "it has not committed any offsets";
    if (wait.topics.empty())
        for (const auto& [member, assigned] : groups_.group(wait.group).topics)
            topics.insert(assigned.begin(), assigned.end());
    const scenario::Scenario whole = run_.whole_scenario();
    for (const std::string& name : topics) {
        const scenario::Topic* topic = whole.topic(name);
        if (topic == nullptr) return fmt::format("topic {} does not exist", name);
        for (std::int32_t index = 0; index < topic->partitions_max(); ++index)
            if (!groups_.has_committed_all(wait.group, {name, index}))
                return fmt::format("it has not committed all of {}/{}", name, index);
    }
    return {};
}

std::vector<std::pair<Control::Question, Control::Result>> ControlWaits::take_finished() {
    std::vector<std::pair<Control::Question, Control::Result>> finished;
    const bool looks = run_.now() >= next_look_;
    if (looks) next_look_ = run_.now() + look_interval;
    const auto result_of = [&](const Wait& wait) -> std::optional<Control::Result> {
        const bool is_late = run_.now() >= wait.until;
        if (wait.match) {
            if (wait.left == 0) return "\"event\": " + wait.found;
            if (is_late) return std::unexpected("timed out waiting for the event");
        } else if (looks || is_late) {
            const std::string why = why_behind(wait);
            if (why.empty()) return "\"caught-up\": true";
            if (is_late)
                return std::unexpected(
                    fmt::format("timed out waiting for group {}: {}", wait.group, why));
        }
        return std::nullopt;
    };
    std::erase_if(waits_, [&](const Wait& wait) {
        auto result = result_of(wait);
        if (!result) return false;
        finished.emplace_back(wait.question, *std::move(result));
        return true;
    });
    return finished;
}

std::vector<Control::Question> ControlWaits::take_all() {
    std::vector<Control::Question> questions;
    for (const Wait& wait : std::exchange(waits_, {})) questions.push_back(wait.question);
    return questions;
}

void ControlWaits::forget(std::int64_t from) {
    std::erase_if(waits_, [&](const Wait& wait) { return wait.question.from == from; });
}

}  // namespace brokerscope::sim
