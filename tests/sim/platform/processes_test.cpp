#include "sim/platform/processes.h"

#include <gtest/gtest.h>

#include <thread>

namespace brokerscope::sim::platform {

namespace {

bool happens(const std::function<bool()>& condition) {
    for (int i = 0; i < 3000 && !condition(); ++i)
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    return condition();
}

TEST(Processes, a_status_is_the_exit_code_or_minus_the_signal) {
    for (const auto& [script, status] : {std::pair("exit 7", 7), std::pair("kill -9 $$", -9)}) {
        const auto tree =
            ProcessTree::start({.command = shell_command(script), .folder = "."}).value();
        ASSERT_TRUE(happens([&] { return tree->is_empty(); }));
        EXPECT_EQ(tree->status(), status);
    }
}

TEST(Processes, a_daemon_in_another_session_stays_in_its_tree) {
    const auto tree =
        ProcessTree::start({.command = shell_command("setsid yes & sleep 0.2"), .folder = "."})
            .value();
    ASSERT_TRUE(happens([&] { return tree->status() && tree->is_busy(); }));
    EXPECT_FALSE(tree->is_empty());
    EXPECT_FALSE(tree->contains(this_process()));
    tree->signal(Signal::terminate);
    EXPECT_TRUE(happens([&] { return tree->is_empty(); }));
}

TEST(Processes, canceling_one_worker_leaves_the_other_running) {
    const Worker::Main main = [](const std::string& input, const std::function<Parent()>& parent) {
        exit_now(happens([&] { return parent() == Parent::has_canceled; }) ? std::stoi(input) : 1,
                 "");
    };
    const auto first = Worker::start(main, "11").value(),
               second = Worker::start(main, "12").value();
    first->cancel();
    EXPECT_TRUE(happens([&] { return first->end().value_or(Worker::End{}).status == 11; }));
    EXPECT_FALSE(second->end());
}

}  // namespace

}  // namespace brokerscope::sim::platform
