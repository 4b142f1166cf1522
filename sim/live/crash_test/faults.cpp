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

constexpr std::array<std::string_view, 14> kind_names{
    "kill-after",      "kill-before",     "fatal-error", "terminate",    "lose-response",
    "failover",        "pause",           "rebalance",   "lose-request", "retriable-error",
    "stall-then-kill", "error-then-kill", "outage",      "http-error"};

/// The steps at which a program can be in the middle of its work, the most telling first.
constexpr std::array<std::string_view, 9> working_steps{
    "OffsetCommit", proxy_step,        "Produce",
    "EndTxn",       "TxnOffsetCommit", processing_step,
    "Fetch",        "AddOffsetsToTxn", "AddPartitionsToTxn"};
constexpr std::array<std::string_view, 5> starting_steps{
    "JoinGroup", "SyncGroup", "ConsumerGroupHeartbeat", "OffsetFetch", "InitProducerId"};

using Aim = std::pair<FaultKind, std::string_view>;
/// Those that take seconds of real time come last.
constexpr auto first_aims = std::to_array<Aim>({
    {FaultKind::kill_after, "OffsetCommit"}, {FaultKind::kill_before, "OffsetCommit"},
    {FaultKind::fatal_error, "Produce"},     {FaultKind::kill_after, proxy_step},
    {FaultKind::terminate, processing_step}, {FaultKind::kill_after, "EndTxn"},
    {FaultKind::kill_before, "EndTxn"},      {FaultKind::kill_before, "Produce"},
    {FaultKind::kill_after, "Produce"},      {FaultKind::kill_before, processing_step},
    {FaultKind::kill_before, proxy_step},    {FaultKind::lose_response, proxy_step},
    {FaultKind::http_error, proxy_step},     {FaultKind::lose_response, "Produce"},
    {FaultKind::error_then_kill, "Produce"}, {FaultKind::stall_then_kill, processing_step},
    {FaultKind::stall_then_kill, "Fetch"},   {FaultKind::outage, "Produce"},
    {FaultKind::outage, proxy_step},         {FaultKind::failover, "Produce"},
    {FaultKind::pause, "Produce"},           {FaultKind::rebalance, "Fetch"},
});

