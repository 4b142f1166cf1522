#include "sim/platform/crew.h"

#include "core/base/assert.h"

#include <gtest/gtest.h>

#include <sys/resource.h>

#include <csignal>
#include <map>
#include <new>
#include <set>
#include <system_error>

namespace brokerscope::sim {
namespace {

std::map<std::uint64_t, PieceDone> do_all(std::uint64_t pieces, int workers,
                                          const std::function<std::string(std::uint64_t)>& work) {
    std::map<std::uint64_t, PieceDone> results;
    do_apart(pieces, workers, work, [&](const PieceDone* done) {
        if (done != nullptr) {
            EXPECT_FALSE(results.contains(done->piece)) << "told twice: " << done->piece;
            results[done->piece] = *done;
        }
        return true;
    });
    return results;
}

TEST(Crew, every_piece_is_done_once) {
    const auto results = do_all(1000, 3, [](std::uint64_t piece) {
        return std::string(piece % 7, 'x') + std::to_string(piece);
    });
    ASSERT_EQ(results.size(), 1000u);
    for (const auto& [piece, done] : results) {
        EXPECT_FALSE(done.died);
        EXPECT_EQ(done.text, std::string(piece % 7, 'x') + std::to_string(piece));
    }
}

TEST(Crew, whoever_dies_costs_one_piece) {
    const auto results = do_all(50, 2, [](std::uint64_t piece) -> std::string {
        ASSERT(piece != 10, "the tenth");
        if (piece == 20) std::raise(SIGKILL);
        if (piece == 49) std::raise(SIGTERM);  // nobody has to take its place
        return "well";
    });
    ASSERT_EQ(results.size(), 50u);
    for (const auto& [piece, done] : results)
        EXPECT_EQ(done.died, piece == 10 || piece == 20 || piece == 49) << piece;
    EXPECT_TRUE(results.at(10).text.contains("assertion failed: piece != 10 (the tenth)"))
        << results.at(10).text;
    EXPECT_TRUE(results.at(20).text.starts_with("killed by signal 9")) << results.at(20).text;
}

TEST(Crew, a_worker_without_memory_stops_all_work) {
    EXPECT_THROW(do_all(3, 1, [](std::uint64_t) -> std::string { throw std::bad_alloc(); }),
                 std::bad_alloc);
}

TEST(Crew, reports_that_no_worker_can_be_started) {
    rlimit before{};
    ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &before), 0);
    const rlimit none{0, before.rlim_max};
    ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &none), 0);
    EXPECT_THROW(do_all(3, 2, [](std::uint64_t) { return std::string(); }), std::system_error);
    ::setrlimit(RLIMIT_NOFILE, &before);
}

TEST(Crew, a_long_text_arrives_whole) {
    const std::string text(3'000'000, 'a');
    EXPECT_EQ(do_all(1, 1, [&](std::uint64_t) { return text; }).at(0).text, text);
}

TEST(Crew, the_rest_is_given_up_when_nobody_wants_it) {
    int told = 0;
    do_apart(
        1'000'000, 2, [](std::uint64_t) { return std::string("well"); },
        [&](const PieceDone* done) { return done == nullptr || ++told < 10; });
    EXPECT_EQ(told, 10);
}

}  // namespace
}  // namespace brokerscope::sim
