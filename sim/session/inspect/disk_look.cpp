#include "sim/session/inspect/disk_look.h"

#include "sim/run/run.h"
#include "sim/scenario/format/forms.h"
#include "sim/session/inspect/log_on_disk.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace {

constexpr std::size_t looks_within_instant = 64;
constexpr std::int64_t samples_wanted = 500;
constexpr std::size_t requests_kept = 16;

DiskSample sample_of(Run& run, const std::string& node) {
    DiskSample sample{.time = run.now()};
    const std::vector<scenario::Broker>& brokers = run.scenario().cluster.brokers;
    const auto broker = std::ranges::find(brokers, node, &scenario::Broker::id);
    if (broker == brokers.end()) return sample;
    MetricValues done = run.disks().values_of(static_cast<std::size_t>(broker - brokers.begin()));
    sample.read_bytes = done["device.reads.bytes"];
    sample.written_bytes = done["device.writes.bytes"];
    sample.seeks = done["disk.seeks"];
    sample.pages_missed = done["page.cache.misses"];
    World& world = run.world();
    for (const DiskId disk : world.disks(world.node(node)))
        sample.dirty_bytes += world.disk(disk).dirty_bytes();
    return sample;
}

}  // namespace

/// The run that waits at the last moment that was asked for.
class DiskLook::SecondRun final : private trace::EventSink {
public:
    explicit SecondRun(std::shared_ptr<const Recording> recording)
        : recording_(std::move(recording)),
          reader_(recording_->store()),
          sample_interval_(std::max(core::milliseconds(1),
                                    core::Duration{recording_->end().ns / samples_wanted})) {}

    std::optional<DiskView> at(const DiskPlace& place, trace::EventId behind, core::Instant time,
                               const std::function<bool()>& go_on);

private:
    void on_event(const trace::Event& event) override;
    void begin();
    /// All that is due up to and including `time`; false: `go_on` said no.
    bool run_until(core::Instant time, const std::function<bool()>& go_on);
    core::Instant time_of(std::size_t place);
    void take_sample();
    std::optional<SeenRequest> new_request() const;
    DiskView look();

    std::shared_ptr<const Recording> recording_;
    TraceReader reader_;
    std::unique_ptr<Run> run_;
    DiskPlace place_;
    trace::EventId wanted_ = trace::no_event;
    trace::EventId last_ = trace::no_event;  ///< that the run has come to
    core::Instant last_time_;
    /// One instant may have several events: what it was like at each, from `wanted_` on.
    std::map<trace::EventId, DiskView> within_instant_;
    core::Duration sample_interval_;
    const Disk* disk_ = nullptr;  ///< on which the log lies, of this run
    RequestQueue::Counters counted_;
    std::vector<SeenRequest> requests_;
    core::Instant next_sample_;
    std::vector<DiskSample> samples_;
};

void DiskLook::SecondRun::begin() {
    last_ = wanted_ = trace::no_event;
    disk_ = nullptr;
    counted_ = {};
    requests_.clear();
    run_ = std::make_unique<Run>(recording_->scenario(), RunOptions{.record = false,
                                                                    .store_trace = false,
                                                                    .run_checks = false,
                                                                    .edits = recording_->edits(),
                                                                    .listener = this});
    if (const auto node = run_->world().find(place_.node))
        disk_ = &run_->world().disk(run_->world().disks(*node).front());
}

void DiskLook::SecondRun::on_event(const trace::Event& event) {
    last_ = event.id;
    if (const auto news = new_request()) {
        if (!requests_.empty() && requests_.back().done > news->done)
            requests_.clear();  // no power
        requests_.push_back(*news);
        counted_ = disk_->device().queue().counters();
        while (requests_.size() > requests_kept && requests_.front().done < event.time)
            requests_.erase(requests_.begin());
    }
    last_time_ = event.time;
    if (event.id >= wanted_ && within_instant_.size() < looks_within_instant)
        within_instant_.emplace(event.id, look());
}

/// What the device was asked for since the last event.
std::optional<SeenRequest> DiskLook::SecondRun::new_request() const {
    if (disk_ == nullptr) return std::nullopt;
    const RequestQueue::Counters& now = disk_->device().queue().counters();
    if (now.reads == counted_.reads && now.writes == counted_.writes) return std::nullopt;
    const RequestQueue::Head head = disk_->device().queue().head();
    const bool writes = now.writes > counted_.writes;
    return SeenRequest{
        .file = head.file,
        .position = head.position,
        .count = writes ? now.written_bytes - counted_.written_bytes
                        : now.read_bytes - counted_.read_bytes,
        .writes = writes,
        .seeks = now.seeks > counted_.seeks,
        .begun = requests_.empty() ? last_time_ : std::max(last_time_, requests_.back().done),
        .done = head.done};
}

