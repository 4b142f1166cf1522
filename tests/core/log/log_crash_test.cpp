// A broker's logs under a fault loop: the process or the machine dies at storage operation 1, 2,
// 3 … of two lives in which everything happens that happens to a log. What is left has to hold all
// that was acknowledged (and, without power, synced), and nothing that was never there; its indexes
// agree with it; and to open it once more changes nothing.

#include "core/base/crc32c.h"
#include "core/log/log_manager.h"
#include "core/log/stored_log.h"
#include "tests/core/log/log_twin.h"
#include "tests/core/log/stored_files.h"

#include <fmt/format.h>

#include <cstdlib>

namespace brokerscope::tests {
namespace {

const Uuid crashed_topic{{1, 2, 3}};

class LogCrash : public testing::Test {
protected:
    LogCrash() {
        config.segment_bytes = 900;
        config.index_interval_bytes = 250;
        config.retention_time = Duration{-1};
    }

    /// Nothing happened if it is false: the process is dead.
    bool open() {
        manager = std::make_unique<LogManager>(*machine.env, LogManagerOptions{.config = config});
        if (!manager->open()) return false;
        while (true) {
            const auto done = manager->recover_step();
            if (!done) return false;
            if (*done) break;
        }
        const auto made = manager->find_or_create(orders, crashed_topic, config);
        log = made ? *made : nullptr;
        return log != nullptr;
    }

    // What happens to a log; false if the process died over it.

