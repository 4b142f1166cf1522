#include "sim/crash_test/faults.h"

#include "core/base/assert.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cctype>
#include <ranges>
#include <utility>

namespace brokerscope::sim::crash_test {

namespace {

constexpr std::array<std::string_view, fault_kind_count> kind_names{
    "kill-after",      "kill-before",     "fatal-error", "terminate",    "lose-response",
    "failover",        "pause",           "rebalance",   "lose-request", "retriable-error",
    "stall-then-kill", "error-then-kill", "outage",      "http-error",   "broker-down"};

constexpr std::array<std::string_view, 5> starting_steps{
    "JoinGroup", "SyncGroup", "ConsumerGroupHeartbeat", "OffsetFetch", "InitProducerId"};

/// Format 2 adds two faults, a stall at a Fetch, proxies and services. Format 3 adds two
/// more faults, input in parts, and further faults.
int format_of(const Fault& fault) {
    if (fault.kind >= FaultKind::http_error || fault.parts > 0) return 3;
    const Step& step = fault.step;
    return fault.kind > FaultKind::stall_then_kill || !step.proxy.empty() ||
                   !step.service.empty() ||
                   (fault.kind == FaultKind::stall_then_kill && step.name != processing_step)
               ? 2
               : 1;
}

nlohmann::ordered_json fields_of(const Fault& fault) {
    nlohmann::ordered_json json{
        {"fault", name_of(fault.kind)}, {"step", fault.step.name}, {"nth", fault.step.nth}};
    if (!fault.step.topic.empty()) json["topic"] = fault.step.topic;
    if (!fault.step.proxy.empty()) json["proxy"] = fault.step.proxy;
    if (!fault.step.service.empty()) json["service"] = fault.step.service;
    if (fault.parts > 0) json["part"] = fault.part;
    return json;
}

/// 0 if there is no such integer.
int positive_at(const nlohmann::json& json, const char* key) {
    const bool is_valid =
        json.contains(key) && json[key].is_number_unsigned() && json[key] <= INT32_MAX;
    return is_valid ? json[key].get<int>() : 0;
}

std::expected<Fault, std::string> read_fault(const nlohmann::json& json) {
    const auto text_at = [&](const char* key) {
        return json.contains(key) && json[key].is_string() ? json[key].get<std::string>() : "";
    };
    const auto kind = std::ranges::find(kind_names, text_at("fault"));
    if (kind == kind_names.end())
        return std::unexpected(
            fmt::format("\"fault\" must be one of {}", fmt::join(kind_names, ", ")));
    const int nth = positive_at(json, "nth");
    if (nth == 0) return std::unexpected("\"nth\" must be an integer of at least 1");
    Fault fault{static_cast<FaultKind>(kind - kind_names.begin()),
                {text_at("step"), text_at("topic"), nth, text_at("proxy"), text_at("service")},
                true};
    if (fault.step.name.empty() || !fits(fault.kind, fault.step.role()))
        return std::unexpected(fmt::format("\"step\" must be a step that {} applies to", *kind));
    return fault;
}

}  // namespace

bool fits(FaultKind kind, std::string_view step) {
    const bool is_working = std::ranges::find(working_steps, step) != working_steps.end();
    switch (kind) {
        case FaultKind::kill_before: return true;
        case FaultKind::stall_then_kill: return step == processing_step || step == "Fetch";
        case FaultKind::error_then_kill: return step == "Produce";
        case FaultKind::http_error: return step == proxy_step;
        case FaultKind::broker_down:
            return step == "Fetch" || step == "Produce" || step == "OffsetCommit";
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

std::string_view name_of(FaultKind kind) { return kind_names[static_cast<std::size_t>(kind)]; }

std::string name_of(const Fault& fault) {
    const Step& step = fault.step;
    std::string name(name_of(fault.kind));
    for (const std::string& part :
         {step.service, step.name, step.topic, step.proxy, std::to_string(step.nth)})
        if (!part.empty()) name += "-" + part.substr(0, 100);
    if (fault.parts > 0) name += fmt::format("-part-{}", fault.part);
    std::ranges::transform(name, name.begin(), [](unsigned char c) {
        return std::isalnum(c) != 0 ? static_cast<char>(std::tolower(c)) : '-';
    });
    return name;
}

std::string name_of(const Storm& faults) {
    ASSERT(!faults.empty());
    return name_of(faults.front()) +
           (faults.size() > 1 ? fmt::format("-and-{}-more", faults.size() - 1) : "");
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

std::string to_trial_file(const Storm& faults) {
    ASSERT(!faults.empty());
    nlohmann::ordered_json json{{"brokerscope.trial", format_of(faults.front())}};
    json.update(fields_of(faults.front()));
    if (faults.front().parts > 0) json["parts"] = faults.front().parts;
    for (const Fault& fault : std::views::drop(faults, 1)) json["then"].push_back(fields_of(fault));
    return json.dump(1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

std::expected<Storm, std::string> read_trial_file(std::string_view text) {
    const nlohmann::json json = nlohmann::json::parse(text, nullptr, false);
    if (!json.is_object() || !json.contains("brokerscope.trial"))
        return std::unexpected("this is not the trial.json of a failed trial");
    if (const auto& format = json["brokerscope.trial"]; format != 1 && format != 2 && format != 3)
        return std::unexpected("this Brokerscope reads only trial files of formats 1 to 3");
    const int parts = positive_at(json, "parts");
    if ((json.contains("parts") || json.contains("then")) && (parts == 0 || parts > parts_max))
        return std::unexpected(fmt::format("\"parts\" must be an integer from 1 to {}", parts_max));
    std::vector<const nlohmann::json*> entries{&json};
    if (json.contains("then"))
        for (const nlohmann::json& entry : json["then"]) entries.push_back(&entry);
    Storm faults;
    for (const nlohmann::json* entry : entries) {
        auto fault = read_fault(*entry);
        if (!fault) return std::unexpected(fault.error());
        fault->parts = parts;
        fault->part = positive_at(*entry, "part");
        if (fault->part > parts ||
            (parts > 0 && fault->part <= (faults.empty() ? 0 : faults.back().part)))
            return std::unexpected(
                "\"part\" must be from 1 to \"parts\", and rise from each fault to the next");
        faults.push_back(*std::move(fault));
    }
    return faults;
}

}  // namespace brokerscope::sim::crash_test
