// What a fault did, as a noun phrase or as a clause.

#include "core/base/api_key.h"
#include "sim/explain/text/words.h"
#include "sim/scenario/format/forms.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

struct ActionWords {
    std::string_view action;
    Translatable noun, clause;
};
constexpr ActionWords action_words[] = {
    {"lose", msg("the loss of {target}"), msg("The network drops {target}")},
    {"delay", msg("a delay of {target}"), msg("The network delays {target}")},
    {"hold", msg("a hold on {target}"), msg("Held back: {target}")},
    {"answer", msg("the error {value} for {target}"), msg("{value} is returned for {target}")},
    {"cut", msg("a network cut between {first} and {second}"),
     msg("{first} is cut off from {second}")},
    {"partition", msg("a network partition that separates {first} from {second}"),
     msg("{first} is cut off from {second}")},
    {"one-way", msg("a one-way network cut from {first} to {second}"),
     msg("{first} can no longer reach {second}")},
    {"isolate", msg("the isolation of {target}"), msg("{target} is cut off from the network")},
    {"slow", msg("a slow network between {first} and {second}"),
     msg("The network slows between {first} and {second}")},
    {"crash", msg("a crash of {target}"), msg("{target} crashes")},
    {"crash-at", msg("a crash of {target} during a disk write"),
     msg("{target} will crash during a disk write")},
    {"power-loss", msg("a power loss on {target}"), msg("{target} loses power")},
    {"pause", msg("a pause of {target}"), msg("{target} is paused")},
    {"shutdown", msg("a shutdown of {target}"), msg("{target} shuts down")},
    {"start", msg("the start of {target}"), msg("{target} starts")},
    {"elect", msg("a leader election for {target}"), msg("A leader election starts for {target}")},
    {"disk.flush", msg("a disk flush on {target}"), msg("{target} flushes its disk")},
    {"disk.full", msg("a full disk on {target}"), msg("The disk of {target} fills up")},
    {"disk.slow", msg("a disk on {target} that is {value} times slower"),
     msg("The disk of {target} gets {value} times slower")},
    {"disk.error", msg("a disk error on {target}"), msg("The disk of {target} starts failing")},
    {"disk.stall", msg("a stalled disk on {target}"), msg("The disk of {target} stalls")},
    {"disk.lose-write", msg("a lost disk write on {target}"),
     msg("The disk of {target} will lose a write")},
    {"disk.misdirect", msg("a misdirected disk write on {target}"),
     msg("The disk of {target} will misplace a write")},
    {"disk.corrupt", msg("a flipped bit on the disk of {target}"),
     msg("A bit flips on the disk of {target}")},
    {"cpu.slow", msg("a CPU on {target} that is {value} times slower"),
     msg("The CPU of {target} gets {value} times slower")},
    {"clock.skew", msg("a clock error of {value} on {target}"),
     msg("The clock of {target} is off by {value}")},
    {"clock.forward", msg("a wait of {target}"), msg("Time jumps forward by {target}")},
    {"clock.drift", msg("clock drift on {target}"), msg("The clock of {target} starts to drift")},
    {"wipe", msg("a disk wipe on {target}"), msg("The disk of {target} is wiped")},
    {"reassign", msg("a reassignment of {target}"), msg("A reassignment of {target} starts")},
    {"heal", msg("the recovery from earlier faults"), msg("The earlier faults end")},
    {"scale", msg("a change in the number of {first} instances to {second}"),
     msg("{first} is scaled to {second}")},
    {"create-topic", msg("the creation of topic {target}"), msg("Topic {target} is created")},
    {"delete-topic", msg("the deletion of topic {target}"), msg("Topic {target} is deleted")},
    {"add-partitions", msg("the expansion of topic {first} to {second} partitions"),
     msg("Topic {first} grows to {second} partitions")},
    {"delete-records", msg("the deletion of {first} below offset {second}"),
     msg("{first} is deleted below offset {second}")},
    {"reset-offsets", msg("an offset reset for group {first} in topic {second}"),
     msg("The offsets of {first} in {second} are reset")},
    {"expire", msg("an early session timeout for {target}"),
     msg("The session of {target} times out")},
    {"set-quota", msg("a quota for {target}"), msg("A quota is set for {target}")},
    {"set-config", msg("a configuration change of {target}"),
     msg("The settings of {target} change")},
    {"send", msg("extra records from {target}"), msg("{target} sends extra records")},
};

