// Simulations on different threads share one SQLite library and must not affect each other.

#include "sim/world/database/connection.h"
#include "tests/support/disk_env.h"

#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <future>
#include <vector>

namespace brokerscope::sim {
namespace {

/// Three of SQLite's random numbers on a new machine. Calls `after_first` inside the statement.
std::vector<std::int64_t> random_numbers(const std::function<void()>& after_first) {
    tests::Machine machine;
    const auto connection = Connection::open(*machine.env, "numbers.db");
    std::vector<std::int64_t> numbers;
    EXPECT_TRUE(connection.value()->query("SELECT random() FROM (VALUES (1), (2), (3))", {},
                                          [&](const SqlRow& row) {
                                              numbers.push_back(row.integer(0));
                                              if (numbers.size() == 1) after_first();
                                          }));
    return numbers;
}

TEST(DatabaseThreads, another_simulation_does_not_change_the_random_numbers) {
    const std::vector<std::int64_t> alone = random_numbers([] {});
    std::future<std::vector<std::int64_t>> other;
    const std::vector<std::int64_t> disturbed = random_numbers([&] {
        other = std::async(std::launch::async, [] { return random_numbers([] {}); });
        (void)other.wait_for(std::chrono::milliseconds(300));
    });
    EXPECT_EQ(disturbed, alone);
    EXPECT_EQ(other.get(), alone);
}

TEST(DatabaseThreads, each_simulation_opens_its_own_disk) {
    const auto open_many = [] {
        for (int i = 0; i < 300; ++i) {
            tests::Machine machine;
            const auto connection = Connection::open(*machine.env, "own.db");
            ASSERT_TRUE(connection.has_value());
            ASSERT_TRUE(machine.env->storage().open("own.db", core::OpenMode::existing));
        }
    };
    auto other = std::async(std::launch::async, open_many);
    open_many();
    other.get();
}

}  // namespace
}  // namespace brokerscope::sim
