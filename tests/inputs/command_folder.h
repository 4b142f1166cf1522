#pragma once
// A fixture that runs shell scripts in a temporary directory, with `brokerscope` on the PATH.

#include "tests/inputs/input_files.h"
#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <string>

namespace brokerscope::test {

class CommandFolder : public testing::Test {
protected:
    static constexpr const char* small_scenario = R"(scenario: small
title: One order
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients: {shop: {send: {topic: orders, count: 1}}}
expect: {acked: 1}
)";

    CommandFolder() { write("a.yaml", small_scenario); }

    Output shell(const std::string& script) const {
        return run_shell("PATH=" + build_path("bin") + ":$PATH; " + script, folder_.path());
    }
    Output run(const std::string& arguments) const { return shell("brokerscope " + arguments); }
    void write(const std::string& name, const std::string& content) const {
        std::ofstream(folder_.path() + "/" + name, std::ios::binary) << content;
    }
    std::string read(const std::string& name) const { return shell("cat " + name).text; }
    /// Lets a command write the file `old`, and returns its contents.
    std::string write_old(const std::string& arguments) const {
        shell("rm -f old; brokerscope " + arguments);
        EXPECT_NE(read("old"), "") << arguments;
        return read("old");
    }
    std::string temporary_files() const { return shell("find . -name '*.part'").text; }

private:
    TemporaryFolder folder_;
};

}  // namespace brokerscope::test
