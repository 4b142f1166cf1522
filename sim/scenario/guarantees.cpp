#include "sim/scenario/guarantees.h"

#include "core/base/assert.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace brokerscope::sim::scenario {

std::string to_string(const ExpectedGuarantee& guarantee) {
    if (guarantee.scope.empty()) return std::string(to_string(guarantee.name));
    return fmt::format("{} ({})", to_string(guarantee.name), guarantee.scope);
}

std::string write_guarantees(const std::vector<ExpectedGuarantee>& guarantees) {
    std::map<std::string_view, std::vector<std::string>> by_scope;
    for (const ExpectedGuarantee& one : guarantees)
        if (one.name != Guarantee::by_default)
            by_scope[one.scope].emplace_back(to_string(one.name));
    const auto text_of = [](const std::vector<std::string>& words) {
        return words.size() == 1 ? words.front() : flow_list(words);
    };
    if (by_scope.size() == 1 && by_scope.contains("")) return text_of(by_scope[""]);
    FlowMap map;
    for (const auto& [scope, words] : by_scope)
        map.add(scope.empty() ? other_flows : scope, text_of(words));
    return map.text();
}

std::vector<ExpectedGuarantee> guarantees_for(const Expect& expect, std::string_view effect,
                                              std::string_view source,
                                              const std::set<std::string>& path) {
    // Order and delivery are looked up separately, because one says nothing about the other.
    std::vector<ExpectedGuarantee> order, delivery, added;
    bool has_none = false;
    const auto look_up = [&](std::string_view scope, bool only_adds) {
        const bool needs_order = order.empty() && !has_none, needs_delivery = delivery.empty();
        for (const ExpectedGuarantee& one : expect.guarantees) {
            const bool is_order = is_about_order(one.name);
            if (one.scope != scope || !(is_order ? needs_order : needs_delivery)) continue;
            (only_adds ? added : is_order ? order : delivery).push_back(one);
            has_none |= !only_adds && one.name == Guarantee::none;
        }
    };
    if (!effect.empty()) look_up(effect, false);
    for (const std::string& topic : path)
        if (topic != source && topic != effect) look_up(topic, true);
    look_up(source, false);
    look_up("", false);
    if (delivery.empty()) delivery.push_back({Guarantee::by_default});
    added.insert(added.end(), order.begin(), order.end());
    added.insert(added.end(), delivery.begin(), delivery.end());
    return added;
}

bool is_overridden_in(const Expect& expect, const ExpectedGuarantee& guarantee,
                      std::string_view topic) {
    return guarantee.scope.empty() && !is_about_order(guarantee.name) && !topic.empty() &&
           std::ranges::any_of(expect.guarantees, [&](const ExpectedGuarantee& one) {
               return one.scope == topic && !is_about_order(one.name);
           });
}

std::vector<Check> checks_of(Guarantee guarantee) {
    using enum Check;
    switch (guarantee) {
        case Guarantee::none: return {};
        case Guarantee::at_most_once: return {dup_effect};
        case Guarantee::by_default:
        case Guarantee::at_least_once: return {lost_acked, lost_effect};
        case Guarantee::effectively_once: return {lost_acked, lost_effect, dup_effect};
        case Guarantee::exactly_once:
            return {lost_acked, lost_effect, dup_effect, aborted_read,
                    torn_txn,   txn_lost,    eos_loop};
        case Guarantee::latest_value: return {lost_acked, lost_effect, order_key};
        case Guarantee::key_order: return {order_log, order_key};
        case Guarantee::total_order: return {order_global};
    }
    UNREACHABLE("a guarantee without checks");
}

bool lists(const Expect& expect, std::string_view name) {
    return std::ranges::count(expect.checks, name, &Expectation::name) > 0 ||
           std::ranges::count(expect.counts, name, &Expectation::name) > 0;
}

bool asks_for(const Expect& expect, Check check) {
    return lists(expect, check_name(check)) ||
           std::ranges::any_of(expect.guarantees, [&](const ExpectedGuarantee& one) {
               return std::ranges::count(checks_of(one.name), check) > 0;
           });
}

bool asks_for_total_order(const Scenario& scenario) {
    const auto has_number = [](const Send& send) { return send.number.has_value(); };
    return asks_for(scenario.expect, Check::order_global) ||
           std::ranges::any_of(scenario.clients, [&](const Client& client) {
               return client.producer && std::ranges::any_of(client.producer->send, has_number);
           });
}

}  // namespace brokerscope::sim::scenario
