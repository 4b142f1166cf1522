#include "sim/session/open_run.h"

#include "core/base/assert.h"
#include "sim/judge/trace/packed_event.h"
#include "sim/scenario/load.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// Most events are the traffic of fetches and heartbeats, which changes the end of no record.
bool is_routine(const trace::Event& event) {
    return std::holds_alternative<trace::MessageSent>(event.payload) ||
           std::holds_alternative<trace::MessageDelivered>(event.payload) ||
           std::holds_alternative<trace::RequestParked>(event.payload) ||
           std::holds_alternative<trace::HwAdvanced>(event.payload);
}

}  // namespace

OpenRun::OpenRun(scenario::Scenario scenario)
    : run_(std::move(scenario), RunOptions{.record = false}), store_(run_.world().names()) {
    records_.begin();
    run_.world().subscribe(*this);
}

OpenRun::~OpenRun() { run_.world().unsubscribe(*this); }

bool OpenRun::run_until(core::Instant time, std::uint64_t events) {
    constexpr core::Duration slice = core::milliseconds(250);
    const std::uint64_t before = run_.events();
    while (run_.now() < time) {
        if (run_.events() - before >= events) return false;
        if (!run_.run_until(std::min(time, run_.now() + slice))) break;
    }
    return true;
}

void OpenRun::add_fault(std::string_view entry) {
    auto fault = scenario::load_fault(entry, run_.judged_scenario());
    ASSERT(fault.has_value(), fault ? "" : fault.error().lines().front());
    added_.push_back(run_.add_fault(*std::move(fault)));
}

void OpenRun::on_event(const trace::Event& event) {
    Row row;
    to_row(event, row);
    store_.append(row);
    records_.on_event(event);
    last_ = event.id;
    if (is_routine(event)) return;
    if (!changed_since_) changed_since_ = event.time;
    if (times_.empty() || times_.back().second != event.time)
        times_.emplace_back(event.id, event.time);
}

AccountSoFar OpenRun::account() {
    changed_since_.reset();
    AccountSoFar so_far = account_so_far(run_);
    so_far.records.date_harms(last_, [&](trace::EventId event) {
        const auto next =
            std::ranges::upper_bound(times_, event, {}, [](const auto& one) { return one.first; });
        ASSERT(next != times_.begin(), "no harm comes before the first event");
        return std::prev(next)->second;
    });
    return so_far;
}

}  // namespace brokerscope::sim