const scenario::Action* action_called(const scenario::Action& action, std::string_view word) {
    const auto* choices = std::get_if<scenario::OneOf>(&action.what);
    if (choices == nullptr) return scenario::name_of(action) == word ? &action : nullptr;
    for (const scenario::Action& choice : choices->actions)
        if (const scenario::Action* found = action_called(choice, word)) return found;
    return nullptr;
}

std::vector<const scenario::NodeRefs*> nodes_of(const scenario::Action& action) {
    return std::visit(
        [](const auto& what) {
            std::vector<const scenario::NodeRefs*> sides;
            if constexpr (requires { what.node; }) sides = {&what.node};
            if constexpr (requires { what.b; }) sides = {&what.a, &what.b};
            if constexpr (requires { what.from; }) sides = {&what.from, &what.to};
            if constexpr (requires { what.sides; })
                for (const scenario::NodeRefs& side : what.sides) sides.push_back(&side);
            return sides;
        },
        action.what);
}

const scenario::MessageFilter* filter_of(const scenario::Action& action) {
    return std::visit(
        [](const auto& what) -> const scenario::MessageFilter* {
            if constexpr (requires { what.filter->fields; })
                return what.filter ? &*what.filter : nullptr;
            else
                return nullptr;
        },
        action.what);
}

std::string refs_text(const scenario::NodeRefs& refs, const Words& words) {
    std::vector<std::string> items;
    items.reserve(refs.size());
    for (const scenario::NodeRef& ref : refs) items.push_back(scenario::to_string(ref));
    return words.list(items);
}

std::vector<std::string> sides_of(const scenario::Action& action, const Words& words) {
    std::vector<std::string> sides;
    const std::vector<const scenario::NodeRefs*> all = nodes_of(action);
    sides.reserve(all.size());
    for (const scenario::NodeRefs* refs : all) {
        const std::string text = refs_text(*refs, words);
        sides.push_back(all.size() > 1 && refs->size() > 1 ? '[' + text + ']' : text);
    }
    return sides;
}

/// `Fetch responses from broker-1 to broker-2`.
std::string filter_text(const scenario::MessageFilter& filter, const Words& words) {
    std::string api, from, to;
    Translatable kind = msg("messages");
    for (const scenario::FieldCondition& field : filter.fields) {
        const auto* number = std::get_if<std::int64_t>(&field.value);
        const auto* nodes = std::get_if<scenario::NodeRefs>(&field.value);
        if (field.name == "api" && number != nullptr)
            api = std::string(core::to_string(static_cast<core::ApiKey>(*number))) + ' ';
        if (field.name == "kind" && number != nullptr)
            kind = static_cast<trace::Kind>(*number) == trace::Kind::request ? msg("requests")
                                                                             : msg("responses");
        if (field.name == "from" && nodes != nullptr)
            from = words.say(" from {nodes}", {{"nodes", refs_text(*nodes, words)}});
        if (field.name == "to" && nodes != nullptr)
            to = words.say(" to {nodes}", {{"nodes", refs_text(*nodes, words)}});
    }
    return api + words.say(kind) + from + to;
}

/// The parts of a fault's target, which the trace separates with commas outside parentheses.
std::vector<std::string> target_parts(std::string_view target) {
    std::vector<std::string> parts(1);
    int depth = 0;
    for (const char letter : target) {
        depth += (letter == '(' ? 1 : 0) - (letter == ')' ? 1 : 0);
        if (letter == ',' && depth == 0)
            parts.emplace_back();
        else if (letter != ' ' || !parts.back().empty())
            parts.back() += letter;
    }
    return parts;
}

