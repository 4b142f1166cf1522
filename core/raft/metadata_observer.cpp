#include "core/raft/metadata_observer.h"

#include "core/base/assert.h"
#include "core/client/network_client.h"
#include "core/metadata/whole_image.h"
#include "core/raft/metadata_log.h"
#include "core/raft/raft_wire.h"
#include "core/raft/snapshot_format.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

class MetadataObserver::Impl {
public:
    Impl(Env& env, NetworkClient& client, MetadataObserverConfig config, OnChange on_change)
        : env_(env),
          client_(client),
          config_(std::move(config)),
          on_change_(std::move(on_change)),
          next_(env.clock(), [this] { go_on(); }),
          fetch_([this](const Answer<FetchResponse>& answer) {
              on_response(answer ? from_wire(*answer) : std::nullopt);
          }) {
        if (config_.voters.empty())
            config_.voters = {{config_.controller, config_.controller_endpoint}};
        fetch_.change() = to_wire(RaftFetch{.replica = config_.broker}, {config_.cluster_id});
    }

    void start() {
        ASSERT(log_ == nullptr, "an observer starts once");
        auto log = MetadataLog::open(env_);
        if (!is_ok(log)) return give_up();
        log_ = std::move(*log);
        next_.arm(Duration{});
    }

    void stop() {
        if (stopped_) return;
        stopped_ = true;
        next_.disarm();
        // A copy that cannot be closed is recovered at the next start.
        if (ready_) static_cast<void>(log_->close());
    }

    const MetadataImage& image() const { return image_; }
    Offset highest_applied() const { return applied_; }
    bool is_current() const { return told_ > Offset{0} && applied_ + 1 >= told_; }

private:
    /// Reports a full or failed disk. The caller then gives up.
    template <class Value>
    bool is_ok(const std::expected<Value, LogError>& result) {
        if (result) return true;
        if (result.error() == LogError::full || result.error() == LogError::io)
            env_.tracer().emit(trace::LogDirFailed{.halts = true});
        return false;
    }

    /// The copy or its content is unusable: a broker cannot live without metadata.
    void give_up() {
        stopped_ = true;
        next_.disarm();
        env_.exit();
    }

    void go_on() {
        if (stopped_) return;
        if (ready_) return fetch();
        const auto done = log_->recover_step();
        if (!is_ok(done)) return give_up();
        if (!*done) return next_.arm(Duration{});
        ready_ = true;
        if (config_.voters.size() > 1 &&
            !(is_ok(log_->recover_snapshots()) && load_snapshot(false)))
            return give_up();
        epoch_ = log_->last_epoch();
        if (!stopped_) fetch();
    }

    void fetch() {
        const Endpoint& to = config_.voters[target_].endpoint;
        SendOptions options;
        options.timeout = config_.request_timeout;
        if (download_) {
            const RaftFetchSnapshot part{config_.broker, epoch_, *download_,
                                         std::ssize(downloaded_)};
            client_.send<FetchSnapshotRequest>(
                to, to_wire(part, {config_.cluster_id}),
                [this](const Answer<FetchSnapshotResponse>& answer) {
                    on_response(answer ? from_wire(*answer) : std::nullopt);
                },
                options);
            return;
        }
        auto& partition = fetch_.change().topics.front().partitions.front();
        partition.current_leader_epoch = epoch_.value;
        partition.fetch_offset = log_->log_end_offset().value;
        partition.last_fetched_epoch = log_->last_epoch().value;
        partition.high_watermark = high_watermark_.value;
        options.quiet = true;
        client_.send_again(to, fetch_, options);
    }

    void on_response(const std::optional<RaftResponse>& response) {
        if (stopped_) return;
        const bool has_new_leader = response && learn_leader(*response);
        if (!response || response->error != ErrorCode::none) {
            download_.reset();
            // A new epoch is learned from the very error that it causes.
            return has_new_leader ? fetch() : fetch_later();
        }
        if (!(download_ ? take_snapshot_part(*response) : take(*response))) return give_up();
        if (!stopped_) fetch();
    }

    /// True if the response names a leader that was not known, which is then the next target.
    bool learn_leader(const RaftResponse& response) {
        const Voter* const leader = config_.voters.size() == 1
                                        ? &config_.voters.front()
                                        : find_voter(config_.voters, response.leader);
        const bool is_known = leader == nullptr || has_leader_ || config_.voters.size() == 1;
        if (response.epoch < epoch_ || (response.epoch == epoch_ && is_known)) return false;
        epoch_ = response.epoch;
        has_leader_ = leader != nullptr;
        if (has_leader_) target_ = static_cast<std::size_t>(leader - config_.voters.data());
        config_.on_leader(leader);
        return has_leader_;
    }

