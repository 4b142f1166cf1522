#include "sim/cli/bench/log_bench.h"

#include "core/log/log.h"
#include "core/record/builder.h"
#include "sim/cli/bench/disk_process.h"
#include "sim/cli/bench/real_storage.h"

#ifdef BROKERSCOPE_LEVELDB
#include <leveldb/db.h>
#include <leveldb/write_batch.h>
#endif

#include <fmt/format.h>

#include <memory>
#include <vector>

namespace brokerscope::sim {

namespace {

using core::Offset;

constexpr core::LeaderEpoch epoch{0};
constexpr std::size_t batch_bytes = std::size_t{64} * 1024;
constexpr int slices = 8;
constexpr int slice_batches = 256;

core::Bytes make_batch(std::size_t record_bytes, std::size_t records) {
    core::BatchBuilder builder({});
    core::Bytes value(record_bytes);
    std::uint64_t next = 1;
    for (std::size_t i = 0; i < records; ++i) {
        for (std::byte& byte : value)
            byte = static_cast<std::byte>((next = next * 6364136223846793005ULL + 1) >> 56);
        builder.append({.timestamp = core::WallTime{0}, .value = value});
    }
    return builder.finish();
}

/// A log in a directory of its own, as a broker has it.
class BenchLog {
public:
    BenchLog(core::Storage& storage, std::string topic) : process_(storage) {
        auto opened = core::Log::open(process_, {.partition = {std::move(topic), 0}});
        ASSERT(opened && (*opened)->recover(), "the benchmark needs room for its files");
        log_ = std::move(*opened);
    }

    void append_as_follower(core::Bytes& batch) {
        core::stamp(batch, log_->log_end_offset(), epoch);
        const auto done = log_->append_as_follower(batch);
        must(done.has_value(), done ? "" : core::to_string(done.error()));
    }
    void append_as_leader(const core::Bytes& batch) {
        const auto valid = core::validate_client_append(
            batch, {.produce_version = 9, .topic = log_->config()}, scratch_);
        must(valid.has_value(), valid ? "" : valid.error().reason);
        const auto done = log_->append_as_leader(*valid, epoch);
        must(done.has_value(), done ? "" : core::to_string(done.error()));
    }
    /// Reads what a follower asks for that has everything up to `from`; returns where it goes on.
    Offset read(Offset from) {
        const auto result = log_->read({.start = from,
                                        .max_bytes = static_cast<std::int64_t>(batch_bytes),
                                        .end = log_->log_end_offset(),
                                        .min_one = true});
        must(result.has_value(), result ? "" : core::to_string(result.error()));
        must(result->next_offset > from, "nothing to read");
        return result->next_offset;
    }
    Offset end() const { return log_->log_end_offset(); }

private:
    static void must(bool done, std::string_view error) {
        ASSERT(done, fmt::format("the benchmark's log refuses its work: {}", error));
    }

    DiskProcess process_;
    std::unique_ptr<core::Log> log_;
    core::Bytes scratch_;
};

template <class Work>
void add_time(std::int64_t& sum, const WorkClock& clock, Work&& work) {
    const std::int64_t began = clock();
    for (int i = 0; i < slice_batches; ++i) work();
    sum += clock() - began;
}

}  // namespace

LogBenchResult bench_log(const std::string& directory, const WorkClock& clock) {
    constexpr std::size_t record_bytes = 100;
    RealStorage storage(directory);
    const core::Bytes batch = make_batch(record_bytes, batch_bytes / (record_bytes + 8));
    core::Bytes stamped = batch;  // as a leader sends it
    const auto size = static_cast<std::int64_t>(batch.size());
    LogBenchResult result;
    {
        const auto raw = *storage.open("raw/file", core::OpenMode::create_new);
        BenchLog follower(storage, "follower");
        BenchLog leader(storage, "leader");
        std::int64_t written = 0, read = 0;
        Offset tail;
        for (int slice = 0; slice < slices; ++slice) {
            add_time(result.raw_write_ns, clock, [&] {
                ASSERT(raw->write(written, batch));
                written += size;
            });
            add_time(result.follower_ns, clock, [&] { follower.append_as_follower(stamped); });
            add_time(result.leader_ns, clock, [&] { leader.append_as_leader(batch); });
            add_time(result.raw_read_ns, clock, [&] {
                ASSERT(raw->read(read, size));
                read += size;
            });
            add_time(result.tail_read_ns, clock, [&] { tail = follower.read(tail); });
        }
    }
    for (const char* made : {"raw", "follower-0", "leader-0"})
        ASSERT(storage.remove_directory(made));
    return result;
}

WriterBenchResult bench_writers(const std::string& directory, std::size_t record_bytes,
                                const WorkClock& clock) {
    constexpr std::size_t records = 100;
    RealStorage storage(directory);
    const core::Bytes batch = make_batch(record_bytes, records);
    WriterBenchResult result{.records = std::int64_t{slices} * slice_batches * records};
    {
        BenchLog log(storage, "log");
#ifdef BROKERSCOPE_LEVELDB
        leveldb::Options options;
        options.create_if_missing = true;
        options.compression = leveldb::kNoCompression;
        leveldb::DB* opened = nullptr;
        ASSERT(leveldb::DB::Open(options, directory + "/leveldb", &opened).ok());
        const std::unique_ptr<leveldb::DB> database(opened);
        const std::string value(record_bytes, 'x');
        std::int64_t key = 0;
        result.leveldb_ns = 0;
#endif
        for (int slice = 0; slice < slices; ++slice) {
            add_time(result.log_ns, clock, [&] { log.append_as_leader(batch); });
#ifdef BROKERSCOPE_LEVELDB
            add_time(*result.leveldb_ns, clock, [&] {
                leveldb::WriteBatch writes;
                for (std::size_t i = 0; i < records; ++i) {
                    std::array<std::byte, sizeof key> bytes;
                    core::store_big_endian(bytes.data(), key++);
                    const std::string_view text = core::as_text(bytes);
                    writes.Put({text.data(), text.size()}, value);
                }
                ASSERT(database->Write({}, &writes).ok());
            });
#endif
        }
    }
    for (const char* made : {"log-0", "leveldb"}) ASSERT(storage.remove_directory(made));
    return result;
}

}  // namespace brokerscope::sim
