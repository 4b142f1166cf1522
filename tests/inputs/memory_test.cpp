// Too little memory, or too few threads or file descriptors, never aborts a command.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::HasSubstr;

class ResourceLimits : public CommandFolder {
protected:
    void SetUp() override {
        if (shell("ldd \"$(command -v brokerscope)\" | grep -q mimalloc").exit != 0)
            GTEST_SKIP() << "sanitizers cannot run under ulimit -v";
        write("large.yaml", R"(scenario: large
title: One gigabyte of records
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients: {shop: {send: {topic: orders, count: 2000, size: 500KB}}}
expect: {}
)");
    }

    void expect_out_of_memory(const std::string& arguments) const {
        const std::string old = read("old");
        const Output output = shell("ulimit -v 200000; brokerscope -q " + arguments);
        EXPECT_EQ(output.exit, 2) << arguments << ": " << output.text;
        EXPECT_THAT(output.text, HasSubstr("brokerscope: out of memory")) << arguments;
        EXPECT_EQ(read("old"), old) << arguments;
        EXPECT_EQ(temporary_files(), "") << arguments;
    }
};

TEST_F(ResourceLimits, too_little_memory_exits_with_2_and_keeps_the_old_file) {
    for (const std::string arguments :
         {"run --trace old", "export --to sqlite --out old", "export --to pcap --out old"}) {
        write_old(arguments + " a.yaml");
        expect_out_of_memory(arguments + " large.yaml");
    }
    expect_out_of_memory("explain large.yaml");
}

TEST_F(ResourceLimits, a_c_library_without_memory_is_no_different) {
    // At this level, zstd's tables are the first large allocation.
    write("zstd.yaml", R"(scenario: zstd
title: One large record
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop:
    producer: {compression.type: zstd, compression.zstd.level: 22, max.request.size: 20000000}
    send: {topic: orders, count: 1, size: 10MB}
expect: {}
)");
    expect_out_of_memory("run zstd.yaml");
}

TEST_F(ResourceLimits, a_worker_without_memory_is_not_a_failed_seed) {
    write_old("shrink dup-lost-response --out old");
    expect_out_of_memory("shrink large.yaml --out old");
    write_old("sweep a.yaml --seeds 1 --junit old");
    expect_out_of_memory("sweep large.yaml --seeds 1..2 --jobs 1 --junit old --out result");
    EXPECT_THAT(read("result"), HasSubstr("\"runs\": 0"));
}

TEST_F(ResourceLimits, only_the_control_socket_needs_a_second_thread) {
    // A new thread's stack is as large as the stack limit.
    const std::string no_threads = "ulimit -s 4000000 && ulimit -v 3000000 && brokerscope ";
    if (shell(no_threads + "--version").exit != 0) GTEST_SKIP() << "the stack limit is fixed";
    const std::string long_run = "run --json " + input_file("many-records.yaml");
    const Output limited = shell(no_threads + "-q " + long_run);
    EXPECT_EQ(limited.exit, 0);
    EXPECT_EQ(limited.text, run("-q " + long_run).text);
    EXPECT_EQ(shell(no_threads + "serve --for 1ms").exit, 0);
    const Output server = shell(no_threads + "serve --for 1ms --control control");
    EXPECT_EQ(server.exit, 2) << server.text;
}

TEST_F(ResourceLimits, a_sweep_uses_as_many_workers_as_it_can_start) {
    const Output output =
        shell("ulimit -n 24; brokerscope sweep a.yaml --seeds 1..64 --jobs 64 --out result");
    EXPECT_EQ(output.exit, 0) << output.text;
    EXPECT_THAT(output.text, HasSubstr("64 runs, seeds 1..64"));
}

}  // namespace
}  // namespace brokerscope::test