    /// Always after the same time, and from the next voter that is not known to be unreachable
    /// (RequestManager.java of Kafka's raft client).
    void fetch_later() {
        const std::size_t count = config_.voters.size();
        const auto is_unreachable = [&](std::size_t step) {
            const Endpoint& voter = config_.voters[(target_ + step) % count].endpoint;
            return client_.is_backing_off(voter) || client_.is_connecting(voter);
        };
        std::size_t step = 1;
        while (step <= count && is_unreachable(step)) ++step;
        target_ = (target_ + step) % count;
        next_.arm(config_.retry_backoff);
    }

    /// What was committed is never taken back: a leader that asks for it has lost its log.
    bool truncate(LogPosition theirs) {
        const Offset to = log_->truncation_point({theirs.epoch, theirs.end});
        if (to < high_watermark_) return false;
        return is_ok(log_->truncate_to(to));
    }

    bool take(const RaftResponse& response) {
        if (response.diverging) return truncate(*response.diverging);
        download_ = response.snapshot;
        downloaded_.clear();
        if (download_) return download_->end >= high_watermark_;
        if (!response.bytes.empty() && !is_ok(log_->append_fetched(response.bytes.view())))
            return false;
        told_ = response.high_watermark;
        high_watermark_ = std::max(high_watermark_, std::min(told_, log_->log_end_offset()));
        return apply();
    }

    bool take_snapshot_part(const RaftResponse& response) {
        const BytesView part = response.bytes.view();
        downloaded_.insert(downloaded_.end(), part.begin(), part.end());
        if (std::ssize(downloaded_) < response.snapshot_size) return true;
        const auto snapshot = std::exchange(download_, std::nullopt);
        return snapshot && is_ok(log_->install_snapshot(*snapshot, downloaded_)) &&
               load_snapshot(true);
    }

    bool load_snapshot(bool fetched) {
        const auto snapshot = log_->latest_snapshot();
        if (!snapshot) return true;
        const auto bytes = log_->read_snapshot(*snapshot);
        auto image = is_ok(bytes) ? decode_snapshot(*bytes) : std::nullopt;
        if (!image) return false;
        const MetadataDelta delta = delta_between(image_, *image);
        image_ = *std::move(image);
        high_watermark_ = snapshot->end;
        applied_ = snapshot->end - 1;
        env_.tracer().emit(trace::SnapshotLoaded{snapshot->end, snapshot->epoch, fetched});
        if (!delta.empty()) on_change_(image_, delta);
        return true;
    }

    bool apply() {
        if (applied_ + 1 >= high_watermark_) return true;
        MetadataDelta delta;
        bool consistent = true;
        const auto read = log_->for_each(applied_ + 1, high_watermark_,
                                         [&](Offset, const MetadataRecord& record) {
                                             consistent = image_.apply(record, delta);
                                             return consistent;
                                         });
        if (!is_ok(read) || !consistent) return false;
        applied_ = high_watermark_ - 1;
        if (!delta.empty()) on_change_(image_, delta);
        return true;
    }

    Env& env_;
    NetworkClient& client_;
    MetadataObserverConfig config_;
    OnChange on_change_;
    std::unique_ptr<MetadataLog> log_;
    MetadataImage image_;
    LeaderEpoch epoch_{0};
    bool has_leader_ = false;  ///< in `epoch_`
    std::size_t target_ = 0;   ///< the voter to fetch from
    std::optional<LogPosition> download_;
    Bytes downloaded_;
    Offset high_watermark_;
    Offset told_;  ///< the controller's high watermark
    Offset applied_{-1};
    bool ready_ = false;
    bool stopped_ = false;
    Timer next_;
    RecurringRequest<FetchRequest> fetch_;
};

MetadataObserver::MetadataObserver(Env& env, NetworkClient& client, MetadataObserverConfig config,
                                   OnChange on_change)
    : impl_(std::make_unique<Impl>(env, client, std::move(config), std::move(on_change))) {}
MetadataObserver::~MetadataObserver() = default;
void MetadataObserver::start() { impl_->start(); }
void MetadataObserver::stop() { impl_->stop(); }
const MetadataImage& MetadataObserver::image() const { return impl_->image(); }
Offset MetadataObserver::highest_applied() const { return impl_->highest_applied(); }
bool MetadataObserver::is_current() const { return impl_->is_current(); }

}  // namespace brokerscope::core
