// The file of a sweep: one JSON object. Key order is the order of this file.

#include "sim/search/sweep/search_coverage.h"
#include "sim/search/sweep/tally.h"
#include "sim/session/version.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <span>

namespace brokerscope::sim {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::array reason_tables{std::pair("allowed", &SweepCoverage::allowed),
                                   std::pair("unguaranteed", &SweepCoverage::unguaranteed),
                                   std::pair("broken", &SweepCoverage::broken),
                                   std::pair("left_open", &SweepCoverage::left_open)};

constexpr std::array plan_counts{std::pair("default_seeds", &FaultSearchPlan::default_seeds),
                                 std::pair("possible_faults", &FaultSearchPlan::single_faults),
                                 std::pair("protocol_steps", &FaultSearchPlan::protocol_steps)};
constexpr std::array phase_counts{std::pair("single_faults", &FaultsTried::single_faults),
                                  std::pair("sequences", &FaultsTried::sequences),
                                  std::pair("storms", &FaultsTried::storms),
                                  std::pair("storm_faults", &FaultsTried::storm_faults)};

Json json_of(const SweepCoverage& coverage) {
    Json checks = Json::object();
    for (const auto& [name, check] : coverage.checks)
        checks[name] = {{"guaranteed", check.guaranteed}, {"not_judged", check.not_judged}};
    Json json{{"runs", coverage.runs},
              {"without_faults", coverage.without_faults},
              {"with_idle_fault", coverage.with_idle_fault},
              {"checks", checks}};
    if (!coverage.rare_states.empty()) json["rare_states"] = coverage.rare_states;
    for (const auto& [key, table] : reason_tables)
        for (const auto& [name, row] : coverage.*table)
            json[key][name] = {
                {"runs", row.runs}, {"first_seed", row.first_seed}, {"because", row.because}};
    return json;
}

SweepCoverage coverage_from(const Json& json) {
    SweepCoverage coverage{.runs = json.at("runs").get<std::uint64_t>(),
                           .without_faults = json.at("without_faults").get<std::uint64_t>(),
                           .with_idle_fault = json.at("with_idle_fault").get<std::uint64_t>()};
    for (const auto& [name, check] : json.at("checks").items())
        coverage.checks[name] = {check.at("guaranteed").get<std::uint64_t>(),
                                 check.at("not_judged").get<std::uint64_t>()};
    if (json.contains("rare_states")) json.at("rare_states").get_to(coverage.rare_states);
    for (const auto& [key, table] : reason_tables) {
        if (!json.contains(key)) continue;
        for (const auto& [name, row] : json.at(key).items())
            (coverage.*table)[name] = {row.at("runs").get<std::uint64_t>(),
                                       row.at("first_seed").get<std::uint64_t>(),
                                       row.at("because").get<std::string>()};
    }
    return coverage;
}

Json json_of(const FaultSearchPlan& search, const FaultsTried& tried) {
    Json json{{"models", search.models},
              {"aimed_seeds", search.aimed_seeds},
              {"steps", search.steps},
              {"runs", tried.runs},
              {"runs_with_faults", tried.runs_with_faults},
              {"by_model", tried.by_model},
              {"by_kind", tried.by_kind},
              {"by_step", tried.by_step}};
    if (search.default_seeds == 0) return json;
    for (const auto& [key, count] : plan_counts) json[key] = search.*count;
    for (const auto& [key, count] : phase_counts) json[key] = tried.*count;
    json["spread_seconds"] = search.spread_seconds;
    json["expected"] = search.expected;
    if (search.exhaustive_seed) json["exhaustive_seed"] = *search.exhaustive_seed;
    json["cells"] = Json::array();
    for (const auto& [cell, own] : tried.cells) {
        json["cells"].push_back({{"topic", cell.topic},
                                 {"client", cell.client},
                                 {"step", cell.step},
                                 {"faults", cell.faults},
                                 {"runs", own.runs},
                                 {"failed", own.failed}});
        if (own.failed > 0) json["cells"].back()["first_failed"] = own.first_failed;
    }
    return json;
}

/// Adds the sums of the fault searches among `scenarios`, if there are any.
void add_search_coverage(std::span<const ScenarioTally> scenarios, Json& json) {
    FaultsTried tried;
    std::uint64_t possible = 0, singles = 0;
    bool has_search = false;
    for (const ScenarioTally& one : scenarios) {
        has_search = has_search || one.search.default_seeds > 0;
        tried.add(one.coverage.tried);
        possible += one.search.single_faults;
        singles += single_faults_tried(one);
    }
    if (!has_search) return;
    Json& coverage = json["coverage"];
    coverage["single_faults"] = {{"possible", possible}, {"tried", singles}};
    coverage["sequences"] = tried.sequences;
    coverage["storms"] = tried.storms;
    coverage["faults"] = tried.faults();
    coverage["never_tried"] = never_tried(tried);
}

/// The worst result of each guarantee among `scenarios`, and in how many runs sends failed.
void add_results(std::span<const ScenarioTally> scenarios, Json& json) {
    std::vector<std::pair<const SearchedGuarantee*, SearchResult>> results;
    std::uint64_t with_failed_sends = 0;
    for (const ScenarioTally& scenario : scenarios) {
        with_failed_sends += scenario.coverage.with_failed_sends;
        for (const SearchedGuarantee& one : scenario.search.guarantees) {
            const auto known = std::ranges::find(
                results, one.title(), [](const auto& row) { return row.first->title(); });
            if (known == results.end())
                results.emplace_back(&one, scenario.result_of(one));
            else if (scenario.result_of(one) > known->second)
                *known = {&one, scenario.result_of(one)};
        }
    }
    json["guarantees"] = Json::array();
    for (const auto& [one, result] : results) {
        Json row{{"name", one->name}, {"result", to_string(result)}};
        if (!one->scope.empty()) row["scope"] = one->scope;
        if (!one->because.empty())
            row["gap"] = {{"because", one->because},
                          {"subject", one->subject},
                          {"accepted_by", one->accepted_by}};
        json["guarantees"].push_back(std::move(row));
    }
    json["availability"] = {{"runs_with_failed_sends", with_failed_sends}};
}

/// Files of release 0.4.0 and earlier have none.
void read_results(const Json& json, ScenarioTally& tally) {
    if (!json.contains("availability")) return;
    json.at("availability").at("runs_with_failed_sends").get_to(tally.coverage.with_failed_sends);
    for (const Json& row : json.at("guarantees")) {
        const Json gap = row.value("gap", Json::object());
        tally.search.guarantees.push_back({row.at("name").get<std::string>(),
                                           row.value("scope", ""), gap.value("because", ""),
                                           gap.value("subject", ""), gap.value("accepted_by", "")});
    }
}

void read_fault_search(const Json& json, FaultSearchPlan& search, FaultsTried& tried) {
    json.at("models").get_to(search.models);
    json.at("aimed_seeds").get_to(search.aimed_seeds);
    json.at("steps").get_to(search.steps);
    json.at("runs").get_to(tried.runs);
    json.at("runs_with_faults").get_to(tried.runs_with_faults);
    json.at("by_model").get_to(tried.by_model);
    json.at("by_kind").get_to(tried.by_kind);
    json.at("by_step").get_to(tried.by_step);
    if (!json.contains("cells")) return;  // before release 0.4.0
    for (const auto& [key, count] : plan_counts) json.at(key).get_to(search.*count);
    for (const auto& [key, count] : phase_counts) json.at(key).get_to(tried.*count);
    json.at("spread_seconds").get_to(search.spread_seconds);
    json.at("expected").get_to(search.expected);
    if (json.contains("exhaustive_seed"))
        search.exhaustive_seed = json.at("exhaustive_seed").get<std::uint64_t>();
    for (const Json& cell : json.at("cells")) {
        const auto text = [&](const char* key) { return cell.at(key).get<std::string>(); };
        tried.cells[{text("topic"), text("client"), text("step"), text("faults")}] = {
            cell.at("runs").get<std::uint64_t>(), cell.at("failed").get<std::uint64_t>(),
            cell.value("first_failed", std::uint64_t{0})};
    }
}

Json json_of(const ScenarioTally& tally, const std::string& what, const Finding& finding) {
    Json json{{"what", what},
              {"verdict", fate_names[static_cast<std::size_t>(finding.fate)]},
              {"example", finding.example},
              {"runs", finding.runs},
              {"seeds", finding.seeds},
              {"replay", tally.replay_of(finding.seeds.front())}};
    if (!finding.saved.empty()) json["saved"] = finding.saved;
    return json;
}

Json json_of(const ScenarioTally& tally, bool lacks_shards) {
    Json json;
    json["name"] = tally.name;
    json["replay"] = tally.replay;
    json["content"] = tally.content;
    json["verdict"] = verdict_name(tally.verdict(), lacks_shards);
    json["runs"] = tally.seeds.count();
    json["seeds"] = tally.seeds.text();
    for (const SeedSplit& split : tally.unfinished_splits())
        json["part_of"].push_back(
            {{"seeds", fmt::format("{}..{}", split.seeds.first, split.seeds.last)},
             {"shards", split.shards}});
    for (std::size_t i = 0; i < fate_names.size(); ++i)
        json["counts"][std::string(fate_names[i])] = tally.fates[i];
    add_results({&tally, 1}, json);
    json["faults"] = Json::array();
    for (const SweptFault& fault : tally.faults)
        json["faults"].push_back({{"fault", fault.name}, {"struck", fault.struck_in}});
    json["findings"] = Json::array();
    for (const auto& [what, finding] : tally.findings)
        json["findings"].push_back(json_of(tally, what, finding));
    for (const auto& [key, found] : tally.causes) {
        Json item{{"id", found.cause.id},
                  {"headline", found.cause.headline},
                  {"cause", found.cause.reason}};
        item.update(json_of(tally, found.what, found.finding));
        json["causes"].push_back(std::move(item));
    }
    json["coverage"] = json_of(tally.coverage);
    add_search_coverage({&tally, 1}, json);
    if (!tally.search.models.empty())
        json["fault_search"] = json_of(tally.search, tally.coverage.tried);
    return json;
}

Fate fate_named(const std::string& name) {
    const auto at = std::ranges::find(fate_names, name);
    return at == fate_names.end() ? Fate::not_as_expected
                                  : static_cast<Fate>(at - fate_names.begin());
}

Finding read_finding(const Json& item) {
    return {.fate = fate_named(item.at("verdict").get<std::string>()),
            .example = item.at("example").get<std::string>(),
            .runs = item.at("runs").get<std::uint64_t>(),
            .seeds = item.at("seeds").get<std::vector<std::uint64_t>>(),
            .saved = item.value("saved", std::string())};
}

ScenarioTally scenario_of(const Json& json) {
    ScenarioTally tally;
    tally.name = json.at("name").get<std::string>();
    tally.replay = json.at("replay").get<std::string>();
    tally.content = json.at("content").get<std::string>();
    if (const auto seeds = SeedSet::parse(json.at("seeds").get<std::string>()))
        tally.seeds = *seeds;
    for (const Json& split : json.value("part_of", Json::array())) {
        const auto seeds = parse_seeds(split.at("seeds").get<std::string>());
        const auto shards = split.at("shards").get<std::uint64_t>();
        if (seeds && shards > 0) tally.add_split({*seeds, shards});
    }
    // Older files have neither inconclusive runs nor coverage.
    const Json& counts = json.at("counts");
    for (std::size_t i = 0; i < fate_names.size(); ++i) {
        const std::string name(fate_names[i]);
        if (static_cast<Fate>(i) != Fate::inconclusive || counts.contains(name))
            tally.fates[i] = counts.at(name).get<std::uint64_t>();
    }
    if (json.contains("coverage")) tally.coverage = coverage_from(json.at("coverage"));
    if (json.contains("fault_search"))
        read_fault_search(json.at("fault_search"), tally.search, tally.coverage.tried);
    read_results(json, tally);
    for (const Json& fault : json.at("faults"))
        tally.faults.push_back(
            {fault.at("fault").get<std::string>(), fault.at("struck").get<std::uint64_t>()});
    for (const Json& item : json.at("findings"))
        if (Finding finding = read_finding(item); !finding.seeds.empty())
            tally.findings.emplace(item.at("what").get<std::string>(), std::move(finding));
    for (const Json& item : json.value("causes", Json::array())) {
        const FoundCause found{
            read_finding(item),
            item.at("what").get<std::string>(),
            {item.at("id").get<std::string>(), item.at("headline").get<std::string>(),
             item.at("cause").get<std::string>()}};
        if (!found.finding.seeds.empty())
            tally.causes.emplace(cause_key(found.what, found.cause), found);
    }
    return tally;
}

}  // namespace

std::string to_json(const Tally& tally) {
    Json json;
    json["product"] = product_version();
    json["verdict"] = verdict_name(tally.verdict(), tally.lacks_shards());
    json["runs"] = tally.runs();
    json["failures"] = tally.failures();
    add_results(tally.scenarios, json);
    add_search_coverage(tally.scenarios, json);
    json["scenarios"] = Json::array();
    for (const ScenarioTally& scenario : tally.scenarios)
        json["scenarios"].push_back(json_of(scenario, tally.lacks_shards(scenario)));
    // What a process said before it died may be no text.
    return json.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::expected<Tally, std::string> read_tally(std::string_view text) {
    const Json json = Json::parse(text, nullptr, false);
    if (json.is_discarded())
        return std::unexpected("not a sweep result: the file is truncated or is not JSON");
    try {
        Tally tally;
        for (const Json& scenario : json.at("scenarios"))
            tally.scenarios.push_back(scenario_of(scenario));
        return tally;
    } catch (const Json::exception& error) {  // a key is missing, or a value is of another type
        return std::unexpected(fmt::format("not a sweep result: {}", error.what()));
    }
}

}  // namespace brokerscope::sim
