#include "sim/live/crash_test/faults.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cctype>
#include <deque>
#include <map>
#include <tuple>
#include <utility>

namespace brokerscope::sim::crash_test {

namespace {

constexpr int trial_format = 1;

constexpr std::array<std::string_view, 11> kind_names{
    "kill-after", "kill-before", "fatal-error",  "terminate",       "lose-response",  "failover",
    "pause",      "rebalance",   "lose-request", "retriable-error", "stall-then-kill"};

/// The steps at which a program can be in the middle of its work, the most telling first.
constexpr std::array<std::string_view, 8> working_steps{
    "OffsetCommit",  "Produce", "EndTxn",          "TxnOffsetCommit",
    processing_step, "Fetch",   "AddOffsetsToTxn", "AddPartitionsToTxn"};

using Aim = std::pair<FaultKind, std::string_view>;
constexpr std::array<Aim, 13> first_aims{{{FaultKind::kill_after, "OffsetCommit"},
                                          {FaultKind::kill_before, "OffsetCommit"},
                                          {FaultKind::fatal_error, "Produce"},
                                          {FaultKind::terminate, processing_step},
                                          {FaultKind::stall_then_kill, processing_step},
                                          {FaultKind::kill_after, "EndTxn"},
                                          {FaultKind::kill_before, "EndTxn"},
                                          {FaultKind::kill_before, "Produce"},
                                          {FaultKind::kill_after, "Produce"},
                                          {FaultKind::kill_before, processing_step},
                                          {FaultKind::lose_response, "Produce"},
                                          {FaultKind::failover, "Produce"},
                                          {FaultKind::pause, "Produce"}}};

bool fits(FaultKind kind, std::string_view step) {
    const bool is_working = std::ranges::find(working_steps, step) != working_steps.end();
    switch (kind) {
        case FaultKind::kill_before: return true;
        case FaultKind::stall_then_kill: return step == processing_step;
        case FaultKind::terminate:
        case FaultKind::pause:
        case FaultKind::rebalance: return is_working;
        default: return step != processing_step;
    }
}

/// 1 to `count`: the first, the last, and then always the middle of the widest gap.
std::vector<int> spread(int count) {
    std::vector<int> order{1};
    if (count > 1) order.push_back(count);
    for (std::deque<std::pair<int, int>> gaps{{1, count}}; !gaps.empty(); gaps.pop_front()) {
        const auto [low, high] = gaps.front();
        if (high - low < 2) continue;
        const int middle = low + (high - low) / 2;
        order.push_back(middle);
        gaps.emplace_back(low, middle);
        gaps.emplace_back(middle, high);
    }
    return order;
}

}  // namespace

std::string_view name_of(FaultKind kind) { return kind_names[static_cast<std::size_t>(kind)]; }

std::string name_of(const Fault& fault) {
    const Step& step = fault.step;
    std::string name =
        fmt::format("{}-{}{}{}-{}", name_of(fault.kind), step.name, step.topic.empty() ? "" : "-",
                    step.topic.substr(0, 100), step.nth);
    std::ranges::transform(name, name.begin(), [](unsigned char c) {
        return std::isalnum(c) != 0 ? static_cast<char>(std::tolower(c)) : '-';
    });
    return name;
}

std::string_view error_of(const Fault& fault) {
    // No client retries this one, and it does not blame the record, so skipping it is not correct.
    if (fault.kind == FaultKind::fatal_error) return "UNKNOWN_SERVER_ERROR";
    if (fault.step.name == "Produce") return "NOT_ENOUGH_REPLICAS";
    if (fault.step.name == "Fetch") return "NOT_LEADER_OR_FOLLOWER";
    return fault.step.name == "InitProducerId" ? "COORDINATOR_LOAD_IN_PROGRESS" : "NOT_COORDINATOR";
}

std::vector<Fault> plan_faults(const std::vector<Step>& steps, bool commits_on_timer) {
    std::map<std::pair<std::string, std::string>, int> counts;
    for (const Step& step : steps) ++counts[{step.name, step.topic}];
    const auto has = [&](const char* name) { return counts.contains({name, ""}); };
    const bool has_group = has("JoinGroup") || has("ConsumerGroupHeartbeat");
    const auto applies = [&](FaultKind kind) {
        if (kind == FaultKind::rebalance) return has_group;
        if (kind == FaultKind::pause) return has_group || has("EndTxn");
        return kind != FaultKind::stall_then_kill || has("OffsetCommit");
    };

    using Rank = std::tuple<std::size_t, std::ptrdiff_t, std::ptrdiff_t, FaultKind>;
    std::multimap<Rank, Fault> ranked;
    for (const auto& [step, count] : counts) {
        const auto& [name, topic] = step;
        const std::vector<int> order = spread(count);
        const auto step_rank = std::ranges::find(working_steps, name) - working_steps.begin();
        for (std::size_t index = 0; index < kind_names.size(); ++index) {
            const auto kind = static_cast<FaultKind>(index);
            if (!fits(kind, name) || !applies(kind)) continue;
            auto aim = std::ranges::find(first_aims, Aim{kind, name}) - first_aims.begin();
            if (commits_on_timer && kind == FaultKind::stall_then_kill) aim = -1;
            for (std::size_t round = 0; round < order.size(); ++round)
                ranked.emplace(Rank{round, aim, step_rank, kind},
                               Fault{kind, {name, topic, order[round]}});
        }
    }
    std::vector<Fault> faults;
    faults.reserve(ranked.size());
    for (auto& [rank, fault] : ranked) faults.push_back(std::move(fault));
    return faults;
}

std::string to_trial_file(const Fault& fault) {
    nlohmann::ordered_json json{{"brokerscope.trial", trial_format},
                                {"fault", name_of(fault.kind)},
                                {"step", fault.step.name},
                                {"nth", fault.step.nth}};
    if (!fault.step.topic.empty()) json["topic"] = fault.step.topic;
    return json.dump(1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

std::expected<Fault, std::string> read_trial_file(std::string_view text) {
    const nlohmann::json json = nlohmann::json::parse(text, nullptr, false);
    if (!json.is_object() || !json.contains("brokerscope.trial"))
        return std::unexpected("this is not the trial.json of a failed trial");
    if (json["brokerscope.trial"] != trial_format)
        return std::unexpected(
            fmt::format("this Brokerscope reads only trial files of format {}", trial_format));
    const auto text_at = [&](const char* key) {
        return json.contains(key) && json[key].is_string() ? json[key].get<std::string>() : "";
    };
    const auto kind = std::ranges::find(kind_names, text_at("fault"));
    if (kind == kind_names.end())
        return std::unexpected(
            fmt::format("\"fault\" must be one of {}", fmt::join(kind_names, ", ")));
    if (!json.contains("nth") || !json["nth"].is_number_unsigned() || json["nth"] == 0 ||
        json["nth"] > INT32_MAX)
        return std::unexpected("\"nth\" must be an integer of at least 1");
    Fault fault{static_cast<FaultKind>(kind - kind_names.begin()),
                {text_at("step"), text_at("topic"), json["nth"].get<int>()}};
    if (fault.step.name.empty() || !fits(fault.kind, fault.step.name))
        return std::unexpected(fmt::format("\"step\" must be a step that {} applies to", *kind));
    return fault;
}

}  // namespace brokerscope::sim::crash_test
