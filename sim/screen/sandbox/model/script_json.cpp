#include "sim/screen/sandbox/model/script_json.h"

#include "sim/screen/sandbox/model/deployment.h"
#include "sim/screen/sandbox/model/start_settings.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::sim::sandbox {

namespace {

using Json = nlohmann::json;

/// Version 4 has no `Inject` and no `Setup::others`, 2 also no share groups, and 1 also no
/// reassignments and no sending by hand. Links of release 0.2.0 do not state it.
constexpr int script_version = 5;

// In the order of the enumerators.
constexpr std::array<std::string_view, 5> thing_words{"brokers", "topics", "producers", "groups",
                                                      "consumers"};
constexpr std::array<std::string_view, 6> fault_words{"crash", "power-loss",   "isolate",
                                                      "pause", "drop-request", "drop-response"};

Json json_of(const Settings& settings) {
    return {settings.partitions,          settings.replication_factor,
            settings.min_insync_replicas, acks_words[std::to_underlying(settings.acks)],
            settings.idempotence,         commit_words[std::to_underlying(settings.commit)],
            settings.sends_by_hand,       settings.share_groups};
}

Json json_of(const Step& step) {
    const std::int64_t at = step.time.ns;
    if (const auto* one = std::get_if<Resize>(&step.command))
        return {at,
                one->grows ? "add" : "remove",
                thing_words[std::to_underlying(one->of)],
                one->topic,
                one->group,
                json_of(one->settings)};
    if (const auto* one = std::get_if<Configure>(&step.command))
        return {at, "set", one->topic, json_of(one->settings), one->assignment};
    if (const auto* one = std::get_if<Send>(&step.command)) {
        Json entry{at, "send", one->producer, one->key};
        if (!one->value.empty()) entry.push_back(one->value);
        return entry;
    }
    if (const auto* one = std::get_if<Strike>(&step.command))
        return {at, fault_words[std::to_underlying(one->fault)], one->node};
    if (const auto* one = std::get_if<Inject>(&step.command))
        return {at, "inject", one->node, one->entry, one->lasts};
    return {at, "restart", std::get<Restart>(step.command).node};
}

/// Values outside their range are replaced, and make the whole script invalid.
class ScriptReader {
public:
    std::optional<Script> read(const Json& json) {
        count(json.value("version", Json(1)), 1, script_version);
        Script script{.start = {.brokers = count(json.at("brokers"), 1, brokers_max), .topics = {}},
                      .seed = json.at("seed"),
                      .found = json.at("found"),
                      .steps = {}};
        script.start.controllers = count(json.value("controllers", Json(1)), 1, controllers_max);
        script.start.others = json.value("others", script.start.others);
        for (const auto& [path, value] : script.start.others) is_valid_ &= is_other_setting(path);
        check_list(json.at("topics"), topics_max);
        for (const Json& topic : json.at("topics"))
            script.start.topics.push_back(setup(topic, script.start.brokers));
        if (!is_valid_) return std::nullopt;
        Deployment deployment(script);
        for (std::int64_t last = 0; const Json& entry : json.at("steps")) {
            last = number(entry.at(0), last, time_max.ns);
            const Step step{core::Instant{last}, command(entry)};
            if (!is_valid_ || deployment.refusal(step.command)) return std::nullopt;
            deployment.apply(step);
            script.steps.push_back(step);
            // Undo can return to any step.
            if (std::holds_alternative<Inject>(step.command) && deployment.mistake())
                return std::nullopt;
        }
        if (deployment.mistake()) return std::nullopt;
        return script;
    }

private:
    std::int64_t number(const Json& json, std::int64_t least, std::int64_t most) {
        const std::int64_t value = json.is_number_integer() ? json.get<std::int64_t>() : least - 1;
        is_valid_ &= least <= value && value <= most;
        return std::clamp(value, least, most);
    }
    int count(const Json& json, int least, int most) {
        return static_cast<int>(number(json, least, most));
    }
    std::size_t index(const Json& json) {
        return static_cast<std::size_t>(count(json, 0, topics_max));
    }
    void check_list(const Json& json, int most) {
        is_valid_ &= json.is_array() && !json.empty() && std::cmp_less_equal(json.size(), most);
    }
    template <class Enum>
    Enum word(const Json& json, const auto& words) {
        const auto found = std::ranges::find(words, json.get<std::string>());
        is_valid_ &= found != words.end();
        return found == words.end() ? Enum{} : static_cast<Enum>(found - words.begin());
    }

