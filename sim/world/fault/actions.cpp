// What faults do. See injector_impl.h.

#include "core/base/assert.h"
#include "sim/world/fault/injector_impl.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

std::string written(const scenario::NodeRefs& refs) {
    std::vector<std::string> names;
    for (const scenario::NodeRef& ref : refs) names.push_back(to_string(ref));
    return fmt::format("{}", fmt::join(names, ", "));
}

/// Whom an action means, for the trace: one overload for each kind of action. Empty where it acts
/// on messages or between nodes.
template <OnMessages What>
std::string target_of(const What&) {
    return {};
}
template <class What>
    requires requires(const What& what) { what.node; }
std::string target_of(const What& what) {
    return written(what.node);
}
std::string target_of(const scenario::Cut&) { return {}; }
std::string target_of(const scenario::Slow&) { return {}; }
std::string target_of(const scenario::OneWay&) { return {}; }
std::string target_of(const scenario::PartitionNetwork&) { return {}; }
std::string target_of(const scenario::Heal&) { return {}; }
std::string target_of(const scenario::OneOf&) { return {}; }
std::string target_of(const scenario::ClockForward& forward) {
    return scenario::to_string(forward.by);
}
std::string target_of(const scenario::Elect& elect) { return core::to_string(elect.partition); }
std::string target_of(const scenario::Scale& scale) {
    return fmt::format("{}, {}", scale.client, scale.instances);
}
std::string target_of(const scenario::CreateTopic& made) { return made.topic.name; }
std::string target_of(const scenario::DeleteTopic& removal) { return removal.topic; }
std::string target_of(const scenario::AddPartitions& growth) {
    return fmt::format("{}, {}", growth.topic, growth.to);
}
std::string target_of(const scenario::DeleteRecords& deletion) {
    return fmt::format("{}, {}", core::to_string(deletion.partition), deletion.before.value);
}
std::string target_of(const scenario::ResetOffsets& reset) {
    return fmt::format("{}, {}", reset.group, reset.topic);
}
std::string target_of(const scenario::Expire& expire) {
    if (expire.group.empty()) return expire.transaction;
    return expire.member.empty() ? expire.group : expire.member;
}
std::string target_of(const scenario::SetQuota& set) {
    return set.client.empty() ? "all clients" : set.client;
}
std::string target_of(const scenario::SetConfig& set) {
    if (!set.topic.empty()) return set.topic;
    if (set.broker == core::no_broker) return std::string(scenario::SetConfig::all_brokers);
    return fmt::format("broker-{}", set.broker.value);
}
std::string target_of(const scenario::Reassign& move) { return core::to_string(move.partition); }
std::string target_of(const scenario::SendMore& more) { return more.client; }

/// The lists of nodes in an action, in the order in which `act` resolves them.
template <class What>
std::vector<scenario::NodeRefs> node_lists_of(const What& what) {
    if constexpr (requires { what.node; })
        return {what.node};
    else if constexpr (requires { what.a; })
        return {what.a, what.b};
    else if constexpr (std::is_same_v<What, scenario::OneWay>)
        return {what.from, what.to};
    else if constexpr (requires { what.sides; })
        return what.sides;
    else if constexpr (std::is_same_v<What, scenario::Elect>)
        return {what.leader};
    else
        return {};
}

/// The target with each `any(...)` replaced by its node; nothing if the action has none. `random`
/// is a copy of the fault's stream, so the action then draws the same nodes.
std::optional<std::string> drawn_target(const scenario::Action& action, const Roles& roles,
                                        const trace::NameTable& names, core::RandomStream random) {
    auto lists = std::visit([](const auto& what) { return node_lists_of(what); }, action.what);
    bool has_drawn = false;
    std::vector<std::string> sides;
    for (scenario::NodeRefs& refs : lists) {
        for (scenario::NodeRef& ref : refs) {
            if (ref.kind != scenario::NodeRef::Kind::any) continue;
            const std::vector<trace::Name> drawn = roles.resolve({ref}, &random);
            if (drawn.empty()) continue;
            ref = {.name = std::string(names.text(drawn.front()))};
            has_drawn = true;
        }
        sides.push_back(written(refs));
    }
    if (!has_drawn) return std::nullopt;
    if (const auto* elect = std::get_if<scenario::Elect>(&action.what))
        return fmt::format("{}, {}", target_of(*elect), sides.front());
    return fmt::format("{}", fmt::join(sides, " | "));
}

}  // namespace

