#include "sim/scenario/guarantees.h"
#include "sim/scenario/metric_names.h"
#include "sim/scenario/read/readers.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scenario {
namespace {

class ExpectReader {
public:
    ExpectReader(const Scenario& scenario, Diagnostics& diagnostics)
        : scenario_(scenario), diagnostics_(diagnostics) {}

    Expect read(const ShapedValue& view) {
        if (!view.is_map()) return {};
        for (const Entry& entry : view.node()->entries) figure(view, entry);
        const ShapedValue guarantees = view["guarantee"];
        if (guarantees.is_map())
            for (const NamedValue& flow : guarantees.own_entries())
                add_guarantees(flow.value, flow_named(flow));
        else
            add_guarantees(guarantees, "");
        const ShapedValue metrics = view["metrics"];
        if (metrics.is_map())
            for (const NamedValue& metric : metrics.own_entries()) this->metric(metric);
        for (const ShapedValue& item : view["compare"].items()) compare(item);
        for (const ShapedValue& kind : view["reaches"].items())
            if (const EventKind* known = event_kind(kind.text()))
                expect_.reaches.push_back(known->kind);
        for (const ShapedValue& invariant : view["broken"].items())
            expect_.broken.push_back(invariant.string());
        return std::move(expect_);
    }

private:
    /// A check or a count: the keys that take a comparison.
    void figure(const ShapedValue& view, const Entry& entry) {
        const Shape& shape = view.shape();
        const Key* key = shape.key(entry.key);
        if (key == nullptr || key->pending || key->shape->scalar != Form::comparison) return;
        const bool is_check = key->shape->value != nullptr;
        std::vector<Expectation>& list = is_check ? expect_.checks : expect_.counts;
        const ShapedValue value = view[entry.key];
        if (value.is_map()) {
            for (const NamedValue& scope : value.own_entries())
                add(list, entry.key, *scope.name, scope.value);
        } else {
            add(list, entry.key, "", value);
        }
    }

    void add(std::vector<Expectation>& list, std::string_view name, std::string_view scope,
             const ShapedValue& value) {
        const auto must = parse_comparison(value.text());
        if (!must) return;
        if (!scope.empty()) check_scope(name, scope, value.place());
        if (must->unit == Comparison::Unit::nanoseconds || must->unit == Comparison::Unit::bytes)
            diagnostics_.add(
                value.place(),
                fmt::format("{} is a count, not a time or a size; remove the unit", name));
        list.push_back({std::string(name), std::string(scope), *must});
    }

    /// A scope is an effect, a client or a topic of this file.
    void check_scope(std::string_view name, std::string_view scope, Place place) {
        std::vector<std::string_view> known;
        for (const Topic& topic : scenario_.cluster.topics) known.push_back(topic.name);
        for (const Client& client : scenario_.clients) {
            known.push_back(client.id);
            known.push_back(client.family);
            if (client.consumer && !client.consumer->process.effect.empty())
                known.push_back(client.consumer->process.effect);
        }
        for (const Service& service : scenario_.services) {
            known.push_back(service.id);
            if (!service.effect.empty()) known.push_back(service.effect);
        }
        if (std::ranges::find(known, scope) == known.end())
            diagnostics_.add(
                place,
                fmt::format("there is no effect, client or topic \"{}\" to use as a scope of {}{}",
                            scope, name, did_you_mean(scope, known)));
    }

    /// A topic or a side effect of this file, or empty for all others.
    std::string flow_named(const NamedValue& flow) {
        std::vector<std::string_view> known;
        known.reserve(scenario_.cluster.topics.size());
        for (const Topic& topic : scenario_.cluster.topics) known.push_back(topic.name);
        for (const Client& client : scenario_.clients)
            if (client.consumer && !client.consumer->process.effect.empty())
                known.push_back(client.consumer->process.effect);
        for (const Service& service : scenario_.services)
            if (!service.effect.empty()) known.push_back(service.effect);
        if (std::ranges::count(known, *flow.name) > 0) return *flow.name;
        known.push_back(other_flows);
        if (*flow.name != other_flows)
            diagnostics_.add(flow.place,
                             fmt::format("there is no topic or effect \"{}\" for a guarantee{}",
                                         *flow.name, did_you_mean(*flow.name, known)));
        return {};
    }

    void add_guarantees(const ShapedValue& words, const std::string& scope) {
        for (const ShapedValue& word : words.items_or_self()) {
            const auto index =
                std::ranges::find(guarantee_words, word.text()) - guarantee_words.begin();
            if (index == std::ssize(guarantee_words)) continue;
            const ExpectedGuarantee one{static_cast<Guarantee>(index), scope};
            if (std::ranges::count(expect_.guarantees, one) > 0) continue;
            // The writer sorts them by scope, and a scenario must equal its own text.
            const auto is_later = [&](const ExpectedGuarantee& other) {
                return other.scope > scope;
            };
            expect_.guarantees.insert(std::ranges::find_if(expect_.guarantees, is_later), one);
        }
    }

    void metric(const NamedValue& metric) {
        const auto must = parse_comparison(metric.value.text());
        if (!must) return;
        if (const auto partition = metric_partition(*metric.name))
            DeclaredNames(scenario_, diagnostics_).check_partition(*partition, metric.place);
        if (const auto fault = find_metric_fault(*metric.name, *must))
            diagnostics_.add(metric.value.place(), *fault);
        expect_.metrics.push_back({*metric.name, "", *must});
    }

    /// Whether the file has that variant is for who knows them.
    void compare(const ShapedValue& view) {
        Compared compared;
        read_keys(view, compared, {diagnostics_});
        if (const auto fault = find_metric_fault(compared.metric);
            fault && view["metric"].in_file())
            diagnostics_.add(view["metric"].place(), *fault);
        if (const auto partition = metric_partition(compared.metric))
            DeclaredNames(scenario_, diagnostics_)
                .check_partition(*partition, view["metric"].place());
        if (!view["at.least"].in_file() && !view["at.most"].in_file())
            diagnostics_.add(
                view.place(),
                "a comparison needs \"at.least\" or \"at.most\", such as at.least: 5x");
        expect_.compare.push_back(std::move(compared));
    }

    const Scenario& scenario_;
    Diagnostics& diagnostics_;
    Expect expect_;
};

}  // namespace

Expect read_expect(const ShapedValue& view, const Scenario& scenario, Diagnostics& diagnostics) {
    return ExpectReader(scenario, diagnostics).read(view);
}

}  // namespace brokerscope::sim::scenario