bool fits(FaultKind kind, std::string_view step) {
    const bool is_working = std::ranges::find(working_steps, step) != working_steps.end();
    switch (kind) {
        case FaultKind::kill_before: return true;
        case FaultKind::stall_then_kill: return step == processing_step || step == "Fetch";
        case FaultKind::error_then_kill: return step == "Produce";
        case FaultKind::http_error: return step == proxy_step;
        case FaultKind::outage: return step == "Produce" || step == proxy_step;
        case FaultKind::fatal_error:
        case FaultKind::retriable_error:
        case FaultKind::failover: return step != processing_step && step != proxy_step;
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

/// A proxy cannot tell a write from a handshake. So the targets are the first requests, and as many
/// consecutive ones from the middle as one item takes, which include each of its writes.
bool is_targeted_request(FaultKind kind, int nth, int count, std::size_t items) {
    constexpr int first_requests = 3;
    constexpr int per_item_max = 12;
    const int per_item = std::min(
        count / static_cast<int>(std::clamp<std::size_t>(items, 1, INT32_MAX)) + 1, per_item_max);
    const int middle = std::max(0, count - per_item) / 2 + 1;
    if (kind == FaultKind::kill_before || kind == FaultKind::outage) return nth == middle;
    return (nth >= middle && nth < middle + per_item) ||
           (kind == FaultKind::kill_after && nth <= first_requests);
}

/// Format 2 adds two faults, a stall at a Fetch, proxies and services. Format 3 adds `http-error`.
int format_of(const Fault& fault) {
    if (fault.kind == FaultKind::http_error) return 3;
    const Step& step = fault.step;
    return fault.kind > FaultKind::stall_then_kill || !step.proxy.empty() ||
                   !step.service.empty() ||
                   (fault.kind == FaultKind::stall_then_kill && step.name != processing_step)
               ? 2
               : 1;
}

}  // namespace

std::string_view name_of(FaultKind kind) { return kind_names[static_cast<std::size_t>(kind)]; }

std::string name_of(const Fault& fault) {
    const Step& step = fault.step;
    std::string name(name_of(fault.kind));
    for (const std::string& part :
         {step.service, step.name, step.topic, step.proxy, std::to_string(step.nth)})
        if (!part.empty()) name += "-" + part.substr(0, 100);
    std::ranges::transform(name, name.begin(), [](unsigned char c) {
        return std::isalnum(c) != 0 ? static_cast<char>(std::tolower(c)) : '-';
    });
    return name;
}

std::string_view error_of(const Fault& fault) {
    // No client retries this one, and it does not blame the record, so skipping it is not correct.
    if (fault.kind == FaultKind::fatal_error || fault.kind == FaultKind::error_then_kill)
        return "UNKNOWN_SERVER_ERROR";
    // Partition.appendRecordsToLeader checks min.insync.replicas only for acks=all.
    if (fault.step.name == "Produce" && fault.is_acks_all) return "NOT_ENOUGH_REPLICAS";
    if (fault.step.name == "Produce" || fault.step.name == "Fetch") return "NOT_LEADER_OR_FOLLOWER";
    if (fault.step.name == "ShareFetch" || fault.step.name == "ShareAcknowledge")
        return "SHARE_SESSION_NOT_FOUND";
    return fault.step.name == "InitProducerId" ? "COORDINATOR_LOAD_IN_PROGRESS" : "NOT_COORDINATOR";
}

std::vector<Fault> plan_faults(const std::vector<Step>& steps, bool commits_on_timer,
                               std::size_t items) {
    std::map<Step, int> counts;
    for (const Step& step : steps) ++counts[step.kind()];
    const auto applies = [&](FaultKind kind, const Step& step) {
        const auto has = [&](const char* name) {
            return counts.contains({name, "", 0, "", step.service});
        };
        const bool has_group = has("JoinGroup") || has("ConsumerGroupHeartbeat");
        if (kind == FaultKind::rebalance) return has_group;
        if (kind == FaultKind::pause) return has_group || has("EndTxn") || has("ShareFetch");
        if (kind == FaultKind::error_then_kill && has("ShareAcknowledge")) return true;
        return (kind != FaultKind::stall_then_kill && kind != FaultKind::error_then_kill) ||
               has("OffsetCommit");
    };

    using Rank = std::tuple<std::size_t, std::ptrdiff_t, std::ptrdiff_t, FaultKind, int>;
    std::multimap<Rank, Fault> ranked;
    for (const auto& [step, count] : counts) {
        const std::vector<int> order = spread(count);
        const auto step_rank =
            std::ranges::find(working_steps, step.role()) - working_steps.begin();
        for (std::size_t index = 0; index < kind_names.size(); ++index) {
            const auto kind = static_cast<FaultKind>(index);
            if (!fits(kind, step.role()) || !applies(kind, step)) continue;
            auto aim = std::ranges::find(first_aims, Aim{kind, step.role()}) - first_aims.begin();
            if (commits_on_timer && kind == FaultKind::stall_then_kill &&
                step.name == processing_step)
                aim = -1;
            for (std::size_t round = 0; round < order.size(); ++round) {
                Fault fault{kind, step};
                const int nth = fault.step.nth = order[round];
                fault.is_targeted =
                    aim < std::ssize(first_aims) &&
                    (step.proxy.empty() ? nth == 1 : is_targeted_request(kind, nth, count, items));
                ranked.emplace(Rank{fault.is_targeted ? 0 : round + 1, aim, step_rank, kind, nth},
                               fault);
            }
        }
    }
    std::vector<Fault> faults;
    faults.reserve(ranked.size());
    for (auto& [rank, fault] : ranked) faults.push_back(std::move(fault));
    return faults;
}

std::expected<Waiver, std::string> read_waiver(const std::string& text,
                                               const std::vector<std::string>& proxies) {
    const std::size_t colon = text.find(':');
    const auto name = std::ranges::find(kind_names, text.substr(0, colon));
    if (name == kind_names.end())
        return std::unexpected(
            fmt::format("the fault must be one of {}", fmt::join(kind_names, ", ")));
    const auto kind = static_cast<FaultKind>(name - kind_names.begin());
    if (colon == std::string::npos) return Waiver{text, kind};
    std::vector<std::string> steps(working_steps.begin(), working_steps.end());
    steps.insert(steps.end(), starting_steps.begin(), starting_steps.end());
    steps.insert(steps.end(), {"ShareGroupHeartbeat", "ShareFetch", "ShareAcknowledge"});
    std::erase_if(steps, [&](const std::string& step) { return !fits(kind, Step{step}.role()); });
    if (fits(kind, proxy_step)) steps.insert(steps.end(), proxies.begin(), proxies.end());
    if (std::ranges::count(steps, text.substr(colon + 1)) == 0)
        return std::unexpected(fmt::format("the step must be one of {}", fmt::join(steps, ", ")));
    return Waiver{text, kind, text.substr(colon + 1)};
}

std::string to_trial_file(const Fault& fault) {
    nlohmann::ordered_json json{{"brokerscope.trial", format_of(fault)},
                                {"fault", name_of(fault.kind)},
                                {"step", fault.step.name},
                                {"nth", fault.step.nth}};
    if (!fault.step.topic.empty()) json["topic"] = fault.step.topic;
    if (!fault.step.proxy.empty()) json["proxy"] = fault.step.proxy;
    if (!fault.step.service.empty()) json["service"] = fault.step.service;
    return json.dump(1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

std::expected<Fault, std::string> read_trial_file(std::string_view text) {
    const nlohmann::json json = nlohmann::json::parse(text, nullptr, false);
    if (!json.is_object() || !json.contains("brokerscope.trial"))
        return std::unexpected("this is not the trial.json of a failed trial");
    if (const auto& format = json["brokerscope.trial"]; format != 1 && format != 2 && format != 3)
        return std::unexpected("this Brokerscope reads only trial files of formats 1 to 3");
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
                {text_at("step"), text_at("topic"), json["nth"].get<int>(), text_at("proxy"),
                 text_at("service")},
                true};
    if (fault.step.name.empty() || !fits(fault.kind, fault.step.role()))
        return std::unexpected(fmt::format("\"step\" must be a step that {} applies to", *kind));
    return fault;
}

}  // namespace brokerscope::sim::crash_test
