// An explanation as JSON. docs/reference/json.md describes the keys.

#include "sim/explain/explanation.h"

#include <nlohmann/json.hpp>

namespace brokerscope::sim {

namespace {

using Json = nlohmann::ordered_json;

Json json_of(const std::vector<Sentence>& sentences) {
    Json list = Json::array();
    for (const Sentence& sentence : sentences) {
        Json json;
        json["time_ns"] = sentence.time ? Json(sentence.time->ns) : Json(nullptr);
        json["text"] = sentence.text;
        json["events"] = Json::array();
        for (const trace::EventId event : sentence.events) json["events"].push_back(event.value);
        json["on_chain"] = sentence.on_chain;
        json["kind"] = sentence.kind;
        list.push_back(std::move(json));
    }
    return list;
}

Json json_of(const Shift& shift) {
    return {{"name", shift.name}, {"before", shift.before}, {"after", shift.after}};
}

Json json_of(const ChangeTrial& trial) {
    Json json;
    json["settings"] = trial.settings;
    json["variant"] = trial.variant ? Json(*trial.variant) : Json(nullptr);
    json["result"] = trial.result;
    json["harm"] = json_of(trial.harm);
    json["guaranteed"] = trial.guaranteed;
    json["costs"] = Json::array();
    json["side_effects"] = Json::array();
    for (const Shift& cost : trial.costs) json["costs"].push_back(json_of(cost));
    for (const Shift& effect : trial.side_effects) json["side_effects"].push_back(json_of(effect));
    return json;
}

Json json_of(const PlainAnswer& answer) {
    Json steps = Json::array();
    for (const PlainAnswer::Step& step : answer.steps)
        steps.push_back(
            {{"time_ns", step.time.ns}, {"text", step.text}, {"event", step.event.value}});
    return {{"headline", answer.headline}, {"cause", answer.cause},    {"steps", std::move(steps)},
            {"impact", answer.impact},     {"advice", answer.advice},  {"result", answer.result},
            {"cost", answer.cost},         {"caveats", answer.caveats}};
}

void add_experiments(const Explanation& explanation, Json& json) {
    json["needed_faults"] = Json::array();
    json["faults"] = Json::array();
    for (const FaultTrial& trial : explanation.faults) {
        if (trial.main_cause) json["needed_faults"].push_back(trial.fault);
        Json entry;
        entry["fault"] = trial.fault;
        entry["description"] = trial.description;
        entry["role"] = trial.role;
        entry["without"] = trial.without ? Json(*trial.without) : Json(nullptr);
        json["faults"].push_back(std::move(entry));
    }
    json["tried"] = Json::array();
    for (const ChangeTrial& trial : explanation.tried) json["tried"].push_back(json_of(trial));
    json["groups"] = Json::array();
    for (const HarmGroup& group : explanation.groups) {
        Json entry;
        entry["check"] = group.check;
        entry["who"] = group.who;
        entry["topic"] = group.topic;
        entry["cause"] = group.cause;
        entry["count"] = group.count;
        entry["explained"] = group.explained;
        entry["text"] = group.text;
        json["groups"].push_back(std::move(entry));
    }
}

void add_analysis(const Explanation& explanation, Json& json) {
    json["account"] = explanation.account;
    json["cause"] = explanation.cause;
    json["fix"] = explanation.fix;
    json["mechanisms"] = Json::array();
    for (const MechanismSeen& one : explanation.mechanisms)
        json["mechanisms"].push_back(
            {{"id", one.id}, {"event", one.event.value}, {"setting", one.setting}});
    json["needed_settings"] = Json::array();
    for (const NeededSetting& one : explanation.needed_settings)
        json["needed_settings"].push_back({{"target", one.target},
                                           {"key", one.key},
                                           {"value", one.value},
                                           {"without", one.without}});
    json["reduced"] = explanation.reduced;
    json["measure"] = explanation.measure;
    json["topic"] = explanation.topic;
    json["reruns"] = Json::array();
    for (const RerunRow& row : explanation.reruns)
        json["reruns"].push_back({{"label", row.label},
                                  {"settings", row.settings},
                                  {"variant", row.variant ? Json(*row.variant) : Json(nullptr)},
                                  {"harm", row.harm ? Json(*row.harm) : Json(nullptr)},
                                  {"delivered", row.delivered},
                                  {"total", row.total},
                                  {"note", row.note}});
}

}  // namespace

std::string to_json(const Explanation& explanation, int indent) {
    Json json;
    json["scenario"] = explanation.scenario;
    json["variant"] = explanation.variant.empty() ? Json(nullptr) : Json(explanation.variant);
    json["check"] = explanation.check.empty() ? Json(nullptr) : Json(explanation.check);
    json["records"] = explanation.records;
    json["headline"] = explanation.answer.headline;
    json["summary"] = explanation.summary;
    json["story"] = json_of(explanation.story);
    json["why"] = json_of(explanation.why);
    json["prevention"] = json_of(explanation.prevention);
    json["logs"] = Json::array();
    for (const LogLine& line : explanation.logs) {
        Json entry;
        entry["time_ns"] = line.time.ns;
        entry["node"] = line.node;
        entry["level"] = line.level;
        entry["text"] = line.text;
        entry["source"] = line.source;
        entry["event"] = line.event.value;
        entry["repeats"] = line.repeats;
        json["logs"].push_back(std::move(entry));
    }
    json["logs_note"] = json_of(explanation.logs_note);
    json["metrics"] = Json::array();
    for (const MetricMove& move : explanation.metrics)
        json["metrics"].push_back({{"node", move.node},
                                   {"name", move.name},
                                   {"mbean", move.mbean},
                                   {"before", move.before},
                                   {"highest", move.highest},
                                   {"after", move.after}});
    add_experiments(explanation, json);
    add_analysis(explanation, json);
    json["answer"] = json_of(explanation.answer);
    return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

}  // namespace brokerscope::sim
