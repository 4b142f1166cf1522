#include "sim/lessons/challenge/placements.h"

#include "core/base/error_code.h"
#include "sim/lessons/model/prepared_lesson.h"
#include "sim/scenario/event_fields.h"

#include <algorithm>
#include <initializer_list>
#include <string_view>

namespace brokerscope::sim::lesson {

namespace {

using scenario::Action;
using scenario::End;
using scenario::Fault;
using scenario::NodeRefs;

/// Between two events of a thing; what lasts longer is quiet.
constexpr core::Duration quiet = core::milliseconds(100);

/// Who asks so learns something, and changes nothing where it asks.
bool only_asks(core::ApiKey api) {
    switch (api) {
        case core::ApiKey::api_versions:
        case core::ApiKey::metadata:
        case core::ApiKey::find_coordinator:
        case core::ApiKey::list_offsets:
        case core::ApiKey::offset_fetch:
        case core::ApiKey::heartbeat:
        case core::ApiKey::broker_heartbeat: return true;
        default: return false;
    }
}

/// Is a thing another one behind this event, for whoever strikes it? Not after an exchange without
/// news.
bool changes_something(const trace::Event& event) {
    const auto tells_news = [](const trace::Message& message) {
        return !message.quiet && !only_asks(message.api);
    };
    if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload))
        return tells_news(*sent);
    if (const auto* delivered = std::get_if<trace::MessageDelivered>(&event.payload))
        return tells_news(*delivered);
    return !std::holds_alternative<trace::Idle>(event.payload) &&
           !std::holds_alternative<trace::StateDigest>(event.payload) &&
           !std::holds_alternative<trace::RequestParked>(event.payload) &&
           !std::holds_alternative<trace::ConnectionOpened>(event.payload) &&
           !std::holds_alternative<trace::ConnectionClosed>(event.payload);
}

End lasting(core::Duration span) { return scenario::Latency::constant(span); }

class Placements {
public:
    Placements(const Recording& run, core::Instant from, const std::vector<std::string>& on)
        : scenario_(run.scenario()), names_(run.names()), on_(on) {
        const Stop end = end_of(run);
        TraceReader reader(run.store());
        for (std::size_t place = 0; place < reader.size(); ++place) {
            const trace::Event& event = reader.at(place);
            if (event.time < from || event.time < core::Instant{0}) continue;
            if (event.id > end.event) break;
            last_ = event.time;
            if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload);
                sent != nullptr &&
                (is_meant(names_.text(sent->from)) || is_meant(names_.text(sent->to))))
                messages_.push_back(*sent);
            if (changes_something(event)) happened_.push_back(event);
        }
    }

    std::vector<Fault> of(const std::string& word) {
        faults_.clear();
        if (word == "lose") {
            for (const scenario::Notice notice :
                 {scenario::Notice::reset, scenario::Notice::silence})
                on_messages(Action{scenario::Lose{std::nullopt, notice}});
        }
        if (word == "hold") on_messages(Action{scenario::Hold{}});
        if (word == "delay")
            for (const core::Duration by : {core::milliseconds(100), core::seconds(60)})
                on_messages(Action{
                    scenario::Delay{std::nullopt, scenario::Latency::constant(by), std::nullopt}});
        if (word == "answer")
            for (const core::ErrorCode error :
                 {core::ErrorCode::not_leader_or_follower, core::ErrorCode::request_timed_out})
                on_messages(Action{scenario::Answer{std::nullopt, error}}, true);
        on_nodes(word);
        on_links(word);
        if (word == "elect") elections();
        return std::move(faults_);
    }