std::vector<trace::Name> Injector::Impl::nodes_of(const scenario::NodeRefs& refs, Armed& armed) {
    return roles_.resolve(refs, &armed.random);
}

NodeId Injector::Impl::node_id(trace::Name name) const {
    return world_.node(world_.names().text(name));
}

std::string Injector::Impl::written_target(const scenario::Action& action, const Hand* hand) const {
    return std::visit(
        [&](const auto& what) {
            if constexpr (OnMessages<decltype(what)>)
                if (hand != nullptr && (hand->is_flying || !what.filter))
                    return fmt::format("{} {}", core::to_string(hand->message.api),
                                       trace::name_of(hand->message.kind));
            return target_of(what);
        },
        action.what);
}

Verdict Injector::Impl::fire(Armed& armed, trace::EventId cause, const Hand* hand) {
    const scenario::Action* action = &armed.fault.action;
    while (const auto* one_of = std::get_if<scenario::OneOf>(&action->what))
        action = &one_of->actions[armed.random.below(one_of->actions.size())];
    const trace::Name word = world_.names().intern(scenario::name_of(*action));
    const auto drawn = drawn_target(*action, roles_, world_.names(), armed.random);
    const trace::Name target =
        world_.names().intern(drawn ? *drawn : written_target(*action, hand));
    auto effect = std::make_shared<FaultEffect>();
    effect->fault = armed.number;
    effect->fired = world_.emit(trace::FaultFired{armed.number, word, target}, cause);
    ++row(armed.number).fired;
    // A fault that triggers itself never returns to the kernel, which therefore cannot count it.
    constexpr std::int64_t firings_at_instant_max = 5'000;
    if (std::exchange(armed.fired_at, world_.now()) != world_.now()) armed.firings_then = 0;
    if (++armed.firings_then > firings_at_instant_max) {
        row(armed.number).is_endless = true;
        world_.get_stuck();
    }
    consequences_.seed(armed.number, effect->fired);

    const FaultEffect* before = std::exchange(acting_, effect.get());
    const std::int64_t bytes_before = std::exchange(acting_bytes_, 0);
    const Doing doing{*action, armed, *effect, hand};
    Verdict verdict = std::visit([&](const auto& what) { return act(what, doing); }, action->what);
    const std::int64_t bytes = std::exchange(acting_bytes_, bytes_before);
    acting_ = before;
    if (bytes > 0) touch(*effect, trace::Touched::bytes, bytes);

    if (effect->lasts()) {
        effects_.push_back(effect);
        set_end(armed, effect);
    }
    return verdict;
}

void Injector::Impl::touch_message(FaultEffect& effect, const trace::Message& message, bool tell) {
    FaultRow& touched = row(effect.fault);
    ++touched.messages;
    effect.links.emplace(message.from, message.to);
    touched.bytes += message.bytes;
    if (tell)
        world_.emit(trace::FaultTouched{effect.fault, trace::Touched::message, message.bytes,
                                        message.message},
                    effect.fired);
}

void Injector::Impl::touch(FaultEffect& effect, trace::Touched what, std::int64_t amount) {
    FaultRow& touched = row(effect.fault);
    if (what == trace::Touched::bytes) touched.bytes += amount;
    if (what == trace::Touched::process) touched.processes += amount;
    if (what == trace::Touched::connection) touched.connections += amount;
    world_.emit(trace::FaultTouched{effect.fault, what, amount, {}}, effect.fired);
}