core::Instant DiskLook::SecondRun::time_of(std::size_t place) {
    return place < reader_.size() ? reader_.at(place).time : core::Instant::never();
}

bool DiskLook::SecondRun::run_until(core::Instant time, const std::function<bool()>& go_on) {
    constexpr core::Duration slice = core::milliseconds(50);
    do {
        core::Instant to = std::min(time, run_->now() + slice);
        if (next_sample_ > run_->now()) to = std::min(to, next_sample_);
        const bool goes_on = run_->run_until(to);
        take_sample();
        if (!goes_on) return true;
        if (go_on && !go_on()) return false;
    } while (run_->now() < time);
    return true;
}

std::optional<DiskView> DiskLook::SecondRun::at(const DiskPlace& place, trace::EventId behind,
                                                core::Instant time,
                                                const std::function<bool()>& go_on) {
    if (place != place_) within_instant_.clear();
    if (place.node != place_.node) {
        samples_.clear();  // they are of its disks, from time 0 on
        next_sample_ = {};
        run_.reset();
    }
    place_ = place;
    // Today's run may number its events otherwise than a stored one.
    const bool by_time = recording_->file() != nullptr || behind == trace::no_event;
    const std::size_t next = by_time ? 0 : reader_.lower_bound(trace::EventId{behind.value + 1});
    // Else the cursor stands between two events of one instant.
    const bool is_whole = by_time || time_of(next) > time;
    if (!is_whole && run_ != nullptr && run_->now() == time)
        if (const auto known = within_instant_.find(behind); known != within_instant_.end())
            return known->second;
    if (run_ == nullptr || run_->now() > time || (!is_whole && run_->now() == time)) begin();
    within_instant_.clear();
    if (!is_whole) wanted_ = behind;
    const bool came = run_until(time, go_on);
    wanted_ = trace::no_event;
    if (!came) return std::nullopt;
    const auto known = within_instant_.find(behind);
    return known != within_instant_.end() ? known->second : look();
}

/// Always at the same instants, so that it is the same however the run came there.
void DiskLook::SecondRun::take_sample() {
    if (run_->now() != next_sample_) return;
    samples_.push_back(sample_of(*run_, place_.node));
    next_sample_ = next_sample_ + sample_interval_;
}

DiskView DiskLook::SecondRun::look() {
    World& world = run_->world();
    const auto node = world.find(place_.node);
    DiskView view;
    if (node) {
        const std::string directory =
            world
                .find_log(*node,
                          fmt::format("{}-{}", place_.partition.topic, place_.partition.partition))
                .value_or(std::string());
        const Disk& disk = world.disk(*node, directory);
        if (std::exchange(disk_, &disk) != &disk) {
            requests_.clear();
            counted_ = disk.device().queue().counters();
        }
        std::vector<SeenRequest> requests = requests_;
        if (const auto news = new_request()) requests.push_back(*news);
        view = look_at(disk, directory, place_.sought, requests);
    }
    view.time = run_->now();
    view.story_begin = run_->scenario().came.time_zero;
    for (const DiskSample& sample : samples_)
        if (sample.time <= view.time) view.samples.push_back(sample);
    return view;
}

std::optional<Sought> parse_sought(std::string_view text, core::WallTime time_zero) {
    if (const auto offset = scenario::parse_integer(text); offset && *offset >= 0)
        return Sought{.offset = core::Offset{*offset}, .time = {}};
    const auto time = scenario::parse_duration(text);
    if (!time || time->ns < 0) return std::nullopt;
    return Sought{.offset = {}, .time = core::WallTime{time_zero.value + time->ns / 1'000'000}};
}

DiskLook::DiskLook(std::shared_ptr<const Recording> recording)
    : run_(std::make_unique<SecondRun>(std::move(recording))) {}

DiskLook::~DiskLook() = default;

std::optional<DiskView> DiskLook::at(const DiskPlace& place, trace::EventId behind,
                                     core::Instant time, const std::function<bool()>& go_on) {
    return run_->at(place, behind, time, go_on);
}

}  // namespace brokerscope::sim
