// What faults do to messages. See injector_impl.h.

#include "core/base/assert.h"
#include "sim/scenario/draw.h"
#include "sim/world/fault/error_answer.h"
#include "sim/world/fault/injector_impl.h"

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

sim::Notice notice_of(scenario::Notice notice) {
    return notice == scenario::Notice::silence ? sim::Notice::silence : sim::Notice::reset;
}

}  // namespace

/// The events are the same whether an action names its message by number or through `after`.
void Injector::Impl::fire_on_time(const Work& work) {
    Armed& armed = armed_[static_cast<std::size_t>(work.fault)];
    const auto message = work.message ? work.message : scenario::message_number(armed.fault.action);
    const auto flying = message ? world_.network().flying(*message) : std::nullopt;
    if (!flying) {
        fire(armed, work.cause, nullptr);
        return;
    }
    const Hand hand{flying->message, flying->sent, flying->bytes, false, true};
    fire(armed, flying->sent, &hand);
}

/// To the messages that the filter names, those to come included; without one, to the message in
/// hand.
Verdict Injector::Impl::act_on_messages(const std::optional<scenario::MessageFilter>& filter,
                                        const Doing& doing) {
    if (!filter) {
        if (doing.hand == nullptr || doing.hand->is_taken) return {};
        if (!doing.hand->is_flying) return treat(doing, *doing.hand);
        act_on_flying(doing.hand->message.message, {}, doing);
        return {};
    }
    if (const auto one = scenario::message_number(doing.action);
        one && act_on_flying(*one, *filter, doing))
        return {};
    FaultEffect& effect = doing.effect;
    effect.filter = *filter;
    effect.on_message = doing.action;
    // `until` of a delay ends the whole filter: what comes later is not delayed.
    if (const auto* delay = std::get_if<scenario::Delay>(&doing.action.what); delay && delay->until)
        effect.until = scenario::UntilEvent{*delay->until, {}};
    return {};
}

Verdict Injector::Impl::act(const scenario::Lose& lose, const Doing& doing) {
    return act_on_messages(lose.filter, doing);
}
Verdict Injector::Impl::act(const scenario::Delay& delay, const Doing& doing) {
    return act_on_messages(delay.filter, doing);
}
Verdict Injector::Impl::act(const scenario::Hold& hold, const Doing& doing) {
    return act_on_messages(hold.filter, doing);
}
Verdict Injector::Impl::act(const scenario::Answer& answer, const Doing& doing) {
    return act_on_messages(answer.filter, doing);
}

/// Does the action to the one message that it names; false if that is not on its way: it may still
/// be to come.
bool Injector::Impl::act_on_flying(trace::MessageId message, const scenario::MessageFilter& filter,
                                   const Doing& doing) {
    const auto flying = world_.network().flying(message);
    if (!flying || !matches(filter, {flying->message, flying->sent, flying->bytes})) return false;
    const bool keeps = std::holds_alternative<scenario::Delay>(doing.action.what) ||
                       std::holds_alternative<scenario::Hold>(doing.action.what);
    if (keeps && flying->held) return true;  // there is nothing to do, and the ledger says so
    const Verdict verdict = treat(doing, {flying->message, flying->sent, flying->bytes});
    if (verdict.kind != Verdict::Kind::pass) world_.network().interfere(message, verdict);
    return true;
}

Verdict Injector::Impl::verdict_of(const scenario::Lose& lose, const Doing&, const Hand&) {
    Verdict verdict{.kind = Verdict::Kind::lose};
    verdict.notice = notice_of(lose.notice);
    return verdict;
}

Verdict Injector::Impl::verdict_of(const scenario::Delay& delay, const Doing& doing, const Hand&) {
    Verdict verdict{.kind = delay.by ? Verdict::Kind::delay : Verdict::Kind::hold};
    if (delay.by) verdict.by = draw(*delay.by, doing.armed.random);
    if (delay.until && !doing.effect.until)
        doing.effect.until = scenario::UntilEvent{*delay.until, {}};
    return verdict;
}

Verdict Injector::Impl::verdict_of(const scenario::Hold&, const Doing&, const Hand&) {
    return {.kind = Verdict::Kind::hold};
}

Verdict Injector::Impl::verdict_of(const scenario::Answer& answer, const Doing&, const Hand& hand) {
    auto bytes = error_answer(hand.message, hand.bytes, answer.error);
    if (!bytes) return {};
    Verdict verdict{.kind = Verdict::Kind::answer};
    verdict.bytes = core::SharedBytes(std::move(*bytes));
    return verdict;
}

/// What becomes of the message in hand, and notes that the fault touched it.
Verdict Injector::Impl::treat(const Doing& doing, const Hand& hand) {
    Verdict verdict = std::visit(
        [&](const auto& what) -> Verdict {
            if constexpr (OnMessages<decltype(what)>)
                return verdict_of(what, doing, hand);
            else
                UNREACHABLE("only some actions are done to messages");
        },
        doing.action.what);
    if (verdict.kind == Verdict::Kind::pass) return verdict;
    verdict.fault = doing.armed.number;
    if (verdict.kind == Verdict::Kind::hold) doing.effect.held.push_back(hand.message.message);
    touch_message(doing.effect, hand.message, true);
    consequences_.seed(doing.armed.number, hand.event);
    return verdict;
}

}  // namespace brokerscope::sim