    bool append(int records, std::size_t bytes, std::int32_t epoch) {
        const Bytes batch = batch_of({.records = records,
                                      .value_bytes = bytes,
                                      .producer = ProducerId{7},
                                      .sequence = Sequence{sequence},
                                      .timestamp = 1'000 + sequence});
        append_to(ever, stamped(batch, next.value, epoch));
        if (!append_as_leader(*log, batch, epoch)) return false;
        owed.push_back(ever.back());
        next = ever.back().next;
        sequence += records;
        return true;
    }
    bool append_some(int batches, std::int32_t epoch) {
        for (int i = 0; i < batches; ++i)
            if (!append(1 + i % 3, 40 + static_cast<std::size_t>(i * 67 % 200), epoch))
                return false;
        return true;
    }
    bool flush() {
        if (!log->flush()) return false;
        durable = owed;
        return true;
    }
    bool truncate(std::int64_t to) {
        cut(owed, Offset{to});
        cut(durable, Offset{to});
        if (!log->truncate_to(Offset{to}, Offset{to})) return false;
        next = log->log_end_offset();
        sequence = static_cast<std::int32_t>(next.value);
        return manager->checkpoint_truncation(orders).has_value();
    }
    bool retain(std::int64_t bytes) {
        TopicConfig now = config;
        now.retention_bytes = bytes;
        log->set_config(now);
        while (true) {
            const auto more = log->retain_step(next);
            let_go(log->log_start_offset());
            if (!more) return false;
            if (!*more) return true;
        }
    }
    /// What lies before `start` may still be there, and need not.
    void let_go(Offset start) {
        for (Twin* twin : {&owed, &durable})
            std::erase_if(*twin, [&](const TwinBatch& batch) { return batch.next <= start; });
    }
    bool delete_records(std::int64_t before) {
        if (!log->advance_start(Offset{before}, trace::StartMove::request)) return false;
        let_go(Offset{before});
        return manager->checkpoint_start_offsets().has_value();
    }
    bool checkpoint() {
        return manager->checkpoint_high_watermarks({{orders, next}}) &&
               manager->checkpoint_recovery_points();
    }
    bool wait() {
        machine.env->time.advance(seconds(61));  // files are removed
        return !machine.env->files.is_gone();
    }

    bool first_life() {
        return open() && append_some(9, 0) && flush() && checkpoint() && append_some(6, 1) &&
               retain(2'500) && append_some(3, 1) && wait() && truncate(22) && append_some(5, 2) &&
               delete_records(17) && log->roll() && flush() && checkpoint() && retain(1'200) &&
               append_some(2, 3) && manager->shutdown();
    }
    bool second_life() {
        return open() && append_some(4, 4) && truncate(next.value - 9) && append_some(6, 5) &&
               flush() && checkpoint() && retain(700) && append_some(3, 5) && wait() &&
               truncate(next.value - 3) && manager->shutdown();
    }

    /// What a log may go through, drawn anew in the same way each time.
    bool drawn_life(std::uint64_t life_seed) {
        RandomStream random(life_seed);
        std::int32_t epoch = ever.empty() ? 0 : ever.back().epoch.value + 1;
        if (!open()) return false;
        const auto some_offset = [&] {
            const std::int64_t start = log->log_start_offset().value;
            return start + static_cast<std::int64_t>(
                               random.below(static_cast<std::uint64_t>(next.value - start + 1)));
        };
        // A follower cuts where its leader had the end of an epoch.
        const auto some_end = [&] {
            const std::int64_t offset = some_offset();
            for (const TwinBatch& batch : owed)
                if (batch.base >= log->log_start_offset() && batch.base.value >= offset)
                    return batch.base.value;
            return next.value;
        };
        for (int step = 0; step < 24; ++step) {
            const std::uint64_t kind = random.below(13);
            bool done = true;
            if (kind < 6)
                done = append(1 + static_cast<int>(random.below(4)), random.below(180), epoch);
            else if (kind < 7)
                done = flush();
            else if (kind < 8)
                done = truncate(some_end()) && ++epoch > 0;
            else if (kind < 9)
                done = retain(static_cast<std::int64_t>(random.below(3'000)));
            else if (kind < 10)
                done = checkpoint();
            else if (kind < 11)
                done = delete_records(some_offset());
            else if (kind < 12)
                done = log->roll().has_value();
            else
                done = wait();
            if (!done) return false;
        }
        return manager->shutdown().has_value();
    }

    /// Two lives, of which one dies at `operation`. False if both came to their end before.
    bool dies_at(std::uint64_t operation, sim::Applied applied) {
        manager.reset();
        machine.disk.wipe();
        machine.restart();
        owed = durable = ever = {};
        next = {};
        sequence = 0;
        machine.env->files.kill_at(operation, applied);
        const bool lived = seed != 0 ? drawn_life(seed) : first_life();
        if (machine.env->files.is_gone()) return true;
        EXPECT_TRUE(lived);
        const std::uint64_t done = machine.env->files.operations();
        durable = owed;  // closed in good order
        manager.reset();
        machine.restart();
        machine.env->files.kill_at(operation - done, applied);
        const bool lived_again = seed != 0 ? drawn_life(seed + 1'000'000) : second_life();
        EXPECT_TRUE(lived_again || machine.env->files.is_gone());
        return machine.env->files.is_gone();
    }

    std::vector<std::string> stored_faults() {
        std::vector<std::string> lines;
        for (const StoredFault& fault : inspect_stored_log(stored_files(machine.disk, "orders-0"),
                                                           {.log_start = log->log_start_offset()}))
            lines.push_back(fault.file + ": " + fault.what);
        return lines;
    }
    /// Each file with its size and a checksum; of indexes, which may be made anew, only the name.
    std::vector<std::string> everything() const {
        std::vector<std::string> files;
        for (const std::string& name : machine.disk.list("orders-0")) {
            const bool is_index = name.ends_with("index");
            const Bytes content = is_index ? Bytes{} : *machine.disk.read("orders-0/" + name);
            files.push_back(fmt::format("{} {} {:x}", name, content.size(), crc32c(content)));
        }
        return files;
    }
    static std::string text(const Twin& twin) {
        std::string line;
        for (const TwinBatch& batch : twin)
            line +=
                fmt::format("[{}, {})e{} ", batch.base.value, batch.next.value, batch.epoch.value);
        return line;
    }
    /// All of `expected` is in `left`, one behind the other.
    static bool holds(const Twin& left, const Twin& expected) {
        return expected.empty() || std::ranges::search(left, expected).begin() != left.end();
    }

    /// Opens what is left and looks at it.
    void judge(const Twin& expected) {
        ASSERT_TRUE(open());
        const Twin left = contents(*log);
        EXPECT_TRUE(holds(left, expected)) << text(left) << "lacks some of " << text(expected);
        for (const TwinBatch& batch : left)
            EXPECT_TRUE(std::ranges::find(ever, batch) != ever.end()) << text({batch});
        EXPECT_EQ(log->log_end_offset(), left.empty() ? log->log_start_offset() : end_of(left));
        EXPECT_THAT(stored_faults(), testing::IsEmpty());
        const auto files = everything();
        const std::uint64_t producers = log->producers().hash();
        manager.reset();
        machine.restart();
        ASSERT_TRUE(open());
        EXPECT_EQ(everything(), files) << "a second start changes nothing";
        EXPECT_THAT(stored_faults(), testing::IsEmpty());
        EXPECT_TRUE(contents(*log) == left);
        EXPECT_EQ(log->producers().hash(), producers);
        const auto appended = append_as_leader(*log, batch_of({}), 9);
        ASSERT_TRUE(appended);
        EXPECT_EQ(appended->base_offset, left.empty() ? log->log_start_offset() : end_of(left));
    }

    Machine machine{"none"};
    TopicConfig config;
    std::unique_ptr<LogManager> manager;
    Log* log = nullptr;
    const TopicPartition orders{"orders", 0};
    Twin owed;     ///< was acknowledged, and has to be kept
    Twin durable;  ///< of it, what was synced
    Twin ever;     ///< all that was ever written, and maybe acknowledged
    Offset next;   ///< where the log ends
    std::int32_t sequence = 0;
    std::uint64_t seed = 0;  ///< of drawn lives; 0: the two that are written down
};

constexpr auto all_applied = {sim::Applied::none, sim::Applied::part, sim::Applied::whole};

TEST_F(LogCrash, a_dead_process_leaves_all_that_was_acknowledged) {
    int points = 0;
    for (const sim::Applied applied : all_applied)
        for (std::uint64_t operation = 1; dies_at(operation, applied); ++operation, ++points) {
            SCOPED_TRACE(operation);
            manager.reset();
            machine.restart();
            judge(owed);
            if (HasFailure()) return;
        }
    EXPECT_GT(points, 600);
    RecordProperty("points", points);
}

TEST_F(LogCrash, a_power_loss_leaves_all_that_was_synced) {
    int points = 0;
    for (const sim::Keep keep : {sim::Keep::none, sim::Keep::by_seed, sim::Keep::by_seed})
        for (const sim::Applied applied : all_applied)
            for (std::uint64_t operation = 1; dies_at(operation, applied); ++operation, ++points) {
                SCOPED_TRACE(operation);
                manager.reset();
                machine.lose_power(keep);
                judge(durable);
                if (HasFailure()) return;
            }
    EXPECT_GT(points, 1800);
    RecordProperty("points", points);
}

/// BROKERSCOPE_THOROUGH: a hundred thousand deaths.
TEST_F(LogCrash, whatever_a_log_has_gone_through) {
    const int wanted = std::getenv("BROKERSCOPE_THOROUGH") != nullptr ? 100'000 : 1'000;
    int points = 0;
    for (seed = 1; points < wanted; ++seed)
        for (const bool loses_power : {false, true})
            for (std::uint64_t operation = 1;; ++operation, ++points) {
                const auto applied = static_cast<sim::Applied>(operation % 3);
                if (!dies_at(operation, applied)) break;
                SCOPED_TRACE(fmt::format("seed {}, operation {}", seed, operation));
                manager.reset();
                if (loses_power)
                    machine.lose_power(operation % 2 == 0 ? sim::Keep::none : sim::Keep::by_seed);
                else
                    machine.restart();
                judge(loses_power ? durable : owed);
                if (HasFailure()) return;
            }
    fmt::print("{} deaths of {} logs\n", points, seed - 1);
}

}  // namespace
}  // namespace brokerscope::tests
