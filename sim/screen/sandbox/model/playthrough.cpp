#include "sim/screen/sandbox/model/playthrough.h"

#include "core/base/assert.h"
#include "sim/scenario/load.h"
#include "sim/session/open_run.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

std::shared_ptr<Recording> recording_of(std::string_view text) {
    auto loaded = scenario::load(text, "the sandbox");
    ASSERT(loaded.has_value(), loaded ? "" : loaded.error().lines().front());
    return Recording::begin(*std::move(loaded));
}

/// Nothing in the first ten minutes of the default cluster, and 0.3 s after an hour.
core::Duration lag_of(const ClusterView& view) {
    constexpr std::int64_t few_records = 600;
    std::int64_t sent = 0;
    for (const ProducerView& producer : view.producers()) sent += producer.sent;
    return core::microseconds(100) * std::max<std::int64_t>(sent - few_records, 0);
}

}  // namespace

Playthrough::Playthrough(std::string_view text) : Playthrough(recording_of(text)) {}

Playthrough::Playthrough(const std::shared_ptr<Recording>& open) : Playhead(open), open_(*open) {}

bool Playthrough::run_ahead(core::Instant time, std::uint64_t events) {
    return open_.open_run().run_until(time, events);
}

bool Playthrough::go_to(core::Instant time, std::uint64_t events) {
    if (!run_ahead(time, events)) return false;
    move_to(time);
    return true;
}

void Playthrough::add_fault(core::Instant time, std::string_view entry) {
    ASSERT(open_.end() < time, "the past of a run cannot change");
    open_.open_run().run_until(time - core::nanoseconds(1));
    open_.open_run().add_fault(entry);
    move_to(time);
}

void Playthrough::on_reaching(core::Instant time) {
    OpenRun& run = open_.open_run();
    run.run_until(time);
    const std::optional<core::Instant> changed = run.changed_since();
    if (!changed || (may_lag_ && time - *changed < lag_of(view()))) return;
    account_.reset();
    scores_.reset();
    open_.count();
}

void Playthrough::let_account_lag(bool may_lag) {
    if (std::exchange(may_lag_, may_lag) && !may_lag) on_reaching(time());
}

/// Those that the run has, and whose first member starts after the cursor.
std::set<std::string> Playthrough::later_groups() const {
    std::set<std::string> later;
    std::set<std::string> started;
    if (time() >= open_.end()) return later;
    for (const scenario::Client& client : open_.scenario().clients) {
        if (!client.consumer) continue;
        const NodeView* known = node(client.id);
        const bool has_started = known != nullptr && known->state != ProcessState::unknown;
        (has_started ? started : later).emplace(client.consumer->group());
    }
    std::erase_if(later, [&](const std::string& group) { return started.contains(group); });
    return later;
}

const LiveAccount& Playthrough::account(const std::set<std::string>& removed_groups) const {
    if (scores_ && account_ && account_->event() == view().last_event() &&
        removed_groups == removed_groups_)
        return *account_;
    removed_groups_ = removed_groups;
    std::set<std::string> absent = later_groups();
    absent.insert(removed_groups.begin(), removed_groups.end());
    if (!scores_ || absent != absent_groups_) {
        account_.reset();
        absent_groups_ = std::move(absent);
        scores_.emplace(open_.records(), open_.report().account, open_.open_run().last_event(),
                        absent_groups_);
    }
    return account_.emplace(open_, *scores_, view());
}

bool Playthrough::is_acked(RecordId record) const {
    const ClientHistory& history = open_.open_run().run().history();
    const RecordSlot slot = history.record_of(record.client, record.number.value);
    return slot && history.state(slot).acked <= view().last_event();
}

RecordContent Playthrough::content_of(RecordId record) const {
    return open_.open_run().run().record_contents()(record);
}

scenario::RecordName Playthrough::name_of(RecordId record) const {
    return {std::string(view().names().text(record.client)), record.number.value};
}

RecordId Playthrough::id_of(const scenario::RecordName& record) const {
    const trace::Name* client = view().names().find(record.client);
    return {client != nullptr ? *client : trace::Name{}, trace::RecordNumber{record.number}};
}

const NodeView* Playthrough::node(std::string_view name) const {
    const trace::Name* known = view().names().find(name);
    return known != nullptr ? view().node(*known) : nullptr;
}

bool Playthrough::is_running(std::string_view name) const {
    const NodeView* known = node(name);
    return known != nullptr && known->state == ProcessState::up;
}

}  // namespace brokerscope::sim::sandbox
