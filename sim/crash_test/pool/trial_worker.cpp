#include "sim/crash_test/pool/trial_worker.h"

#include "sim/crash_test/trial/trial.h"
#include "sim/platform/files.h"
#include "sim/serve/security/tls_folder.h"
#include "sim/session/stored_run.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <filesystem>
#include <fstream>

namespace brokerscope::core {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TopicPartition, topic, partition)
}

namespace brokerscope::sim {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TraceHeader, product, codecs, scenario, variant, seed, edits,
                                   more)

namespace {

using MaybeText = std::optional<std::string>;
nlohmann::json or_null(const MaybeText& text) {
    return text ? nlohmann::json(*text) : nlohmann::json();
}
MaybeText or_nothing(const nlohmann::json& json) {
    return json.is_null() ? MaybeText() : json.get<std::string>();
}

}  // namespace

inline void to_json(nlohmann::json& to, const StoredRecord& from) {
    to = {from.partition, from.timestamp.value, or_null(from.key), or_null(from.value),
          nlohmann::json::array()};
    for (const auto& [name, value] : from.headers)
        to[4].push_back(nlohmann::json::array({name, or_null(value)}));
}

inline void from_json(const nlohmann::json& from, StoredRecord& to) {
    to = {.partition = from[0],
          .timestamp = core::WallTime{from[1].get<std::int64_t>()},
          .key = or_nothing(from[2]),
          .value = or_nothing(from[3])};
    for (const nlohmann::json& header : from[4])
        to.headers.emplace_back(header[0], or_nothing(header[1]));
}

namespace security {

inline void to_json(nlohmann::json& to, const PortRules& from) {
    to = {from.needs_tls, from.needs_sasl, from.client_auth.value_or(ClientAuth::none),
          from.mechanisms};
}

inline void from_json(const nlohmann::json& from, PortRules& to) {
    to = {from[0].get<bool>(), from[1].get<bool>(), from[2].get<ClientAuth>(),
          from[3].get<std::vector<std::string>>()};
}

}  // namespace security

}  // namespace brokerscope::sim

namespace brokerscope::sim::crash_test {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Step, name, topic, nth, proxy, service)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(InputRecord, topic, offset, record, is_fetched, is_committed,
                                   part)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Happening, kind, time_ns, life, text, partition, from, to,
                                   contents, fate)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Fault, kind, step, is_targeted, is_acks_all, is_required, part,
                                   parts)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Moment, at, instance, text, is_fault, service)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Baseline, inputs, commits, is_job, has_input, constant_signs,
                                   is_always_busy, processing_delays, startup, commit_delay,
                                   working_gap, settling_gap, duration, http_proxies,
                                   written_topics)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Outcome, ending, detail, fired, dead_letters, steps_like_fault,
                                   is_cut_short, is_idempotent, history, has_committed_all,
                                   has_exited, restarts, results, written_topics, groups,
                                   share_groups, steps, baseline, timeline, lost_acked,
                                   duplicated_by_retry, is_acks_all, has_jumped_ahead, has_backlog,
                                   skipped_topics, unchecked_records, fields, silent_groups,
                                   clients, hook_output, proxy_errors, duration, inputs,
                                   unfinished_topics, has_lost_acked_results)

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TrialPlan, faults, parts, baseline, rewound_groups, share_groups,
                                   may_rewind, is_patient, time_limit, late_topics, mirrors_project,
                                   awaits_commits, is_probe, number)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ResultCheck, what, is_exactly_once)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(HookCommands, with, setup, ready, drive, teardown)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Spec, header, typed_command, command, services,
                                   security.tls_folder, security.passwords, client_certificates,
                                   port_rules, hooks, environment, templates, proxies, inputs,
                                   checks, dead_letters, has_default_checks, project, cwd,
                                   needs_project, fills_code, port, instances, settle, patience,
                                   start_timeout, start_patience, outage, language)

namespace {

/// CBOR, because names need not be UTF-8.
constexpr const char* outcome_file = "/outcome.cbor";

/// Also restores the parts of `spec` that are not plain data.
std::expected<std::unique_ptr<Server>, std::string> start_cluster(Spec& spec) {
    auto scenario = scenario_of(spec.header, "the scenario");
    if (!scenario) return std::unexpected(scenario.error().lines().front());
    spec.scenario = *std::move(scenario);
    if (!spec.security.tls_folder.empty()) {
        const auto tls = security::open_tls_folder(
            {spec.security.tls_folder, {"127.0.0.1"}, spec.client_certificates});
        if (!tls) return std::unexpected(tls.error());
        spec.security.tls = *tls;
    }
    ServerOptions options{.gateway = {.security = spec.security}, .records = true};
    std::vector<ListenerPort>& ports = options.gateway.listeners.emplace_back().ports;
    for (const security::PortRules& rules : spec.port_rules)
        ports.push_back(
            {.host = "127.0.0.1",
             .number = static_cast<std::uint16_t>(spec.port == 0 ? 0 : spec.port + ports.size()),
             .advertised = {"127.0.0.1", 0},
             .rules = rules});
    return Server::start(spec.scenario, options);
}

}  // namespace

std::string worker_input(const Spec& spec, const TrialPlan& plan, const std::string& folder) {
    std::string input;
    nlohmann::json::to_cbor(nlohmann::json::array({spec, plan, folder}), input);
    return input;
}

void run_trial_worker(const std::string& input, const std::function<platform::Parent()>& parent) {
    auto [spec, plan, folder] =
        nlohmann::json::from_cbor(input).get<std::tuple<Spec, TrialPlan, std::string>>();
    const std::function<bool()> is_canceled = [&] { return parent() != platform::Parent::waits; };
    const Seconds began = clock_now();
    Outcome outcome;
    if (const auto server = start_cluster(spec)) {
        outcome = Trial(spec, plan, **server, folder, is_canceled).run();
    } else {
        outcome.ending = Ending::cannot_serve;
        outcome.detail = server.error();
    }
    outcome.duration = clock_now() - began;
    if (is_canceled()) {
        std::error_code ignored;
        std::filesystem::remove_all(folder, ignored);
        // The last worker of a parent that has died removes its folder, too.
        if (parent() == platform::Parent::has_died)
            std::filesystem::remove(std::filesystem::path(folder).parent_path(), ignored);
        return;
    }
    std::ofstream file(folder + outcome_file, std::ios::binary);
    nlohmann::json::to_cbor(outcome, file);
}

Outcome read_outcome(const std::string& folder, ExitStatus status) {
    const std::string path = folder + outcome_file;
    const nlohmann::json json =
        nlohmann::json::from_cbor(std::ifstream(path, std::ios::binary), true, false);
    platform::remove_file(path.c_str());
    if (json.is_object()) return json.get<Outcome>();
    Outcome outcome;
    if (status == 0) {
        outcome.ending = Ending::cannot_serve;
        outcome.detail = fmt::format("cannot write to {}", folder);
    } else {
        outcome.detail = fmt::format("the trial's process ended with status {}", status);
    }
    return outcome;
}

}  // namespace brokerscope::sim::crash_test
