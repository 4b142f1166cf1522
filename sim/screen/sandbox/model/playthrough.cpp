#include "sim/screen/sandbox/model/playthrough.h"

#include "core/base/assert.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::sandbox {

namespace {

std::unique_ptr<Run> run_of(std::string_view text) {
    auto loaded = scenario::load(text, "the sandbox");
    ASSERT(loaded.has_value(), loaded ? "" : loaded.error().lines().front());
    return std::make_unique<Run>(std::move(*loaded),
                                 RunOptions{.record = false, .run_checks = false});
}

template <class What>
scenario::NodeRefs nodes_of(const What& what) {
    // A node is cut off from the controller's side, so that counts as the larger one.
    const auto size_of = [](const scenario::NodeRefs& side) {
        return side.size() +
               (std::ranges::count(side, "controller-1", &scenario::NodeRef::name) > 0 ? 100 : 0);
    };
    const auto smaller = [&](const auto& a, const auto& b) {
        return size_of(a) <= size_of(b) ? a : b;
    };
    if constexpr (requires { what.node; })
        return what.node;
    else if constexpr (requires { what.a; })
        return smaller(what.a, what.b);
    else if constexpr (std::is_same_v<What, scenario::OneWay>)
        return smaller(what.from, what.to);
    else if constexpr (std::is_same_v<What, scenario::PartitionNetwork>)
        return smaller(what.sides.front(), what.sides.back());
    else
        return {};
}

}  // namespace

Playthrough::Playthrough(std::string_view text)
    : run_(run_of(text)),
      view_(run_->world().names()),
      ledger_(run_->scenario()),
      writer_(run_->scenario(),
              [this](trace::Partition partition, const LogBatch& batch, core::Offset offset) {
                  return ledger_.record_in(partition, batch, offset);
              }) {
    run_->world().subscribe(*this);
}

Playthrough::~Playthrough() { run_->world().unsubscribe(*this); }

const scenario::Scenario& Playthrough::scenario() const { return run_->scenario(); }

core::Instant Playthrough::now() const { return run_->now(); }

bool Playthrough::run_until(core::Instant time, std::uint64_t events) {
    constexpr core::Duration slice = core::milliseconds(250);
    const std::uint64_t before = run_->events();
    while (now() < time) {
        if (run_->events() - before >= events) return false;
        if (!run_->run_until(std::min(time, now() + slice))) break;
        writer_.forget_messages(now() - message_life, view_);
    }
    return true;
}

void Playthrough::add_fault(std::string_view entry) {
    auto fault = scenario::load_fault(entry, run_->judged_scenario());
    ASSERT(fault.has_value(), fault ? "" : fault.error().lines().front());
    added_.push_back(*fault);
    run_->add_fault(std::move(*fault));
}

void Playthrough::on_event(const trace::Event& event) {
    ledger_.apply(event, view_);
    writer_.apply(event, view_);
    view_.apply(event);
    note_fault(event);
    note_send(event);
}

void Playthrough::note_send(const trace::Event& event) {
    if (firings_.empty()) return;
    Firing& last = firings_.back();
    if (last.time != event.time || last.action != "send" || last.record) return;
    if (const auto* made = std::get_if<trace::RecordMade>(&event.payload))
        last.record = RecordId{event.node, made->record};
    if (const auto* sent = std::get_if<trace::RecordSent>(&event.payload))
        last.record = RecordId{event.node, sent->record};
}

void Playthrough::note_fault(const trace::Event& event) {
    if (const auto* fired = std::get_if<trace::FaultFired>(&event.payload)) {
        Firing& firing =
            firings_.emplace_back(Firing{.time = event.time,
                                         .action = std::string(view_.names().text(fired->action)),
                                         .number = fired->fault});
        if (const scenario::Fault* fault = run_->scenario().fault(fired->fault, added_))
            for (const scenario::NodeRef& node :
                 std::visit([](const auto& what) { return nodes_of(what); }, fault->action.what))
                firing.nodes.push_back(to_string(node));
    } else if (const auto* ended = std::get_if<trace::FaultEnded>(&event.payload)) {
        for (Firing& firing : firings_) firing.has_ended |= firing.number == ended->fault;
    } else if (const auto* touched = std::get_if<trace::FaultTouched>(&event.payload)) {
        const MessageView* message = view_.message(touched->message);
        if (message == nullptr || touched->what != trace::Touched::message) return;
        for (Firing& firing : firings_) {
            if (firing.number != touched->fault || firing.api != core::ApiKey::none) continue;
            firing.api = message->message.api;
            firing.kind = message->message.kind;
        }
    }
}

const NodeView* Playthrough::node(std::string_view name) const {
    const trace::Name* known = view_.names().find(name);
    return known != nullptr ? view_.node(*known) : nullptr;
}

bool Playthrough::is_running(std::string_view name) const {
    const NodeView* known = node(name);
    return known != nullptr && known->state == ProcessState::up;
}

const Firing* Playthrough::cut_of(std::string_view name) const {
    for (const Firing& firing : firings_ | std::views::reverse)
        if (!firing.has_ended && std::ranges::count(firing.nodes, name) > 0 &&
            (firing.action == "isolate" || firing.action == "cut" || firing.action == "partition" ||
             firing.action == "one-way"))
            return &firing;
    return nullptr;
}

}  // namespace brokerscope::sim::sandbox
