#include "core/consumer/offset_commits.h"

#include "core/base/mutant.h"
#include "core/protocol/groups/offset_commit.h"
#include "core/protocol/groups/offset_fetch.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

trace::Partition traced(Env& env, const TopicPartition& partition) {
    return {env.tracer().intern(partition.topic), partition.partition};
}

/// The topic of a request's list, appended if it is new there. Partitions come in order.
template <class Topics>
auto& topic_in(Topics& topics, const std::string& name) {
    if (topics.empty() || topics.back().name != name) {
        topics.emplace_back();
        topics.back().name = name;
    }
    return topics.back();
}

/// After these commitSync asks again (ConsumerCoordinator.OffsetCommitResponseHandler); whatever
/// else may pass with time it throws as "Unexpected error in commit".
bool is_asked_again(ErrorCode error) {
    return error == ErrorCode::network_exception ||
           error == ErrorCode::coordinator_load_in_progress ||
           error == ErrorCode::unknown_topic_or_partition ||
           error == ErrorCode::coordinator_not_available || error == ErrorCode::not_coordinator ||
           error == ErrorCode::request_timed_out;
}

}  // namespace

OffsetCommits::OffsetCommits(Env& env, CoordinatorClient& coordinator, Config config,
                             CommitRights rights, std::function<void()> on_change)
    : env_(env),
      coordinator_(coordinator),
      config_(std::move(config)),
      group_(env.tracer().intern(config_.group_id)),
      rights_(std::move(rights)),
      on_change_(std::move(on_change)),
      backoff_(config_.backoff, config_.backoff_max),
      jitter_(env.random("consumer/commit")),
      wake_(env.clock(), [this] { advance(); }) {}

void OffsetCommits::commit(Offsets offsets, CommitMode mode, bool automatic,
                           OnCommitted on_answer) {
    const std::int64_t id = next_id_++;
    const Instant now = env_.clock().now();
    if (mutated(Mutant::commit_too_far))
        for (auto& [partition, next] : offsets) next.offset = next.offset + 1;
    commits_[id] = Commit{.offsets = std::move(offsets),
                          .mode = mode,
                          .automatic = automatic,
                          .on_answer = std::move(on_answer),
                          .in_flight = false,
                          .sent_as = {},
                          .failures_before = coordinator_.failures(),
                          .attempts = 0,
                          .retry_at = now,
                          .deadline = now + config_.api_timeout};
    // Nothing to store is stored already.
    if (commits_[id].offsets.empty()) return finish(id, ErrorCode::none);
    advance();
}

void OffsetCommits::advance() {
    if (sending_) return;
    sending_ = true;
    // An attempt may end a commit, and may begin others behind it.
    for (auto next = commits_.begin(); next != commits_.end();) {
        const std::int64_t id = next->first;
        if (next->second.in_flight)
            watch(next->second);
        else if (!try_to_send(id, next->second))
            break;
        next = commits_.upper_bound(id);
    }
    sending_ = false;
}

/// Who waits for a sync commit waits no longer than its time, whatever becomes of the request.
void OffsetCommits::watch(Commit& commit) {
    if (commit.mode != CommitMode::sync || !commit.on_answer) return;
    if (commit.deadline > env_.clock().now())
        wake_.arm_at(std::min(wake_.due(), commit.deadline));
    else
        answer(commit, ErrorCode::request_timed_out);
}

/// False: it waits, and so do those behind it.
bool OffsetCommits::try_to_send(std::int64_t id, Commit& commit) {
    const Instant now = env_.clock().now();
    const bool is_late = commit.mode == CommitMode::sync && commit.deadline <= now;
    if (is_late) {
        refuse(id, ErrorCode::request_timed_out);
        return true;
    }
    Instant look_again = commit.retry_at;
    if (commit.retry_at <= now) {
        if (coordinator_.ready()) {
            send(id, commit);
            return true;
        }
        if (commit.mode == CommitMode::async && coordinator_.failures() != commit.failures_before) {
            refuse(id, ErrorCode::coordinator_not_available);
            return true;
        }
        look_again = Instant::never();  // whoever finds the coordinator calls `advance`
    }
    if (commit.mode == CommitMode::sync) look_again = std::min(look_again, commit.deadline);
    wake_.arm_at(std::min(wake_.due(), look_again));
    return false;
}

