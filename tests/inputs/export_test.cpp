// `export` with large runs and full disks.

#include "tests/inputs/input_files.h"
#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>

namespace brokerscope::test {
namespace {

class ExportMemory : public testing::Test {
protected:
    /// Runs the command, which must succeed, and returns its peak resident memory in MB.
    std::int64_t peak_megabytes(const std::string& arguments) const {
        const std::string command = "cd '" + folder_.path() + "' && exec '" +
                                    build_path("bin/brokerscope") + "' -q " + arguments;
        const pid_t child = fork();
        if (child == 0) {
            execl("/bin/sh", "sh", "-c", command.c_str(), nullptr);
            _exit(127);
        }
        int status = -1;
        rusage usage{};
        EXPECT_EQ(wait4(child, &status, 0, &usage), child);
        EXPECT_EQ(status, 0) << arguments;
        return std::int64_t{usage.ru_maxrss} * 1024 / 1'000'000;
    }
    static std::string scenario_with(int records) {
        return "'" + input_file("many-records.yaml") +
               "' --set clients.shop.send.count=" + std::to_string(records);
    }
    std::string query(const std::string& sql) const {
        return run_shell("sqlite3 run.db \"" + sql + "\"", folder_.path()).text;
    }

    TemporaryFolder folder_;
};

TEST_F(ExportMemory, streaming_formats_need_little_more_than_the_run) {
    const std::string scenario = scenario_with(50'000);
    const std::int64_t limit = peak_megabytes("run " + scenario + " --trace run.trace") + 40;
    EXPECT_LT(peak_megabytes("export " + scenario + " --to sqlite --out run.db"), limit);
    EXPECT_EQ(query("PRAGMA integrity_check; "
                    "SELECT max(value) FROM figures WHERE node = 'billing' AND name = 'processed'"),
              "ok\n50000\n");
    for (const std::string format : {"sqlite", "jsonl", "pcap"})
        EXPECT_LT(peak_megabytes("export run.trace --to " + format + " >/dev/null"), limit)
            << format;
}

// Takes a minute and several GB of disk space: `ctest -L sweep -R export.million_records`.
TEST_F(ExportMemory, DISABLED_a_million_records_export_to_sqlite_in_500_megabytes) {
    const std::string scenario = scenario_with(1'000'000);
    EXPECT_LT(peak_megabytes("export " + scenario + " --to sqlite --out run.db"), 500);
    EXPECT_EQ(query("SELECT count(*) FROM events WHERE kind = 'record.effect'"), "1000000\n");
    (void)peak_megabytes("run " + scenario + " --trace run.trace");
    EXPECT_LT(peak_megabytes("export run.trace --to sqlite >/dev/null"), 500);
}

TEST(SqliteExport, a_write_error_is_reported_and_leaves_no_partial_file) {
    // The limit on the file size is reached at the final commit, or long before it.
    for (const std::string records : {"10", "20000"}) {
        SCOPED_TRACE(records);
        const TemporaryFolder folder;
        const std::string before =
            run_shell("'" + build_path("bin/brokerscope") +
                          "' export dup-lost-response --to sqlite --out run.db; cksum run.db",
                      folder.path())
                .text;
        const Output output = run_shell(
            "(ulimit -f 32; TMPDIR=. '" + build_path("bin/brokerscope") + "' export '" +
                input_file("many-records.yaml") + "' --set clients.shop.send.count=" + records +
                " --to sqlite --out run.db)",
            folder.path());
        EXPECT_EQ(output.exit, 1);
        EXPECT_THAT(output.text, testing::HasSubstr("cannot build the SQLite database in ."));
        EXPECT_EQ(run_shell("ls -A; cksum run.db", folder.path()).text, "run.db\n" + before);
    }
}

}  // namespace
}  // namespace brokerscope::test
