#include "sim/search/sweep/symptoms.h"

#include "sim/run/run.h"
#include "sim/scenario/load.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace brokerscope::sim {

bool Examined::has(const Symptom& symptom) const {
    return std::ranges::find(symptoms, symptom) != symptoms.end();
}

Examined examine(std::string_view text, std::uint64_t inputs_max, const ShrinkHooks& hooks) {
    Examined examined;
    auto scenario = scenario::load(text, "a smaller one");
    if (!scenario) return examined;
    Run run(std::move(*scenario), {.record = false});
    const auto go_on = [&] { return inputs_max == 0 || run.inputs() < inputs_max; };
    if (hooks.finish)
        examined.breaches = hooks.finish(run, go_on);
    else
        run.finish(go_on);
    if (!run.has_ended() || !run.error().empty()) return examined;
    examined.is_valid = true;
    examined.inputs = run.inputs();
    const Report report = run.report();
    examined.virtual_time_ns = report.virtual_time_ns;
    for (const FaultRow& fault : report.faults) examined.firings += fault.fired;
    for (const InvariantRow& row : report.invariants)
        if (row.broken > 0 && !row.allowed)
            examined.symptoms.push_back({Symptom::Kind::invariant, row.name});
    for (const CheckRow& row : report.checks) {
        if (!row.holds && row.status == Status::not_judged)
            examined.symptoms.push_back({Symptom::Kind::unjudged, row.name});
        else if (row.found > 0)
            examined.symptoms.push_back(
                {row.holds ? Symptom::Kind::found : Symptom::Kind::broken, row.name});
    }
    for (const GuaranteeRow& row : report.guarantees)
        if (row.status == Status::violated) {
            for (const GuaranteeRow::Cause& cause : row.causes)
                if (std::ranges::count(check_names, cause.accepted_by) > 0)
                    examined.symptoms.push_back({Symptom::Kind::broken, cause.accepted_by});
            examined.symptoms.push_back({Symptom::Kind::broken, row.name});
        }
    if (hooks.fails && hooks.fails(report) &&
        (!hooks.has_same_cause || hooks.has_same_cause(run.scenario())))
        examined.symptoms.push_back({Symptom::Kind::watched, {}});
    std::ranges::stable_sort(examined.symptoms, {}, &Symptom::kind);
    return examined;
}

std::string pack(const Examined& examined) {
    if (!examined.is_valid) return {};
    std::string text = fmt::format("{} {} {} {}", examined.inputs, examined.firings,
                                   examined.virtual_time_ns, examined.breaches);
    for (const Symptom& symptom : examined.symptoms)
        text += fmt::format("\n{}{}", static_cast<int>(symptom.kind), symptom.name);
    return text;
}

Examined unpack(std::string_view text) {
    Examined examined;
    if (text.empty()) return examined;
    examined.is_valid = true;
    std::size_t at = text.find('\n');
    std::istringstream(std::string(text.substr(0, at))) >> examined.inputs >> examined.firings >>
        examined.virtual_time_ns >> examined.breaches;
    while (at != std::string_view::npos) {
        const std::size_t next = text.find('\n', at + 1);
        const std::string_view line = text.substr(at + 1, next - at - 1);
        examined.symptoms.push_back(
            {static_cast<Symptom::Kind>(line.front() - '0'), std::string(line.substr(1))});
        at = next;
    }
    return examined;
}

}  // namespace brokerscope::sim