void OffsetCommits::send(std::int64_t id, Commit& commit) {
    const auto identity = rights_.identity();
    if (!identity) return refuse(id, identity.error());
    commit.sent_as = *identity;
    commit.in_flight = true;
    OffsetCommitRequest request;
    request.group_id = config_.group_id;
    request.generation_id_or_member_epoch = identity->generation;
    request.member_id = identity->member_id;
    if (identity->generation >= 0) request.group_instance_id = config_.instance_id;
    for (const auto& [partition, offset] : commit.offsets)
        topic_in(request.topics, partition.topic)
            .partitions.push_back({partition.partition, offset.offset.value,
                                   offset.leader_epoch.value, offset.metadata});
    const std::int32_t correlation_id = coordinator_.send(
        std::move(request),
        OnAnswer<OffsetCommitResponse>([this, id](const auto& answer) { on_answer(id, answer); }));
    for (const auto& [partition, offset] : commit.offsets)
        env_.tracer().emit(trace::CommitSent{group_, traced(env_, partition), offset.offset,
                                             correlation_id, commit.automatic});
    watch(commit);
}

void OffsetCommits::on_answer(std::int64_t id, const Answer<OffsetCommitResponse>& answer) {
    const auto found = commits_.find(id);
    if (found == commits_.end()) return;
    Commit& commit = found->second;
    std::map<TopicPartition, ErrorCode> errors;
    ErrorCode first = answer ? ErrorCode::none : ErrorCode::network_exception;
    if (answer) {
        for (const auto& topic : answer->topics)
            for (const auto& partition : topic.partitions) {
                errors[{topic.name, partition.partition_index}] = partition.error_code;
                if (first == ErrorCode::none) first = partition.error_code;
            }
    }
    report(commit, errors, first);
    const MemberIdentity sent_as = commit.sent_as;
    const ErrorCode error = judge(first, sent_as);
    commit.in_flight = false;
    if (is_asked_again(error) && commit.mode == CommitMode::sync && commit.on_answer) {
        commit.retry_at = env_.clock().now() + backoff_.after(commit.attempts++, jitter_);
        advance();
    } else {
        finish(id, error);
    }
    if (error == ErrorCode::coordinator_not_available || error == ErrorCode::not_coordinator ||
        error == ErrorCode::request_timed_out)
        coordinator_.forget();
}

/// OffsetCommitResponseHandler of Kafka: errors about the member are the membership's to judge.
ErrorCode OffsetCommits::judge(ErrorCode error, const MemberIdentity& sent) {
    const bool is_about_member =
        error == ErrorCode::fenced_instance_id || error == ErrorCode::rebalance_in_progress ||
        error == ErrorCode::unknown_member_id || error == ErrorCode::illegal_generation ||
        error == ErrorCode::stale_member_epoch || error == ErrorCode::fenced_member_epoch;
    return is_about_member ? rights_.refused(error, sent) : error;
}

void OffsetCommits::report(const Commit& commit, const std::map<TopicPartition, ErrorCode>& errors,
                           ErrorCode otherwise) {
    for (const auto& [partition, offset] : commit.offsets) {
        const auto told = errors.find(partition);
        env_.tracer().emit(trace::CommitAnswered{group_, traced(env_, partition), offset.offset,
                                                 told == errors.end() ? otherwise : told->second});
    }
}

/// It ends without having been sent.
void OffsetCommits::refuse(std::int64_t id, ErrorCode error) {
    report(commits_.at(id), {}, error);
    finish(id, error);
}

