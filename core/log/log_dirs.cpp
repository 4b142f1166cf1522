#include "core/log/log_dirs.h"

#include "core/base/assert.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

LogDirs::LogDirs(Env& env, std::vector<LogDirectory> directories, const LogManagerOptions& options,
                 std::function<void(const LogDirectory&)> on_failure)
    : on_failure_(std::move(on_failure)) {
    ASSERT(!directories.empty());
    for (LogDirectory& directory : directories)
        places_.emplace_back(env, std::move(directory), options);
}

LogDirs::Place::Place(Env& env, LogDirectory at, const LogManagerOptions& options)
    : directory(std::move(at)),
      logs(env, {.directory = directory.path,
                 .config = options.config,
                 .producer_id_expiration = options.producer_id_expiration,
                 .fixes = options.fixes}) {}

void LogDirs::open() {
    for (Place& place : places_)
        if (!place.logs.open()) fail(place);
}

bool LogDirs::has_twins() {
    std::vector<TopicPartition> found;
    for (const Log* log : logs()) found.push_back(log->partition());
    std::ranges::sort(found);
    return std::ranges::adjacent_find(found) != found.end();
}

bool LogDirs::recover_step() {
    for (Place& place : places_) {
        if (!place.is_online) continue;
        const auto ready = place.logs.recover_step();
        if (!ready) fail(place);
        if (ready && !*ready) return false;
    }
    return true;
}

BrokerEpoch LogDirs::previous_broker_epoch() const {
    const BrokerEpoch epoch = places_.front().logs.previous_broker_epoch();
    const bool all_agree = std::ranges::all_of(places_, [&](const Place& place) {
        return place.is_online && place.logs.previous_broker_epoch() == epoch;
    });
    return all_agree ? epoch : BrokerEpoch{-1};
}

std::vector<Uuid> LogDirs::online() const {
    std::vector<Uuid> ids;
    for (const Place& place : places_)
        if (place.is_online) ids.push_back(place.directory.id);
    return ids;
}

const LogDirectory& LogDirs::directory_of(const TopicPartition& partition) {
    const Place* const place = place_of(partition);
    ASSERT(place != nullptr);
    return place->directory;
}

void LogDirs::fail(const Log& log) { fail(place_of(log)); }

LogDirs::Place& LogDirs::place_of(const Log& log) {
    const auto has_it = [&](Place& place) { return place.logs.find(log.partition()) == &log; };
    const auto found = std::ranges::find_if(places_, has_it);
    ASSERT(found != places_.end());
    return *found;
}

void LogDirs::fail(Place& place) {
    if (std::exchange(place.is_online, false)) on_failure_(place.directory);
}

LogDirs::Place* LogDirs::place_of(const TopicPartition& partition) {
    const auto has_it = [&](const Place& place) {
        return place.is_online && place.logs.has(partition);
    };
    const auto found = std::ranges::find_if(places_, has_it);
    return found == places_.end() ? nullptr : &*found;
}

/// The assigned one as Partition.createLogInAssignedDirectoryId has it, else that with the fewest
/// logs (LogManager.getOrCreateLog, nextLogDirs).
LogDirs::Place* LogDirs::place_for_new(const Uuid& assigned, bool is_old) {
    Place* emptiest = nullptr;
    bool is_any_offline = false;
    for (Place& place : places_) {
        if (place.is_online && place.directory.id == assigned) return &place;
        is_any_offline |= !place.is_online;
        if (!place.is_online) continue;
        if (emptiest == nullptr || place.logs.size() < emptiest->logs.size()) emptiest = &place;
    }
    return (is_old || !assigned.is_zero()) && is_any_offline ? nullptr : emptiest;
}

Log* LogDirs::find(const TopicPartition& partition) {
    Place* const place = place_of(partition);
    return place == nullptr ? nullptr : place->logs.find(partition);
}

Log* LogDirs::find_or_create(const TopicPartition& partition, const Uuid& topic_id,
                             const TopicConfig& config, const Uuid& assigned, bool is_old) {
    Place* place = place_of(partition);
    if (place == nullptr) place = place_for_new(assigned, is_old);
    if (place == nullptr) return nullptr;
    const auto log = place->logs.find_or_create(partition, topic_id, config);
    return settle(*place, log) ? *log : nullptr;
}

void LogDirs::remove(const TopicPartition& partition) {
    if (Place* const place = place_of(partition)) settle(*place, place->logs.remove(partition));
}

void LogDirs::set_aside(const Log& log) {
    Place& place = place_of(log);
    // A copy, as the name ends with its log.
    settle(place, place.logs.set_aside(TopicPartition(log.partition())));
}

std::vector<Log*> LogDirs::logs() {
    std::vector<Log*> all;
    for (Place& place : places_)
        if (place.is_online) std::ranges::copy(place.logs.logs(), std::back_inserter(all));
    return all;
}

Uuid LogDirs::topic_id(const Log& log) { return place_of(log).logs.topic_id(log.partition()); }

Offset LogDirs::high_watermark(const TopicPartition& partition) {
    const Place* const place = place_of(partition);
    return place == nullptr ? Offset{} : place->logs.high_watermark(partition);
}

void LogDirs::checkpoint_high_watermarks(const HighWatermarks& high_watermarks) {
    each_online([&](LogManager& logs) {
        HighWatermarks own;
        for (const auto& [partition, offset] : high_watermarks)
            if (logs.has(partition)) own.emplace_hint(own.end(), partition, offset);
        return logs.checkpoint_high_watermarks(own);
    });
}

void LogDirs::checkpoint_recovery_points() {
    each_online([](LogManager& logs) { return logs.checkpoint_recovery_points(); });
}

void LogDirs::checkpoint_truncation(const TopicPartition& partition) {
    if (Place* const place = place_of(partition))
        settle(*place, place->logs.checkpoint_truncation(partition));
}

void LogDirs::checkpoint_start_offsets() {
    each_online([](LogManager& logs) { return logs.checkpoint_start_offsets(); });
}

Offset LogDirs::clean_to(const TopicPartition& partition) {
    const Place* const place = place_of(partition);
    return place == nullptr ? Offset{} : place->logs.clean_to(partition);
}

void LogDirs::checkpoint_clean(const TopicPartition& partition, Offset clean_to) {
    if (Place* const place = place_of(partition))
        settle(*place, place->logs.checkpoint_clean(partition, clean_to));
}

void LogDirs::shutdown(BrokerEpoch broker_epoch) {
    each_online([&](LogManager& logs) { return logs.shutdown(broker_epoch); });
}

}  // namespace brokerscope::core