private:
    bool is_meant(std::string_view node) const {
        return on_.empty() || std::ranges::contains(on_, node);
    }

    void on_messages(const Action& action, bool requests_only = false) {
        for (const trace::Message& message : messages_) {
            const bool asks = message.kind == trace::Kind::request;
            const bool answerable =
                message.api == core::ApiKey::produce || message.api == core::ApiKey::fetch;
            if (requests_only && !(asks && answerable)) continue;
            Fault fault;
            scenario::OnEvent when;
            const scenario::EventKind& kind = *scenario::event_kind("message.sent");
            when.event.kind = kind.kind;
            when.event.written_kind = kind.name;
            const scenario::EventField& field = *kind.field("message");
            when.event.fields.push_back({field.index, std::string(field.name),
                                         static_cast<std::int64_t>(message.message.value)});
            fault.trigger = std::move(when);
            fault.action = action;
            faults_.push_back(std::move(fault));
        }
    }

    /// What the node's neighbours do meanwhile is the same whenever it is struck between two events
    /// of its own. A quiet stretch, in which time-outs may run down, is tried at both its ends.
    std::vector<core::Instant> moments_of(std::initializer_list<std::string_view> nodes,
                                          bool power) const {
        std::vector<core::Instant> moments;
        const auto concerned = [&](trace::Name node) {
            return node == trace::Name{} || nodes.size() == 0 ||
                   std::ranges::any_of(nodes, [&](std::string_view id) {
                       const trace::Name* name = names_.find(id);
                       return name != nullptr && *name == node;
                   });
        };
        for (const trace::Event& event : happened_) {
            // Only who loses the power loses what is not on the disk yet.
            if (std::holds_alternative<trace::DiskSynced>(event.payload) && !power) continue;
            if (!concerned(event.node) || (!moments.empty() && moments.back() == event.time))
                continue;
            if (!moments.empty() && event.time - moments.back() > quiet)
                moments.push_back(moments.back() + core::nanoseconds(1));
            moments.push_back(event.time);
        }
        if (!moments.empty()) moments.push_back(last_ + core::nanoseconds(1));
        return moments;
    }

    void at_moments(const Action& action, const std::vector<End>& ends,
                    std::initializer_list<std::string_view> nodes) {
        const std::vector<core::Instant> moments =
            moments_of(nodes, std::holds_alternative<scenario::PowerLoss>(action.what));
        for (const End& end : ends)
            for (const core::Instant moment : moments) {
                Fault fault;
                fault.trigger = scenario::AtInstant{moment};
                fault.action = action;
                fault.end = end;
                faults_.push_back(std::move(fault));
            }
    }

    void on_nodes(const std::string& word) {
        const std::vector<End> lasts = {End{}, lasting(core::seconds(1))};
        std::vector<End> pauses = lasts;
        pauses.push_back(lasting(core::seconds(60)));
        for (const std::string& id : scenario_.node_ids()) {
            if (!is_meant(id)) continue;
            const NodeRefs node = {{.name = id}};
            if (word == "crash") at_moments(Action{scenario::Crash{node}}, lasts, {id});
            if (word == "power-loss") at_moments(Action{scenario::PowerLoss{node}}, lasts, {id});
            if (word == "pause") at_moments(Action{scenario::Pause{node}}, pauses, {id});
            if (word == "shutdown") at_moments(Action{scenario::Shutdown{node}}, lasts, {id});
            if (word == "isolate") at_moments(Action{scenario::Isolate{node}}, lasts, {id});
            if (word == "start") at_moments(Action{scenario::Start{node}}, {End{}}, {id});
            if (word == "disk.flush") at_moments(Action{scenario::DiskFlush{node}}, {End{}}, {id});
        }
    }

    void on_links(const std::string& word) {
        const std::vector<End> lasts = {End{}, lasting(core::seconds(1))};
        const std::vector<std::string> ids = scenario_.node_ids();
        for (const std::string& a : ids)
            for (const std::string& b : ids) {
                if (a == b || !(is_meant(a) || is_meant(b))) continue;
                const NodeRefs from = {{.name = a}};
                const NodeRefs to = {{.name = b}};
                if (word == "one-way")
                    at_moments(Action{scenario::OneWay{from, to}}, lasts, {a, b});
                if (a > b) continue;
                if (word == "cut") at_moments(Action{scenario::Cut{from, to}}, lasts, {a, b});
                if (word == "slow")
                    at_moments(
                        Action{scenario::Slow{
                            from, to, scenario::Latency::constant(core::seconds(1)), std::nullopt}},
                        lasts, {a, b});
            }
    }

    void elections() {
        for (const scenario::Topic& topic : scenario_.cluster.topics)
            for (std::int32_t i = 0; i < topic.partitions; ++i)
                for (const scenario::Broker& broker : scenario_.cluster.brokers)
                    at_moments(Action{scenario::Elect{
                                   {topic.name, i}, NodeRefs{{.name = broker.id}}, false}},
                               {End{}}, {});
    }

    const scenario::Scenario& scenario_;
    const trace::NameTable& names_;
    const std::vector<std::string>& on_;
    std::vector<trace::Event> happened_;  // ascending
    core::Instant last_;
    std::vector<trace::Message> messages_;
    std::vector<Fault> faults_;
};

}  // namespace

std::vector<Fault> placements_of(const std::vector<std::string>& allowed, const Recording& run,
                                 core::Instant from, const std::vector<std::string>& on) {
    std::vector<Fault> all;
    Placements placements(run, from, on);
    for (const std::string& word : allowed)
        for (Fault& fault : placements.of(word)) all.push_back(std::move(fault));
    return all;
}

}  // namespace brokerscope::sim::lesson
