// The JSON of `brokerscope run` (docs/reference/json.md shows one). Key order is the order
// of this file.

#include "sim/tell/report/account_text.h"
#include "sim/tell/report/report_text.h"
#include "sim/tell/report/side_by_side.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope::sim {

namespace {

using Json = nlohmann::ordered_json;

Json json_of(const CheckRow::Seen& seen) {
    Json witness;
    if (seen.records.size() == 1) witness["record"] = seen.records.front();
    if (seen.records.size() > 1) witness["records"] = seen.records;
    if (!seen.partition.empty()) witness["partition"] = seen.partition;
    if (!seen.offsets.empty()) witness["offsets"] = seen.offsets;
    if (!seen.first_partition.empty()) witness["first_partition"] = seen.first_partition;
    if (seen.event) witness["event"] = *seen.event;
    if (!seen.consumer.empty()) witness["consumer"] = seen.consumer;
    return witness;
}

Json json_of(const CheckRow::Kind& kind) {
    Json json;
    json["count"] = kind.count;
    json["allowed"] = !kind.promise.given;
    if (!kind.promise.given) json["reason"] = in_words(kind.promise, "en");
    json["first"] = json_of(kind.first);
    return json;
}

Json json_of(const CheckRow& row) {
    Json json;
    json["name"] = row.name;
    json["scope"] = row.scope ? Json(*row.scope) : Json(nullptr);
    json["expected"] = row.expected ? Json(scenario::to_string(*row.expected)) : Json(nullptr);
    json["found"] = row.found;
    json["promised"] = row.promise.given;
    json["holds"] = row.holds;
    json["status"] = to_string(row.status);
    if (!row.reason.because.empty()) json["reason"] = in_words(row.reason, "en");
    json["configured"] = row.configured.given;
    json["witnesses"] = Json::array();
    for (const CheckRow::Seen& seen : row.witnesses) json["witnesses"].push_back(json_of(seen));
    for (const CheckRow::Kind& kind : row.kinds) json["violations"].push_back(json_of(kind));
    return json;
}

Json json_of(const InvariantRow& row) {
    Json json;
    json["name"] = row.name;
    json["broken"] = row.broken;
    json["status"] = to_string(row.status);
    if (row.status == Status::not_judged) json["reason"] = in_words(row.reason, "en");
    if (row.first) {
        json["event"] = row.first->event.value;
        json["what"] = row.first->what;
    }
    return json;
}

Json json_of(const Counts& counts) {
    Json json;
    json["sent"] = counts.sent;
    json["acked"] = counts.acked;
    json["failed"] = counts.failed;
    json["unknown"] = counts.unknown;
    json["polled"] = counts.polled;
    json["processed"] = counts.processed;
    json["alarms"] = counts.alarms;
    json["retries"] = counts.retries;
    json["elections"] = counts.elections;
    json["rebalances"] = counts.rebalances;
    return json;
}

Json json_of(const ClientRow& row) {
    Json json;
    const Counts& counts = row.counts;
    if (row.produces) {
        json["sent"] = counts.sent;
        json["acked"] = counts.acked;
        json["failed"] = counts.failed;
        json["unknown"] = counts.unknown;
        json["retries"] = counts.retries;
        json["alarms"] = counts.alarms;
    } else {
        json["polled"] = counts.polled;
        json["processed"] = counts.processed;
    }
    if (!row.stopped_by.empty()) json["stopped_by"] = row.stopped_by;
    return json;
}

Json json_of(const FaultRow& row) {
    Json touched = Json::object();
    if (row.messages > 0) touched["messages"] = row.messages;
    if (row.bytes > 0) touched["bytes"] = row.bytes;
    if (row.processes > 0) touched["processes"] = row.processes;
    if (row.connections > 0) touched["connections"] = row.connections;
    Json json;
    json["fault"] = row.fault;
    if (!row.id.empty()) json["id"] = row.id;
    json["action"] = row.action;
    json["fired"] = row.fired;
    json["touched"] = std::move(touched);
    if (row.is_cut_short) json["cut_short"] = true;
    json["first_effect"] = row.first_effect ? Json(row.first_effect->value) : Json(nullptr);
    return json;
}

void add_classes(const AccountEntry& entry, Json& json) {
    json["total"] = entry.total;
    for (std::size_t i = 0; i < record_class_names.size(); ++i)
        json["records"][std::string(record_class_names[i])] =
            entry.count(static_cast<RecordClass>(i));
    if (entry.redelivered.count > 0) json["redelivered"] = entry.redelivered.count;
    if (const auto count = entry[RecordEnd::archived].count; count > 0) json["archived"] = count;
    if (entry.lost_later > 0) json["lost_later"] = entry.lost_later;
    if (entry.stale_keys.count > 0) json["stale_keys"] = entry.stale_keys.count;
    if (entry.is_restless) json["never_at_rest"] = true;
}

Json json_of(const AccountEntry& entry) {
    Json json;
    json["topic"] = entry.topic.empty() ? Json(nullptr) : Json(entry.topic);
    json["reader"] = entry.reader.empty() ? Json(nullptr) : Json(entry.reader);
    add_classes(entry, json);
    return json;
}

Json json_of(const EffectEntry& effect) {
    Json json;
    json["effect"] = effect.sum.effect;
    json["readers"] = effect.readers;
    add_classes(effect.sum, json);
    return json;
}

Json json_of(const GuaranteeRow& row, const Account& account) {
    Json json;
    json["name"] = row.name;
    if (!row.scope.empty()) json["scope"] = row.scope;
    if (row.is_default) json["default"] = true;
    json["status"] = to_string(row.status);
    json["configured"] = row.configured.given;
    if (const std::string reason = guarantee_reason(row, account, "en"); !reason.empty())
        json["reason"] = reason;
    if (!row.configured.given) json["not_configured_because"] = in_words(row.configured, "en");
    return json;
}

Json json_of(const Report& report) {
    Json json;
    json["scenario"] = report.scenario;
    json["variant"] = report.variant.empty() ? Json(nullptr) : Json(report.variant);
    json["seed"] = report.seed;
    if (report.kafka != core::default_release)
        json["kafka_version"] = core::to_string(report.kafka);
    json["trace_hash"] = fmt::format("{:016x}", report.trace_hash);
    json["virtual_time_ns"] = report.virtual_time_ns;
    json["events"] = report.events;
    json["verdict"] = to_string(report.verdict);
    json["account"] = Json::array();
    for (const AccountEntry& entry : report.account) json["account"].push_back(json_of(entry));
    json["effects"] = Json::array();
    for (const EffectEntry& effect : report.effects)
        if (!effect.sum.effect.empty()) json["effects"].push_back(json_of(effect));
    json["guarantees"] = Json::array();
    for (const GuaranteeRow& row : report.guarantees)
        json["guarantees"].push_back(json_of(row, report.account));
    for (const AcceptingLine& line : report.accepting) json["accept"][line.key] = line.value;
    json["checks"] = Json::array();
    for (const CheckRow& row : report.checks) json["checks"].push_back(json_of(row));
    json["expected"] = Json::array();
    for (const FigureRow& row : report.figures) {
        Json figure;
        figure["name"] = row.name;
        figure["scope"] = row.scope.empty() ? Json(nullptr) : Json(row.scope);
        figure["expected"] = scenario::to_string(row.expected);
        figure["found"] = row.found;
        figure["holds"] = row.holds;
        if (!row.is_judged) figure["status"] = to_string(Status::not_judged);
        json["expected"].push_back(std::move(figure));
    }
    if (!report.beside.empty()) json["beside"] = Json::array();
    for (const BesideRow& row : report.beside)
        json["beside"].push_back({{"variant", row.variant},
                                  {"figure", row.figure},
                                  {"here", row.here},
                                  {"there", row.there}});
    json["not_reached"] = report.not_reached;
    json["invariants"] = Json::array();
    for (const InvariantRow& row : report.invariants) json["invariants"].push_back(json_of(row));
    if (report.limited_history) json["limited_history"] = report.limited_history->because;
    if (report.nobody_connected) json["no_client_connected"] = true;
    if (!report.unreadable.empty()) json["unreadable_partitions"] = report.unreadable;
    if (report.outside)
        json["outside_contract"] = {{"event", report.outside->event},
                                    {"time_ns", report.outside->time_ns},
                                    {"node", report.outside->node},
                                    {"damage", report.outside->how}};
    json["counts"] = json_of(report.counts);
    json["clients"] = Json::object();
    for (const ClientRow& row : report.clients) json["clients"][row.name] = json_of(row);
    json["faults"] = Json::array();
    for (const FaultRow& row : report.faults) json["faults"].push_back(json_of(row));
    json["metrics"] = Json::object();
    for (const auto& [name, value] : report.metrics) json["metrics"][name] = value;
    json["variants"] = Json::array();
    return json;
}

}  // namespace

std::string to_json(const SideRuns& all, int indent) {
    const std::vector<SideRun>& runs = all.runs;
    Json json = json_of(runs.front().report);
    for (std::size_t i = 1; i < runs.size(); ++i)
        json["variants"].push_back(json_of(runs[i].report));
    Json& compared = json["compared"];
    compared["runs"] = Json::array();
    for (const SideRun& run : runs) {
        Json settings = Json::array();
        for (const scenario::Difference& one : run.settings)
            settings.push_back({{"path", one.path}, {"first", one.first}, {"here", one.second}});
        compared["runs"].push_back({{"name", run.name}, {"settings", std::move(settings)}});
    }
    compared["figures"] = Json::array();
    for (const SideRow& row : put_side_by_side(all))
        compared["figures"].push_back(
            {{"name", row.name}, {"values", row.values}, {"differs", row.tells()}});
    return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

std::string to_json(const Report& report, const std::vector<Report>& variants, int indent) {
    Json json = json_of(report);
    for (const Report& variant : variants) json["variants"].push_back(json_of(variant));
    return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

}  // namespace brokerscope::sim
