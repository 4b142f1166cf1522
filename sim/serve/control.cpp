#include "sim/serve/control.h"

#include "sim/inspect/topic_content.h"
#include "sim/judge/trace/event_text.h"
#include "sim/scenario/forms.h"
#include "sim/tell/report/report_text.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace brokerscope::sim {

using nlohmann::ordered_json;

namespace {

constexpr core::Duration wait_default = core::seconds(30);
constexpr std::size_t records_max = 10'000;

std::string text_of(const ordered_json& json) {
    return json.dump(-1, ' ', false, ordered_json::error_handler_t::replace);
}

ordered_json value_of(const std::optional<std::string>& bytes) {
    if (!bytes) return nullptr;
    return *bytes;
}

}  // namespace

Control::Control(std::unique_ptr<ControlSocket> socket, Run& run)
    : socket_(std::move(socket)), run_(run) {
    run_.world().subscribe(*this);
}

Control::~Control() { run_.world().unsubscribe(*this); }

void Control::serve() {
    for (const ControlLine& line : socket_->take()) take(line);
}

void Control::take(const ControlLine& line) {
    if (line.is_last) {
        std::erase_if(waits_, [&](const Wait& wait) { return wait.question.from == line.from; });
        return;
    }
    if (line.text.find_first_not_of(" \t\r") == std::string::npos) return;
    Question question{.from = line.from};
    ordered_json asked = ordered_json::parse(line.text, nullptr, false);
    if (!asked.is_object()) return refuse(question, "this is no JSON object on one line");
    if (const auto id = asked.find("id"); id != asked.end() && !asked.contains("do")) {
        question.id = text_of(*id);
        asked.erase(id);
    }
    if (asked.contains("do")) return act(question, asked);
    if (asked.contains("wait")) return wait(question, asked);
    if (asked.contains("read")) return read(question, asked);
    if (asked.contains("checks"))
        return answer(question, "\"report\": " + to_json(run_.report(), {}));
    if (asked.contains("end")) return enders_.push_back(question);
    refuse(question, "it asks for nothing: \"do\", \"wait\", \"checks\", \"read\" or \"end\"");
}

std::expected<scenario::Fault, std::string> Control::fault_of(const ordered_json& entry) const {
    scenario::Scenario whole = run_.judged_scenario();
    std::erase_if(whole.cluster.topics, [&](const scenario::Topic& topic) {
        return run_.guests()->topics().is_deleted(topic.name);
    });
    return read_act(std::move(whole), text_of(entry));
}

void Control::act(const Question& question, const ordered_json& asked) {
    ordered_json entry = asked;
    const bool is_timed = std::ranges::any_of(std::array{"at", "when", "after", "every"},
                                              [&](const char* key) { return asked.contains(key); });
    if (!is_timed) entry["at"] = "0s";
    auto fault = fault_of(entry);
    if (!fault) return refuse(question, fault.error());
    const std::size_t number = run_.faults().size();
    run_.receive({.kind = GuestInput::Kind::act,
                  .text = text_of(entry),
                  .fault = std::make_shared<const scenario::Fault>(*std::move(fault))});
    answer(question, fmt::format("\"fault\": {}", number));
}

void Control::wait(const Question& question, const ordered_json& asked) {
    const ordered_json entry{{"when", asked["wait"]}, {"do", {{"heal", "all"}}}};
    auto fault = fault_of(entry);
    if (!fault) return refuse(question, fault.error());
    const auto& moment = std::get<scenario::OnEvent>(fault->trigger);
    Wait wait{.question = question,
              .match = moment.event,
              .left = moment.nth.matches.empty() ? 1 : moment.nth.matches.front(),
              .until = run_.now() + wait_default};
    if (const auto nth = asked.find("nth"); nth != asked.end()) {
        if (!nth->is_number_integer() || nth->get<std::int64_t>() < 1)
            return refuse(question, "\"nth\" is a number from 1");
        wait.left = nth->get<std::int64_t>();
    }
    if (const auto within = asked.find("within"); within != asked.end()) {
        const auto time = within->is_string() ? scenario::parse_duration(within->get<std::string>())
                                              : std::nullopt;
        if (!time) return refuse(question, "\"within\" is a duration such as \"10s\"");
        wait.until = run_.now() + *time;
    }
    run_.prepare(wait.match);
    waits_.push_back(std::move(wait));
}

void Control::on_event(const trace::Event& event) {
    for (Wait& wait : waits_) {
        if (wait.left == 0 || wait.match.kind != event.payload.index()) continue;
        if (!run_.matches(wait.match, event) || --wait.left > 0) continue;
        wait.found = json_event(event, run_.world().names());
    }
}

void Control::answer_waits() {
    std::erase_if(waits_, [&](const Wait& wait) {
        if (wait.left == 0) {
            answer(wait.question, "\"event\": " + wait.found);
            return true;
        }
        if (run_.now() < wait.until) return false;
        refuse(wait.question, "it has not happened in that time");
        return true;
    });
}

void Control::read(const Question& question, const ordered_json& asked) {
    const ordered_json& topic = asked["read"];
    if (!topic.is_string()) return refuse(question, "\"read\" names a topic");
    const scenario::Scenario whole = run_.whole_scenario();
    const scenario::Topic* known = whole.topic(topic.get<std::string>());
    if (known == nullptr)
        return refuse(question, fmt::format("there is no topic {}", text_of(topic)));
    ordered_json records = ordered_json::array();
    for (const StoredRecord& record : content_of(run_, *known, records_max)) {
        ordered_json headers = ordered_json::array();
        for (const auto& [name, content] : record.headers)
            headers.push_back(ordered_json::array({name, value_of(content)}));
        records.push_back({{"partition", record.partition},
                           {"offset", record.offset.value},
                           {"timestamp", record.timestamp.value},
                           {"key", value_of(record.key)},
                           {"value", value_of(record.value)},
                           {"headers", std::move(headers)}});
    }
    answer(question, "\"records\": " + text_of(records));
}

void Control::finish(const Report& report) {
    answer_waits();
    for (const Wait& wait : std::exchange(waits_, {}))
        refuse(wait.question, "the server has ended");
    for (const Question& question : std::exchange(enders_, {}))
        answer(question, "\"report\": " + to_json(report, {}));
}

std::string Control::id_of(const Question& question) {
    return question.id.empty() ? "" : fmt::format(", \"id\": {}", question.id);
}

void Control::answer(const Question& question, const std::string& fields) {
    socket_->answer(question.from, fmt::format("{{\"ok\": true{}, {}}}", id_of(question), fields));
}

void Control::refuse(const Question& question, const std::string& why) {
    socket_->answer(question.from, fmt::format("{{\"ok\": false{}, \"error\": {}}}",
                                               id_of(question), text_of(ordered_json(why))));
}

}  // namespace brokerscope::sim