/// Replaces each role of `action` in `text`, unless nobody had it.
void name_holders(std::string& text, const scenario::Action& action,
                  const Words::RoleHolders& holders, const Words& words) {
    for (const scenario::NodeRefs* refs : nodes_of(action))
        for (const scenario::NodeRef& ref : *refs) {
            const std::string role = scenario::to_string(ref);
            const std::size_t at = role.contains('(') ? text.find(role) : std::string::npos;
            if (at == std::string::npos) continue;
            if (const std::vector<std::string> nodes = holders(ref); !nodes.empty())
                text.replace(at, role.size(), words.list(nodes));
        }
}

/// The action's parameter that a reader needs: an error, a delay, a factor.
std::string parameter_of(const scenario::Action& action) {
    if (const auto* answer = std::get_if<scenario::Answer>(&action.what))
        return std::string(core::to_string(answer->error));
    if (const auto* skew = std::get_if<scenario::ClockSkew>(&action.what))
        return (skew->by.ns < 0 ? "−" : "") + duration_text(core::Duration{std::abs(skew->by.ns)});
    if (const auto* cpu = std::get_if<scenario::CpuSlow>(&action.what))
        return std::to_string(cpu->factor);
    if (const auto* disk = std::get_if<scenario::DiskSlow>(&action.what))
        return std::to_string(disk->factor);
    return {};
}

}  // namespace

const scenario::Action* action_of(const trace::FaultFired& fired, const Words& words) {
    const scenario::Fault* fault = words.scenario.fault(fired.fault);
    return fault == nullptr ? nullptr
                            : action_called(fault->action, words.names.text(fired.action));
}

std::string Words::target(const scenario::Action* action) const {
    if (action == nullptr) return say("messages");
    if (const scenario::MessageFilter* filter = filter_of(*action))
        return filter_text(*filter, *this);
    const std::vector<std::string> sides = sides_of(*action, *this);
    return sides.empty() ? say("messages") : list(sides);
}

std::string Words::action(const trace::FaultFired& fired, const RoleHolders& holders,
                          Form form) const {
    const std::string word = name(fired.action);
    const scenario::Action* known = action_of(fired, *this);
    const std::string_view written = names.text(fired.target);
    std::vector<std::string> parts = target_parts(written);
    std::string whom = written.empty() ? target(known) : list(parts);
    // The message that triggered a fault is written as `Produce response`.
    if (written.ends_with(" request") || written.ends_with(" response"))
        whom =
            say(written.ends_with("request") ? msg("one {api} request") : msg("one {api} response"),
                {{"api", written.substr(0, written.find(' '))}});
    if (written.empty() && known != nullptr && !nodes_of(*known).empty())
        parts = sides_of(*known, *this);
    if (known != nullptr && holders) {
        name_holders(whom, *known, holders, *this);
        for (std::string& part : parts) name_holders(part, *known, holders, *this);
    }
    const auto* move = known != nullptr ? std::get_if<scenario::Reassign>(&known->what) : nullptr;
    if (move != nullptr && move->replicas.empty())
        return say(form == Form::noun ? msg("the cancellation of a reassignment of {target}")
                                      : msg("The reassignment of {target} is canceled"),
                   {{"target", whom}});
    if (const auto* expiry =
            known != nullptr ? std::get_if<scenario::Expire>(&known->what) : nullptr;
        expiry != nullptr && !expiry->transaction.empty())
        return say(form == Form::noun ? msg("an early transaction timeout for {target}")
                                      : msg("The transaction of {target} times out"),
                   {{"target", whom}});
    // In a clause, the verb separates the sides.
    if (form == Form::clause)
        for (std::string& part : parts)
            if (part.starts_with('[') && part.ends_with(']'))
                part = part.substr(1, part.size() - 2);
    const auto* row = std::ranges::find(action_words, word, &ActionWords::action);
    return say(row == std::end(action_words) ? msg("{action} on {target}")
               : form == Form::noun          ? row->noun
                                             : row->clause,
               {{"action", word},
                {"target", whom},
                {"first", parts.front()},
                {"second", list({parts.begin() + 1, parts.end()})},
                {"value", known != nullptr ? parameter_of(*known) : "?"}});
}

}  // namespace brokerscope::sim::narrative