void OffsetCommits::finish(std::int64_t id, ErrorCode error) {
    auto commit = commits_.extract(id);
    ASSERT(!commit.empty() && !commit.mapped().in_flight);
    answer(commit.mapped(), error);
}

void OffsetCommits::answer(Commit& commit, ErrorCode error) {
    OnCommitted on_answer = std::exchange(commit.on_answer, nullptr);
    if (!on_answer) return;
    if (commit.automatic) return on_answer(error);
    told_.push_back({std::move(on_answer), error, commit.mode});
    on_change_();
}

void OffsetCommits::close() {
    wake_.disarm();
    commits_.clear();
    told_.clear();
}

void OffsetCommits::tell(bool listens) {
    auto end = told_.end();
    if (!listens) {
        const auto last_sync = std::find_if(told_.rbegin(), told_.rend(), [](const Told& told) {
            return told.mode == CommitMode::sync;
        });
        end = last_sync.base();
    }
    std::vector<Told> now(std::make_move_iterator(told_.begin()), std::make_move_iterator(end));
    told_.erase(told_.begin(), end);
    for (const Told& told : now) told.on_answer(told.error);
}

void OffsetCommits::fetch(const std::vector<TopicPartition>& partitions, OnFetched on_answer) {
    ASSERT(!partitions.empty());
    std::vector<TopicPartition> sorted = partitions;
    std::ranges::sort(sorted);
    OffsetFetchRequest request;
    request.group_id = config_.group_id;
    request.require_stable = true;
    request.topics.emplace();
    for (const TopicPartition& partition : sorted)
        topic_in(*request.topics, partition.topic).partition_indexes.push_back(partition.partition);
    OffsetFetchRequest::OffsetFetchRequestGroup group;
    group.group_id = config_.group_id;
    group.topics = request.topics;
    const auto identity = rights_.identity();
    if (config_.fetches_as_member && identity && identity->generation > 0) {
        group.member_id = identity->member_id;
        group.member_epoch = identity->generation;
    }
    request.groups.push_back(std::move(group));
    coordinator_.send(std::move(request),
                      OnAnswer<OffsetFetchResponse>([this, on_answer](const auto& answer) {
                          auto committed = read(answer);
                          const ErrorCode error = committed ? ErrorCode::none : committed.error();
                          // The answer to a heartbeat has overtaken the question: as long as the
                          // member has an epoch, it asks again with that one
                          // (CommitRequestManager.fetchOffsetsWithRetries).
                          const auto now = rights_.identity();
                          if (error == ErrorCode::stale_member_epoch && now && now->generation > 0)
                              committed = std::unexpected(ErrorCode::unstable_offset_commit);
                          on_answer(std::move(committed));
                          if (error == ErrorCode::not_coordinator ||
                              error == ErrorCode::coordinator_not_available)
                              coordinator_.forget();
                      }));
}

/// OffsetFetchResponseHandler of Kafka: one unstable partition makes all wait.
std::expected<OffsetCommits::Committed, ErrorCode> OffsetCommits::read(
    const Answer<OffsetFetchResponse>& answer) {
    if (!answer) return std::unexpected(ErrorCode::network_exception);
    Committed committed;
    ErrorCode error = answer->error_code;
    const auto take = [&](const auto& topics) {
        for (const auto& topic : topics)
            for (const auto& partition : topic.partitions) {
                if (partition.error_code != ErrorCode::none) error = partition.error_code;
                auto& slot = committed[{topic.name, partition.partition_index}];
                if (partition.committed_offset >= 0)
                    slot = OffsetAndMetadata{Offset{partition.committed_offset},
                                             LeaderEpoch{partition.committed_leader_epoch},
                                             partition.metadata.value_or("")};
            }
    };
    take(answer->topics);
    for (const auto& group : answer->groups) {
        if (group.error_code != ErrorCode::none) error = group.error_code;
        take(group.topics);
    }
    if (error != ErrorCode::none) return std::unexpected(error);
    return committed;
}

}  // namespace brokerscope::core
