#include "sim/serve/control.h"

#include "sim/inspect/topic_content.h"
#include "sim/judge/trace/event_text.h"
#include "sim/scenario/forms.h"
#include "sim/tell/report/report_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <expected>
#include <string_view>
#include <utility>
#include <vector>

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

std::expected<ordered_json, std::string> parse_request(const std::string& line) {
    // JSON values are copied and printed recursively, so deep nesting would overflow the stack.
    constexpr int depth_max = 64;
    bool is_too_deep = false;
    const auto is_shallow = [&](int depth, ordered_json::parse_event_t, ordered_json&) {
        if (depth > depth_max) is_too_deep = true;
        return depth <= depth_max;
    };
    ordered_json request = ordered_json::parse(line, is_shallow, false);
    if (is_too_deep)
        return std::unexpected(
            fmt::format("the request is nested more than {} levels deep", depth_max));
    if (!request.is_object())
        return std::unexpected("a request must be one JSON object on one line of at most 1 MiB");
    return request;
}

/// The key that says what a request is; empty if it has none.
std::string_view command_of(const ordered_json& request) {
    for (const char* command : {"do", "wait", "read", "checks", "end"})
        if (request.contains(command)) return command;
    return {};
}

/// The keys that `command` does not use, as a quoted list. Not for `do`, which checks its own keys.
std::string unused_keys(const ordered_json& request, std::string_view command) {
    std::vector<std::string> keys;
    for (const auto& item : request.items()) {
        const std::string& key = item.key();
        const bool is_used = (!command.empty() && key == command) ||
                             (command == "wait" && (key == "nth" || key == "within"));
        if (!is_used) keys.push_back(text_of(ordered_json(key)));
    }
    return fmt::format("{}", fmt::join(keys, ", "));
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
    Question question{.from = line.from};
    auto parsed = parse_request(line.text);
    if (!parsed) return refuse(question, parsed.error());
    ordered_json& asked = *parsed;
    const std::string_view command = command_of(asked);
    if (command == "do") return act(question, asked);
    if (const auto id = asked.find("id"); id != asked.end()) {
        question.id = text_of(*id);
        asked.erase(id);
    }
    const std::string unused = unused_keys(asked, command);
    // Only a warning: existing clients may send extra keys, and their requests must keep working.
    if (!unused.empty())
        question.warning =
            fmt::format("ignored keys that \"{}\" does not use: {}", command, unused);
    if (command == "wait") return wait(question, asked);
    if (command == "read") return read(question, asked);
    if (command == "checks") return answer(question, "\"report\": " + to_json(run_.report(), {}));
    if (command == "end") return enders_.push_back(question);
    refuse(question,
           fmt::format(R"(a request needs the key "do", "wait", "checks", "read" or "end"{}{})",
                       unused.empty() ? "" : "; this one has ", unused));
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
    const auto* moment = std::get_if<scenario::OnEvent>(&fault->trigger);
    if (moment == nullptr)
        return refuse(question, R"("wait" must name an event, such as {"leader.elected": {}})");
    Wait wait{.question = question,
              .match = moment->event,
              .left = moment->nth.matches.empty() ? 1 : moment->nth.matches.front(),
              .until = run_.now() + wait_default};
    if (const auto nth = asked.find("nth"); nth != asked.end()) {
        if (!nth->is_number_integer() || nth->get<std::int64_t>() < 1)
            return refuse(question, "\"nth\" must be an integer of at least 1");
        wait.left = nth->get<std::int64_t>();
    }
    if (const auto within = asked.find("within"); within != asked.end()) {
        const auto time = within->is_string() ? scenario::parse_duration(within->get<std::string>())
                                              : std::nullopt;
        if (!time) return refuse(question, "\"within\" must be a duration, such as \"10s\"");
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
        refuse(wait.question, "timed out waiting for the event");
        return true;
    });
}

void Control::read(const Question& question, const ordered_json& asked) {
    const ordered_json& topic = asked["read"];
    if (!topic.is_string()) return refuse(question, "\"read\" must be a topic name");
    const scenario::Scenario whole = run_.whole_scenario();
    const scenario::Topic* known = whole.topic(topic.get<std::string>());
    if (known == nullptr)
        return refuse(question, fmt::format("topic {} does not exist", text_of(topic)));
    std::vector<StoredRecord> stored = content_of(run_, *known, records_max + 1);
    const bool is_truncated = stored.size() > records_max;
    if (is_truncated) stored.pop_back();
    ordered_json records = ordered_json::array();
    for (const StoredRecord& record : stored) {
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
    answer(question, fmt::format("\"records\": {}{}", text_of(records),
                                 is_truncated ? ", \"truncated\": true" : ""));
}

void Control::finish(const Report& report) {
    answer_waits();
    for (const Wait& wait : std::exchange(waits_, {}))
        refuse(wait.question, "the server stopped before the event occurred");
    for (const Question& question : std::exchange(enders_, {}))
        answer(question, "\"report\": " + to_json(report, {}));
}

std::string Control::id_of(const Question& question) {
    return question.id.empty() ? "" : fmt::format(", \"id\": {}", question.id);
}

void Control::answer(const Question& question, const std::string& fields) {
    const std::string warning =
        question.warning.empty() ? "" : ", \"warning\": " + text_of(ordered_json(question.warning));
    socket_->answer(question.from,
                    fmt::format("{{\"ok\": true{}, {}{}}}", id_of(question), fields, warning));
}

void Control::refuse(const Question& question, const std::string& why) {
    socket_->answer(question.from, fmt::format("{{\"ok\": false{}, \"error\": {}}}",
                                               id_of(question), text_of(ordered_json(why))));
}

}  // namespace brokerscope::sim
