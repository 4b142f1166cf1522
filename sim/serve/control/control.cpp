#include "sim/serve/control/control.h"

#include "sim/serve/control/control_json.h"
#include "sim/serve/control/control_records.h"
#include "sim/serve/control/control_waits.h"
#include "sim/serve/control/group_watch.h"
#include "sim/serve/server.h"
#include "sim/session/inspect/topic_content.h"
#include "sim/tell/report/report_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::sim {

using nlohmann::ordered_json;

namespace {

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
        return std::unexpected("a request must be one JSON object on one line of at most 16 MiB");
    return request;
}

/// The keys of each command but `do`, which checks its own. The first one names the command.
const std::vector<std::vector<std::string_view>>& commands() {
    static const std::vector<std::vector<std::string_view>> keys{
        {"wait", "nth", "within", "since"},
        {"read", "from", "limit", "encoding", "isolation.level"},
        {"write", "records", "encoding"},
        {"offsets"},
        {"checks"},
        {"end"}};
    return keys;
}

/// The request's keys other than `known`, as a quoted list.
std::string other_keys(const ordered_json& request, const std::vector<std::string_view>& known) {
    std::vector<std::string> keys;
    for (const auto& item : request.items())
        if (std::ranges::find(known, item.key()) == known.end())
            keys.push_back(json_text(item.key()));
    return fmt::format("{}", fmt::join(keys, ", "));
}

std::expected<std::string_view, std::string> command_of(const ordered_json& request) {
    for (const std::vector<std::string_view>& keys : commands()) {
        if (!request.contains(keys.front())) continue;
        const std::string unknown = other_keys(request, keys);
        if (unknown.empty()) return keys.front();
        return std::unexpected(fmt::format(R"("{}" has no key {}; its keys are "{}" and "id")",
                                           keys.front(), unknown, fmt::join(keys, "\", \"")));
    }
    return std::unexpected(
        fmt::format(R"(a request needs the key "do", "wait", "checks", "read", "write", "offsets" )"
                    R"(or "end"{}{})",
                    request.empty() ? "" : "; this one has ", other_keys(request, {})));
}

}  // namespace

Control::Control(Channels channels, Server& server)
    : channels_(std::move(channels)),
      run_(server.run()),
      server_(server),
      groups_(std::make_unique<GroupWatch>(run_)),
      waits_(std::make_unique<ControlWaits>(run_, *groups_)) {
    if (run_.scenario().came.outside->has_earlier_data) groups_->load_offsets(server);
}

Control::~Control() = default;

bool Control::has_lost_input() {
    return std::ranges::any_of(channels_, &platform::ControlChannel::has_ended);
}

void Control::serve() {
    for (const auto& channel : channels_)
        for (const platform::ControlLine& line : channel->take()) take(line);
}

void Control::take(const platform::ControlLine& line) {
    if (line.is_last) return waits_->forget(line.from);
    Question question{.from = line.from};
    auto parsed = parse_request(line.text);
    if (!parsed) return respond(question, std::unexpected(parsed.error()));
    ordered_json& asked = *parsed;
    if (asked.contains("do")) return respond(question, act(asked));
    if (const auto id = asked.find("id"); id != asked.end()) {
        question.id = json_text(*id);
        asked.erase(id);
    }
    const auto command = command_of(asked);
    if (!command) return respond(question, std::unexpected(command.error()));
    if (*command == "end") return enders_.push_back(question);
    if (*command == "checks") return respond(question, "\"report\": " + to_json(run_.report(), {}));
    if (*command == "read") return respond(question, read_records(run_, asked));
    if (*command == "offsets") return respond(question, offsets(asked));
    if (*command == "write") return respond(question, write_records(server_, asked));
    if (const auto added = waits_->add(question, asked); !added)
        respond(question, std::unexpected(added.error()));
    answer_waits();
}

Control::Result Control::act(const ordered_json& asked) {
    ordered_json entry = asked;
    const bool is_timed = std::ranges::any_of(std::array{"at", "when", "after", "every"},
                                              [&](const char* key) { return asked.contains(key); });
    if (!is_timed) entry["at"] = "0s";
    const auto number = perform_act(run_, json_text(entry));
    if (!number) return std::unexpected(number.error());
    server_.report_progress();
    return fmt::format("\"fault\": {}", *number);
}

Control::Result Control::offsets(const ordered_json& asked) const {
    const ordered_json& id = asked["offsets"];
    if (!id.is_string()) return std::unexpected("\"offsets\" must be the ID of a consumer group");
    const GroupWatch::Group& group = groups_->group(id.get<std::string>());
    ordered_json offsets = ordered_json::array();
    for (const auto& [partition, offset] : group.offsets) {
        const core::Offset end = high_watermark_of(run_, partition);
        offsets.push_back({{"topic", partition.topic},
                           {"partition", partition.partition},
                           {"offset", offset.value},
                           {"end", end.value},
                           {"lag", end - offset}});
    }
    return fmt::format(R"("offsets": {}, "members": {})", json_text(offsets),
                       json_text(group.members));
}

void Control::answer_waits() {
    for (const auto& [question, result] : waits_->take_finished()) respond(question, result);
}

void Control::finish(const Report& report) {
    answer_waits();
    for (const Question& question : waits_->take_all())
        respond(question, std::unexpected("the server stopped before the event occurred"));
    for (const Question& question : std::exchange(enders_, {}))
        respond(question, "\"report\": " + to_json(report, {}));
}

void Control::respond(const Question& question, const Result& result) {
    for (const auto& channel : channels_)
        channel->answer(question.from,
                        fmt::format("{{\"ok\": {}{}{}, {}}}", result.has_value(),
                                    question.id.empty() ? "" : ", \"id\": ", question.id,
                                    result ? *result : "\"error\": " + json_text(result.error())));
}

}  // namespace brokerscope::sim
