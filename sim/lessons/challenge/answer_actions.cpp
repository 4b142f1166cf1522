#include "sim/lessons/challenge/answer_actions.h"

#include "sim/scenario/format/forms.h"
#include "sim/scenario/write/writer.h"
#include "sim/session/portable_actions.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <ranges>
#include <sstream>

namespace brokerscope::sim::lesson {

namespace {

/// The kinds of landmark, after their letters in `old_lab_timelines`.
constexpr std::array<std::pair<char, std::string_view>, 5> landmark_kinds{
    {{'s', trace::RecordSent::kind_name},
     {'b', trace::BatchSent::kind_name},
     {'a', trace::BatchAcknowledged::kind_name},
     {'p', trace::RecordPolled::kind_name},
     {'e', trace::RecordEffect::kind_name}}};

struct Landmark {
    std::string event;  ///< as a trigger writes it
    core::Instant time;
    std::int64_t message = -1;  ///< its old number, if the event is the sending of one
    std::int64_t nth = 0;
};

/// In order of time.
class Landmarks {
public:
    void add(Landmark landmark) {
        landmark.nth = ++counts_[landmark.event];
        all_.push_back(std::move(landmark));
    }
    const Landmark* before(core::Instant time) const {
        for (const Landmark& one : all_ | std::views::reverse)
            if (one.time < time && one.message < 0) return &one;
        return nullptr;
    }
    const Landmark* sending(std::int64_t message) const {
        const auto found = std::ranges::find(all_, message, &Landmark::message);
        return found == all_.end() ? nullptr : &*found;
    }

private:
    std::vector<Landmark> all_;
    std::map<std::string, std::int64_t> counts_;
};

Landmark old_landmark(const std::string& word, core::Instant previous) {
    const std::size_t plus = word.find('+');
    const auto number = [&](std::size_t from, std::size_t to) {
        return scenario::parse_integer(word.substr(from, to - from)).value_or(0);
    };
    if (plus != std::string::npos)
        return {fmt::format("message.sent: {{api: Produce, kind: {}}}",
                            word.starts_with('q') ? "request" : "response"),
                previous + core::Duration{number(plus + 1, word.size())}, number(1, plus)};
    const auto kind = std::ranges::find_if(
        landmark_kinds, [&](const auto& one) { return word.starts_with(one.first); });
    ASSERT(kind != landmark_kinds.end());
    return {fmt::format("{}: {{}}", kind->second),
            previous + core::Duration{number(1, word.size())}};
}

Landmarks old_landmarks(std::string_view lab, std::uint64_t variant) {
    Landmarks found;
    core::Instant time;
    bool is_of_lab = false;
    bool is_wanted = false;
    std::istringstream words{std::string(old_lab_timelines)};
    for (std::string word; words >> word;) {
        if (word.starts_with("lab-")) {
            is_of_lab = word == lab;
            is_wanted = false;
        } else if (const auto number = scenario::parse_integer(word)) {
            is_wanted |= is_of_lab && std::cmp_equal(*number, variant);
        } else if (is_wanted) {
            Landmark next = old_landmark(word, time);
            time = next.time;
            found.add(std::move(next));
        }
    }
    return found;
}

/// `action`, an entry of `faults` on one line, with the landmark in place of its trigger.
std::string after(const Landmark& landmark, core::Instant time, const std::string& action) {
    return fmt::format("{{after: {{{}, nth: {}, by: {}}}{}", landmark.event, landmark.nth,
                       scenario::to_string(time - landmark.time),
                       action.substr(action.find(", do: ")));
}

/// The value of `key` in such an entry, which has no quotes.
std::string_view value_in(std::string_view action, std::string_view key) {
    const std::size_t at = action.find(key);
    if (at == std::string_view::npos) return {};
    action.remove_prefix(at + key.size());
    return action.substr(0, action.find_first_of(",}"));
}

/// Without the filter `message: N`, whose place the trigger takes.
std::string without_number(std::string action, std::string_view number) {
    const std::string filter = fmt::format("message: {}", number);
    for (const std::string& part : {", " + filter, filter})
        if (const std::size_t at = action.find(part); at != std::string::npos)
            action.erase(at, part.size());
    return action;
}

}  // namespace

std::vector<std::string> answer_actions(const Recording& run) {
    std::vector<std::string> actions;
    for (const scenario::Fault& edit :
         portable(run.edits(), run.scenario(), TraceReader(run.store()), Relative::always))
        actions.push_back(to_yaml(edit));
    return actions;
}

std::vector<std::string> upgraded_actions(std::vector<std::string> actions, std::string_view lab,
                                          std::uint64_t variant) {
    const Landmarks landmarks = old_landmarks(lab, variant);
    // The timelines are of runs without actions, so they hold only up to the first one.
    std::optional<core::Instant> first;
    for (std::string& action : actions) {
        const auto time = scenario::parse_instant(value_in(action, "{at: "));
        if (!time || value_in(action, ", step: ").empty() || !action.contains(", do: ")) continue;
        first = first.value_or(*time);
        const std::string number(value_in(action, "message: "));
        const Landmark* landmark =
            number.empty() ? landmarks.before(*first)
                           : landmarks.sending(scenario::parse_integer(number).value_or(0));
        if (landmark == nullptr || landmark->time >= *first || landmark->time >= *time) continue;
        action = after(*landmark, *time, number.empty() ? action : without_number(action, number));
    }
    return actions;
}

}  // namespace brokerscope::sim::lesson