    Settings settings(const Json& json) {
        Settings read{
            .partitions = count(json.at(0), 1, partitions_max),
            .replication_factor = count(json.at(1), 1, replicas_max),
            .min_insync_replicas = count(json.at(2), 1, replicas_max),
            .acks = word<Acks>(json.at(3), acks_words),
            .idempotence = json.at(4),
            .commit = word<CommitMode>(json.at(5), commit_words),
            .sends_by_hand = json.size() > 6 && json.at(6).get<bool>(),
            .share_groups = json.size() > 7 ? count(json.at(7), 0, (1 << groups_max) - 1) : 0};
        is_valid_ &= !read.idempotence || read.acks == Acks::all;
        return read;
    }

    TopicSetup setup(const Json& json, int brokers) {
        TopicSetup topic{settings(json.at(0)), count(json.at(1), 1, producers_max), {}};
        is_valid_ &= topic.settings.replication_factor <= brokers;
        check_list(json.at(2), groups_max);
        for (const Json& members : json.at(2))
            topic.groups.push_back(count(members, 0, consumers_max));
        return topic;
    }

    Configure change(const Json& entry) {
        Configure read{index(entry.at(2)), settings(entry.at(3))};
        if (entry.size() <= 4 || entry.at(4).empty()) return read;
        is_valid_ &= std::cmp_equal(entry.at(4).size(), read.settings.partitions);
        for (const Json& replicas : entry.at(4)) {
            is_valid_ &= std::cmp_equal(replicas.size(), read.settings.replication_factor);
            std::vector<int>& brokers = read.assignment.emplace_back();
            for (const Json& broker : replicas) brokers.push_back(count(broker, 1, brokers_max));
        }
        return read;
    }

    Command command(const Json& entry) {
        const std::string verb = entry.at(1);
        if (verb == "add" || verb == "remove")
            return Resize{word<Resize::Of>(entry.at(2), thing_words), verb == "add",
                          index(entry.at(3)), index(entry.at(4)), settings(entry.at(5))};
        if (verb == "set") return change(entry);
        if (verb == "send")
            return Send{entry.at(2), entry.at(3), entry.size() > 4 ? entry.at(4) : Json("")};
        if (verb == "inject") return Inject{entry.at(2), entry.at(3), entry.at(4)};
        if (verb == "restart") return Restart{entry.at(2)};
        return Strike{word<Fault>(entry.at(1), fault_words), entry.at(2)};
    }

    bool is_valid_ = true;
};

}  // namespace

std::string script_text(const Script& script) {
    Json topics = Json::array();
    for (const TopicSetup& topic : script.start.topics)
        topics.push_back({json_of(topic.settings), topic.producers, topic.groups});
    Json steps = Json::array();
    for (const Step& step : script.steps) steps.push_back(json_of(step));
    const Json all{{"version", script_version},
                   {"behavior_level", 4},  // in every stored sandbox since version 4
                   {"brokers", script.start.brokers},
                   {"controllers", script.start.controllers},
                   {"topics", std::move(topics)},
                   {"others", script.start.others},
                   {"seed", script.seed},
                   {"found", script.found},
                   {"steps", std::move(steps)}};
    return all.dump(-1, ' ', true, Json::error_handler_t::replace);
}

bool is_later_script(std::string_view text) {
    const Json json = Json::parse(text, nullptr, false);
    const auto version = json.find("version");
    return version != json.end() && version->is_number_integer() && *version > script_version;
}

std::optional<Script> parse_script(std::string_view text) {
    try {
        return ScriptReader().read(Json::parse(text));
    } catch (const Json::exception&) {
        return std::nullopt;
    }
}

}  // namespace brokerscope::sim::sandbox
