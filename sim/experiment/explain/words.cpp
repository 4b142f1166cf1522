#include "sim/experiment/explain/words.h"

#include "core/base/api_key.h"
#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/judge/trace/event_text.h"
#include "sim/scenario/forms.h"
#include "sim/scenario/transactions.h"
#include "sim/tell/report/figure_text.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

const scenario::Action* action_called(const scenario::Action& action, std::string_view word) {
    const auto* choices = std::get_if<scenario::OneOf>(&action.what);
    if (choices == nullptr) return scenario::name_of(action) == word ? &action : nullptr;
    for (const scenario::Action& choice : choices->actions)
        if (const scenario::Action* found = action_called(choice, word)) return found;
    return nullptr;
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
    Message kind = Message::word_messages;
    for (const scenario::FieldCondition& field : filter.fields) {
        const auto* number = std::get_if<std::int64_t>(&field.value);
        const auto* nodes = std::get_if<scenario::NodeRefs>(&field.value);
        if (field.name == "api" && number != nullptr)
            api = std::string(core::to_string(static_cast<core::ApiKey>(*number))) + ' ';
        if (field.name == "kind" && number != nullptr)
            kind = static_cast<trace::Kind>(*number) == trace::Kind::request
                       ? Message::word_requests
                       : Message::word_responses;
        if (field.name == "from" && nodes != nullptr)
            from = words.say(Message::word_from, {{"nodes", refs_text(*nodes, words)}});
        if (field.name == "to" && nodes != nullptr)
            to = words.say(Message::word_to, {{"nodes", refs_text(*nodes, words)}});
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

/// The action's parameter that a reader needs: an error, a delay, a factor.
std::string parameter_of(const scenario::Action& action) {
    if (const auto* answer = std::get_if<scenario::Answer>(&action.what))
        return std::string(core::to_string(answer->error));
    if (const auto* skew = std::get_if<scenario::ClockSkew>(&action.what))
        return scenario::to_string(skew->by);
    if (const auto* cpu = std::get_if<scenario::CpuSlow>(&action.what))
        return std::to_string(cpu->factor);
    if (const auto* disk = std::get_if<scenario::DiskSlow>(&action.what))
        return std::to_string(disk->factor);
    return {};
}

}  // namespace

std::string Words::say(Message message, const Arguments& arguments) const {
    return narrative::say(message, language, arguments);
}

Statement Words::state(Message message, const Arguments& arguments,
                       const trace::Event* event) const {
    const auto from_event = [&](std::string_view placeholder) {
        return event == nullptr ? std::nullopt : field(*event, placeholder, names);
    };
    Statement statement;
    statement.clause = statement.text = narrative::say(message, language, arguments, from_event);
    // Only the catalog's own first letter changes case, never that of a name.
    const std::string_view pattern = pattern_of(message, language);
    if (language != "zh" && pattern.front() >= 'A' && pattern.front() <= 'Z')
        statement.clause.front() = static_cast<char>(pattern.front() - 'A' + 'a');
    return statement;
}

std::string Words::sentence(std::string_view text) const {
    return std::string(text) + say(Message::word_period);
}

void Words::append(std::string& paragraph, Message message, const Arguments& arguments) const {
    const std::string next = sentence(say(message, arguments));
    paragraph = paragraph.empty()
                    ? next
                    : say(Message::word_sentences, {{"first", paragraph}, {"second", next}});
}

std::string Words::aside(std::string_view text) const {
    return text.empty() ? std::string() : say(Message::word_aside, {{"text", text}});
}

std::string Words::join(const std::vector<std::string>& items, Message separator) const {
    std::string text;
    for (const std::string& item : items) {
        if (!text.empty()) text += say(separator);
        // Chinese patterns put a space around Latin words, so two spaces can meet here.
        if (text.ends_with(' ') && item.starts_with(' ')) text.pop_back();
        text += item;
    }
    return text;
}

std::string Words::list(const std::vector<std::string>& items) const {
    if (items.empty()) return say(Message::word_none);
    if (items.size() == 1) return items.front();
    return join({join({items.begin(), items.end() - 1}, Message::word_comma), items.back()},
                Message::word_and);
}

std::string Words::partition(trace::Partition partition) const {
    return name(partition.topic) + '/' + std::to_string(partition.index);
}

std::string Words::topic_partition(trace::Partition partition) const {
    return name(partition.topic) + '-' + std::to_string(partition.index);
}

std::string Words::broker(core::BrokerId broker) const {
    for (const scenario::Broker& known : scenario.cluster.brokers)
        if (known.node_id == broker) return known.id;
    return broker == core::no_broker ? say(Message::word_none)
                                     : "broker-" + std::to_string(broker.value);
}

std::string Words::brokers(const trace::BrokerList& brokers) const {
    std::vector<std::string> items;
    for (const std::int32_t id : brokers.view()) items.push_back(broker(core::BrokerId{id}));
    return list(items);
}

std::string Words::offsets(const std::vector<core::Offset>& offsets) const {
    std::vector<std::string> items;
    items.reserve(offsets.size());
    for (const core::Offset offset : offsets) items.push_back(std::to_string(offset.value));
    return say(items.size() == 1 ? Message::word_offset : Message::word_offsets,
               {{"offsets", list(items)}});
}

std::string Words::consumer(std::string_view scope) const {
    const bool is_group = std::ranges::any_of(scenario.clients, [&](const scenario::Client& one) {
        return one.consumer && one.consumer->group() == scope;
    });
    const bool is_client = !is_group && scenario.client(scope) != nullptr;
    return is_client ? std::string(scope) : say(Message::word_group, {{"group", scope}});
}

std::string Words::error(std::string_view name) const {
    const std::optional<Message> meaning = find_message("error", name);
    return std::string(name) + (meaning ? aside(say(*meaning)) : "");
}

std::string Words::fault(std::int32_t number) const {
    const scenario::Fault* known = scenario.fault(number);
    const bool has_id = known != nullptr && !known->id.empty();
    return say(has_id ? Message::word_named_fault : Message::word_fault,
               {{"number", number}, {"id", has_id ? known->id : ""}});
}

std::string Words::target(const scenario::Action* action) const {
    if (action == nullptr) return say(Message::word_messages);
    if (const scenario::MessageFilter* filter = filter_of(*action))
        return filter_text(*filter, *this);
    const std::vector<std::string> sides = sides_of(*action, *this);
    return sides.empty() ? say(Message::word_messages) : list(sides);
}

std::string Words::action(const trace::FaultFired& fired) const {
    const std::string word = name(fired.action);
    const scenario::Action* known = action_of(fired, *this);
    const std::string_view written = names.text(fired.target);
    std::vector<std::string> parts = target_parts(written);
    std::string whom = written.empty() ? target(known) : list(parts);
    // The message that triggered a fault is written as `Produce response`.
    if (written.ends_with(" request") || written.ends_with(" response"))
        whom = say(
            written.ends_with("request") ? Message::word_one_request : Message::word_one_response,
            {{"api", written.substr(0, written.find(' '))}});
    if (written.empty() && known != nullptr && !nodes_of(*known).empty())
        parts = sides_of(*known, *this);
    const auto* move = known != nullptr ? std::get_if<scenario::Reassign>(&known->what) : nullptr;
    if (move != nullptr && move->replicas.empty())
        return say(Message::fault_cancel, {{"target", whom}});
    return say(find_message("fault", word).value_or(Message::fault_other),
               {{"action", word},
                {"target", whom},
                {"first", parts.front()},
                {"second", list({parts.begin() + 1, parts.end()})},
                {"value", known != nullptr ? parameter_of(*known) : "?"}});
}

std::string Words::group_of(trace::Name client) const {
    const scenario::Client* known = scenario.client(names.text(client));
    return known != nullptr && known->consumer ? known->consumer->group() : std::string();
}

std::string Words::setting(std::string_view client, std::string_view key,
                           std::string_view otherwise) const {
    const scenario::Client* known = scenario.client(client);
    if (known == nullptr) return std::string(otherwise);
    if (const scenario::Settings* own = scenario::producer_settings_of(*known))
        if (const auto at = own->find(key); at != own->end()) return at->second;
    if (known->consumer)
        if (const auto at = known->consumer->config.find(key); at != known->consumer->config.end())
            return at->second;
    return std::string(otherwise);
}

std::string Words::setting_aside(trace::Name client, std::string_view key,
                                 std::string_view otherwise) const {
    if (is_real(client)) return {};
    return aside(std::string(key) + '=' + setting(names.text(client), key, otherwise));
}

std::int32_t Words::min_isr(trace::Partition partition) const {
    const scenario::Topic* topic = scenario.topic(names.text(partition.topic));
    if (topic == nullptr) {
        const std::string_view log = names.text(partition.topic);
        const std::string replicas = cause::in_force(
            core::ConfigRole::broker, scenario.cluster.config,
            log == "__consumer_offsets"    ? "offsets.topic.replication.factor"
            : log == "__transaction_state" ? "transaction.state.log.replication.factor"
                                           : "default.replication.factor");
        return static_cast<std::int32_t>(std::min<std::int64_t>(
            {cause::number_in(cause::min_isr_setting(scenario, log).second),
             cause::number_in(replicas), std::ssize(scenario.cluster.brokers)}));
    }
    if (scenario.cluster.fixes.has(core::Fix::kafka_15583))
        return effective_min_isr(scenario, *topic);
    const std::string asked = topic_setting(scenario, topic->name, "min.insync.replicas", "1");
    return static_cast<std::int32_t>(scenario::parse_integer(asked).value_or(1));
}

std::string duration_text(core::Duration duration) {
    return duration.ns == 0 ? "0 s" : value_text("_ns", duration.ns);
}

std::optional<trace::Partition> find_partition(std::string_view text,
                                               const trace::NameTable& names) {
    const std::size_t slash = text.rfind('/');
    if (slash == std::string_view::npos) return std::nullopt;
    const trace::Name* topic = names.find(text.substr(0, slash));
    const auto index = scenario::parse_integer(text.substr(slash + 1));
    if (topic == nullptr || !index) return std::nullopt;
    return trace::Partition{*topic, static_cast<std::int32_t>(*index)};
}

const scenario::Action* action_of(const trace::FaultFired& fired, const Words& words) {
    const scenario::Fault* fault = words.scenario.fault(fired.fault);
    return fault == nullptr ? nullptr
                            : action_called(fault->action, words.names.text(fired.action));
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

}  // namespace brokerscope::sim::narrative