// What this room knows no way to do: it takes an administrator, or the application itself.

Verdict Injector::Impl::administer(const Doing& doing) {
    const auto done = [this, fault = doing.effect.fault, fired = doing.effect.fired] {
        ++row(fault).processes;
        world_.emit(trace::FaultTouched{fault, trace::Touched::process, 1, {}}, fired);
    };
    if (administer_) administer_(doing.action, doing.effect.fired, done);
    return {};
}

Verdict Injector::Impl::act(const scenario::CreateTopic&, const Doing& doing) {
    return administer(doing);
}
Verdict Injector::Impl::act(const scenario::DeleteTopic&, const Doing& doing) {
    return administer(doing);
}
Verdict Injector::Impl::act(const scenario::AddPartitions&, const Doing& doing) {
    return administer(doing);
}
Verdict Injector::Impl::act(const scenario::DeleteRecords&, const Doing& doing) {
    return administer(doing);
}
Verdict Injector::Impl::act(const scenario::ResetOffsets&, const Doing& doing) {
    return administer(doing);
}
Verdict Injector::Impl::act(const scenario::Expire& expire, const Doing& doing) {
    if (!expire.group.empty()) await_heartbeats();
    return administer(doing);
}
Verdict Injector::Impl::act(const scenario::SetQuota&, const Doing& doing) {
    return administer(doing);
}
Verdict Injector::Impl::act(const scenario::SetConfig&, const Doing& doing) {
    return administer(doing);
}
Verdict Injector::Impl::act(const scenario::Reassign&, const Doing& doing) {
    return administer(doing);
}
Verdict Injector::Impl::act(const scenario::SendMore&, const Doing& doing) {
    return administer(doing);
}

Verdict Injector::Impl::act(const scenario::Elect& elect, const Doing& doing) {
    if (!elect_ || roles_.controllers().empty()) return {};
    const std::vector<trace::Name> leaders = nodes_of(elect.leader, doing.armed);
    const core::BrokerId leader =
        leaders.empty() ? core::no_broker : roles_.broker_id(leaders.front());
    if (leaders.empty() && !elect.leader.empty()) return {};  // a role that nobody has
    const NodeId controller = node_id(roles_.active_controller());
    const std::int32_t fault = doing.effect.fault;
    world_.call(
        controller,
        [this, elect, leader, fault](core::Handler& handler) {
            const core::ErrorCode error = elect_(handler, elect.partition, leader, elect.unclean);
            if (error == core::ErrorCode::none) ++row(fault).processes;
        },
        doing.effect.fired);
    return {};
}

/// The first instances run, the others end in good order.
Verdict Injector::Impl::act(const scenario::Scale& scale, const Doing& doing) {
    std::int32_t place = 0;
    for (const scenario::Client& client : scenario_.clients) {
        if (client.family != scale.client) continue;
        const NodeId node = world_.node(client.id);
        const bool wanted = ++place <= scale.instances;
        if (wanted == world_.has_process(node)) continue;
        touch(doing.effect, trace::Touched::process, 1);
        if (wanted)
            world_.start(node, doing.effect.fired);
        else
            world_.shutdown(node, doing.effect.fired);
    }
    return {};
}

Verdict Injector::Impl::act(const scenario::Heal& heal, const Doing& doing) {
    std::int64_t ended = 0;
    const std::vector<std::shared_ptr<FaultEffect>> active = effects_;
    for (const std::shared_ptr<FaultEffect>& effect : active) {
        const auto index = static_cast<std::size_t>(effect->fault);
        const std::string name = scenario::name_of(armed_[index].fault, index);
        if (!effect->active || (!heal.id.empty() && name != heal.id)) continue;
        end(*effect);
        ++ended;
    }
    row(doing.effect.fault).connections += ended;
    return {};
}

Verdict Injector::Impl::act(const scenario::OneOf&, const Doing&) {
    UNREACHABLE("one of several is drawn before it acts");
}

}  // namespace brokerscope::sim
