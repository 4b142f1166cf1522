#include "sim/screen/sandbox/model/start_settings.h"

#include "sim/language/speech.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/yaml/set_path.h"
#include "sim/screen/sandbox/model/deployment.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::sandbox {

namespace {

/// `clients.producer-2.producer.acks` is `producers.producer.acks`. Empty if it is malformed.
std::string path_for_all(std::string_view path) {
    std::vector<std::string> parts =
        scenario::split_path(path).value_or(std::vector<std::string>{});
    if (parts.size() > 2 && parts[0] == "clients") {
        parts[1] = parts[1].starts_with("producer") ? "producers" : "consumers";
        parts.erase(parts.begin());
    } else if (parts.size() > 3 && parts[0] == "cluster" && parts[1] == "topics") {
        parts[2] = "topics";
        parts.erase(parts.begin(), parts.begin() + 2);
    }
    std::string joined;
    for (const std::string& part : parts)
        joined += (joined.empty() ? "" : ".") + (part.contains('.') ? '"' + part + '"' : part);
    return joined;
}

constexpr std::string_view acks_path = "producers.producer.acks";
constexpr std::string_view idempotence_path = R"(producers.producer."enable.idempotence")";
constexpr std::string_view commit_path = "consumers.process.commit";
constexpr std::string_view min_isr_path = R"(topics.config."min.insync.replicas")";
constexpr std::string_view replicas_path = R"(topics."replication.factor")";

bool has_control(std::string_view path) {
    return std::ranges::contains(
        std::array{acks_path, idempotence_path, commit_path, min_isr_path, replicas_path}, path);
}

/// False if the control has no such value.
bool set_control(std::string_view path, std::string_view value, int brokers, Settings& settings) {
    const auto place_in = [&](const auto& words) {
        return std::ranges::find(words, value) - words.begin();
    };
    const auto number = static_cast<int>(
        std::clamp<std::int64_t>(scenario::parse_integer(value).value_or(0), 0, replicas_max + 1));
    if (path == acks_path && std::ranges::contains(acks_words, value)) {
        settings.acks = static_cast<Acks>(place_in(acks_words));
        settings.idempotence &= settings.acks == Acks::all;
    } else if (path == idempotence_path && (value == "true" || value == "false")) {
        settings.idempotence = value == "true";
        if (settings.idempotence) settings.acks = Acks::all;
    } else if (path == commit_path && std::ranges::contains(commit_words, value)) {
        settings.commit = static_cast<CommitMode>(place_in(commit_words));
    } else if (path == min_isr_path && number >= 1 && number <= settings.replication_factor) {
        settings.min_insync_replicas = number;
    } else if (path == replicas_path && number >= settings.min_insync_replicas &&
               number <= std::min(brokers, replicas_max)) {
        settings.replication_factor = number;
    } else {
        return false;
    }
    return true;
}

/// The node of this deployment that has the role of `node` in another: it may have restarted less.
std::string same_client(const Deployment& deployment, const std::string& node) {
    const auto is_same = [&](const Client& client) {
        return client.number == number_of(node) && node.starts_with(client.node.substr(0, 8));
    };
    for (const Topic& topic : deployment.topics()) {
        for (const Client& producer : topic.producers)
            if (is_same(producer)) return producer.node;
        for (const Group& group : topic.groups)
            for (const Client& consumer : group.consumers)
                if (is_same(consumer)) return consumer.node;
    }
    return node;
}

/// Changes the start, and every step that has settings of its own.
bool set_control(std::string_view path, std::string_view value, Script& script) {
    bool fits = true;
    const auto set = [&](Settings& own) {
        fits &= set_control(path, value, script.start.brokers, own);
    };
    for (TopicSetup& topic : script.start.topics) set(topic.settings);
    for (Step& step : script.steps) {
        if (auto* change = std::get_if<Configure>(&step.command)) {
            set(change->settings);
            if (path == replicas_path) change->assignment.clear();
        }
        if (auto* resize = std::get_if<Resize>(&step.command);
            resize != nullptr && resize->of == Resize::Of::topics && resize->grows)
            set(resize->settings);
    }
    return fits;
}

/// A step that changes a setting to what is now set anyway is dropped, with its restart. False if
/// another step no longer fits.
bool repeat_steps(Script& script) {
    std::vector<Step> steps = std::exchange(script.steps, {});
    Deployment deployment(script);
    for (Step& step : steps) {
        std::visit(
            [&](auto& command) {
                if constexpr (requires { command.node; })
                    command.node = same_client(deployment, command.node);
                else if constexpr (requires { command.producer; })
                    command.producer = same_client(deployment, command.producer);
            },
            step.command);
        const std::optional<Refusal> refusal = deployment.refusal(step.command);
        if (refusal == Refusal::no_change) continue;
        if (refusal) return false;
        deployment.apply(step);
        script.steps.push_back(std::move(step));
    }
    return true;
}

}  // namespace

bool is_other_setting(std::string_view path) {
    // The rest says who is there and what they send and read, which is up to the controls.
    constexpr auto starts = std::to_array<std::string_view>(
        {"cluster.config.", "cluster.groups.", "cluster.features.", "cluster.version",
         "topics.config.", "producers.producer.", "producers.send.key", "producers.send.value",
         R"(producers."on.)", "consumers.consumer.", "consumers.share-consumer.",
         "consumers.process."});
    return !has_control(path) && !path.ends_with(R"(."group.id")") &&
           !path.starts_with("consumers.process.emit") &&
           std::ranges::any_of(starts, [&](std::string_view one) { return path.starts_with(one); });
}

std::expected<Script, std::string> with_settings(Script script,
                                                 std::span<const std::string> settings,
                                                 std::string_view language) {
    const Speech say(language);
    const std::string before = Deployment(script).scenario_text(time_max);
    for (const std::string_view setting : settings) {
        const std::string path = path_for_all(setting.substr(0, setting.find('=')));
        const std::string_view value = setting.substr(setting.find('=') + 1);
        if (is_other_setting(path))
            script.start.others[path] = value;
        else if (!has_control(path) || !set_control(path, value, script))
            return std::unexpected(say("The sandbox cannot have {}. Its text can.", setting));
    }
    if (!repeat_steps(script))
        return std::unexpected(say("This does not fit an earlier fault or setting."));
    const Deployment deployment(script);
    if (auto mistake = deployment.mistake()) return std::unexpected(*std::move(mistake));
    if (deployment.scenario_text(time_max) == before)
        return std::unexpected(say("This changes nothing in the sandbox."));
    return script;
}

SettingsForm form_of(Setup setup, std::size_t topic, std::string_view filter,
                     std::string_view language) {
    const Speech say(language);
    setup.topics = {TopicSetup{setup.topics.at(topic).settings}};
    SettingsForm form = settings_form(
        {.text = Deployment(Script{.start = std::move(setup)}).scenario_text(time_max)}, filter,
        language, [](const std::string& path) {
            return has_control(path_for_all(path)) || is_other_setting(path_for_all(path));
        });
    for (SettingSection& section : form.sections) {
        const std::string path = path_for_all(section.fields.front().path);
        section.removal.clear();
        section.title = say(path.starts_with("topics")      ? msg("Topics")
                            : path.starts_with("producers") ? msg("Producers")
                            : path.starts_with("consumers") ? msg("Consumers")
                                                            : msg("Cluster"));
    }
    // The cluster's are mostly those that make the sandbox slow enough to watch.
    if (form.sections.size() > 1 && form.sections.front().title == say("Cluster"))
        std::ranges::rotate(form.sections, form.sections.begin() + 1);
    return form;
}

}  // namespace brokerscope::sim::sandbox
