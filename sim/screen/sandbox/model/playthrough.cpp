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
    return std::make_unique<Run>(std::move(*loaded), RunOptions{.record = false});
}

/// Nothing in the first ten minutes of the default cluster, and 0.3 s after an hour.
core::Duration lag_of(const LiveAccount& account) {
    constexpr std::int64_t few_records = 600;
    return core::microseconds(100) *
           std::max<std::int64_t>(account.scores()[Score::sent] - few_records, 0);
}

/// Most events are the traffic of fetches and heartbeats, which changes the end of no record.
bool is_routine(const trace::Event& event) {
    return std::holds_alternative<trace::MessageSent>(event.payload) ||
           std::holds_alternative<trace::MessageDelivered>(event.payload) ||
           std::holds_alternative<trace::RequestParked>(event.payload) ||
           std::holds_alternative<trace::HwAdvanced>(event.payload);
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
      writer_(run_->scenario(),
              [this](trace::Partition partition, const LogBatch& batch, core::Offset offset) {
                  return record_in(partition, batch, offset);
              }) {
    index_.begin();
    run_->world().subscribe(*this);
}

Playthrough::~Playthrough() { run_->world().unsubscribe(*this); }

const scenario::Scenario& Playthrough::scenario() const { return run_->scenario(); }

core::Instant Playthrough::now() const { return run_->now(); }

std::uint64_t Playthrough::events() const { return run_->events(); }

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
    index_.on_event(event);
    writer_.apply(event, view_);
    view_.apply(event);
    note_fault(event);
    if (is_routine(event)) return;
    if (!outdated_) outdated_ = event.time;
    if (times_.empty() || times_.back().second != event.time)
        times_.emplace_back(event.id, event.time);
}

const LiveAccount& Playthrough::account(const std::set<std::string>& removed_groups) const {
    if (account_ && removed_groups == removed_groups_ &&
        (!outdated_ || (may_lag_ && now() - *outdated_ < lag_of(*account_))))
        return *account_;
    outdated_.reset();
    removed_groups_ = removed_groups;
    AccountSoFar so_far = account_so_far(*run_);
    so_far.records.date_harms(view_.last_event(), [&](trace::EventId event) {
        const auto next =
            std::ranges::upper_bound(times_, event, {}, [](const auto& one) { return one.first; });
        ASSERT(next != times_.begin(), "no harm comes before the first event");
        return std::prev(next)->second;
    });
    return account_.emplace(std::move(so_far), view_.last_event(), run_->history().counts().acked,
                            removed_groups);
}

std::vector<RecordId> Playthrough::sent_records() const {
    std::map<trace::EventId, std::vector<RecordId>> by_event;
    for (const ClientState& client : run_->history().clients())
        for (std::int64_t number = 1; const RecordState& state : client.records) {
            const RecordId record{client.name, trace::RecordNumber{number++}};
            if (state.sent != trace::no_event) by_event[state.sent].push_back(record);
        }
    std::vector<RecordId> records;
    std::ranges::copy(by_event | std::views::values | std::views::join,
                      std::back_inserter(records));
    return records;
}

bool Playthrough::is_acked(RecordId record) const {
    const RecordSlot slot = run_->history().record_of(record.client, record.number.value);
    return slot && run_->history().state(slot).acked != trace::no_event;
}

RecordContent Playthrough::content_of(RecordId record) const {
    return run_->record_contents()(record);
}

std::optional<RecordId> Playthrough::record_in(trace::Partition partition, const LogBatch& batch,
                                               core::Offset offset) const {
    if (batch.control) return std::nullopt;
    return index_.record_at(partition, batch.base, batch.content,
                            static_cast<std::int32_t>(offset - batch.base));
}

scenario::RecordName Playthrough::name_of(RecordId record) const {
    return {std::string(view_.names().text(record.client)), record.number.value};
}

RecordId Playthrough::id_of(const scenario::RecordName& record) const {
    const trace::Name* client = view_.names().find(record.client);
    return {client != nullptr ? *client : trace::Name{}, trace::RecordNumber{record.number}};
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
