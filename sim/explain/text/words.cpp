#include "sim/explain/text/words.h"

#include "sim/explain/rerun/settings_in_force.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/transactions.h"
#include "sim/tell/report/figure_text.h"
#include "sim/tell/report/thousandths.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

std::string Words::sentence(std::string_view text) const { return std::string(text) + say("."); }

void Words::append(std::string& paragraph, Translatable pattern, const Arguments& arguments) const {
    paragraph += (paragraph.empty() ? "" : say.space()) + sentence(say(pattern, arguments));
}

std::string Words::paragraph(std::vector<std::string> sentences) const {
    std::erase(sentences, "");
    return join(sentences, say.space());
}

std::string Words::aside(std::string_view text) const {
    return text.empty() ? std::string() : say(" ({text})", {{"text", text}});
}

std::string Words::join(const std::vector<std::string>& items, std::string_view separator) const {
    std::string text;
    for (const std::string& item : items) {
        if (!text.empty()) text += separator;
        // Chinese patterns put a space around Latin words, so two spaces can meet here.
        if (text.ends_with(' ') && item.starts_with(' ')) text.pop_back();
        text += item;
    }
    return text;
}

std::string Words::list(const std::vector<std::string>& items) const {
    if (items.empty()) return say("none");
    if (items.size() == 1) return items.front();
    return join({join({items.begin(), items.end() - 1}, say(", ")), items.back()}, say(" and "));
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
    return broker == core::no_broker ? say("none") : "broker-" + std::to_string(broker.value);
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
    return say(items.size() == 1 ? msg("offset {offsets}") : msg("offsets {offsets}"),
               {{"offsets", list(items)}});
}

std::string Words::consumer(std::string_view scope) const {
    const bool is_group = std::ranges::any_of(scenario.clients, [&](const scenario::Client& one) {
        return one.consumer && one.consumer->group() == scope;
    });
    const bool is_client = !is_group && scenario.client(scope) != nullptr;
    return is_client ? std::string(scope) : say("group {group}", {{"group", scope}});
}

std::string Words::fault(std::int32_t number) const {
    const scenario::Fault* known = scenario.fault(number);
    const bool has_id = known != nullptr && !known->id.empty();
    return say(has_id ? msg("fault {number} \"{id}\"") : msg("fault {number}"),
               {{"number", number}, {"id", has_id ? known->id : ""}});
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

std::string step_time(core::Instant time) {
    const std::int64_t us = time.ns / 1'000;
    return us >= 0 && us < 1'000'000 ? fmt::format("{}.{} ms", us / 1'000, us / 100 % 10)
                                     : thousandths_text(us / 1'000) + " s";
}

std::string duration_text(core::Duration duration) {
    if (constexpr core::Duration day = core::seconds(86'400); duration >= day * 2)
        return fmt::format("{} d", duration.ns / day.ns);
    if (duration >= core::seconds(600))
        return fmt::format("{} min", (duration + core::seconds(30)).ns / core::seconds(60).ns);
    return duration.ns == 0 ? "0 s" : value_text("_ns", duration.ns);
}

}  // namespace brokerscope::sim::narrative
