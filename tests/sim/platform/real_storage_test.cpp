// A real directory answers as the simulated disk does, and a log leaves the same files on both.

#include "sim/cli/bench/real_storage.h"
#include "core/log/log.h"
#include "core/record/builder.h"
#include "tests/support/disk_env.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace brokerscope::core {
namespace {

class RealStorageTest : public testing::Test {
protected:
    RealStorageTest() {
        std::string name = (std::filesystem::temp_directory_path() / "storage-XXXXXX").string();
        EXPECT_NE(mkdtemp(name.data()), nullptr);
        root_ = name;
    }
    ~RealStorageTest() override { std::filesystem::remove_all(root_); }

    std::string content(const std::string& path) const {
        std::ifstream file(root_ / path, std::ios::binary);
        return {std::istreambuf_iterator<char>(file), {}};
    }

    std::filesystem::path root_;
    tests::Machine machine_;
};

/// What a call answered, as text: errors are compared, too.
std::string told(const StorageResult<void>& done) {
    return done ? "done" : std::string(to_string(done.error()));
}
std::string told(const StorageResult<std::unique_ptr<File>>& file) {
    return file ? std::to_string((*file)->size()) : std::string(to_string(file.error()));
}

/// One call, drawn at random, on any storage.
std::string act(Storage& storage, RandomStream& random) {
    const auto path = [&] {
        return std::string(random.below(2) == 0 ? "a" : "b/c") + "/" +
               std::to_string(random.below(4));
    };
    const std::string first = path(), second = path();
    const auto mode = static_cast<OpenMode>(random.below(3));
    const auto at = static_cast<std::int64_t>(random.below(9000));
    const Bytes bytes(random.below(5000), static_cast<std::byte>(random.below(256)));
    switch (random.below(7)) {
        case 0: return "open " + told(storage.open(first, mode));
        case 1: return "remove " + told(storage.remove(first));
        case 2: return "rename " + told(storage.rename(first, second));
        case 3: return "sync " + told(storage.sync_directory("."));
        default: break;
    }
    const auto file = storage.open(first, OpenMode::existing);
    if (!file) return told(file);
    const std::string written = told((*file)->write(at, bytes));
    const auto read = (*file)->read(at / 2, 3000);
    const std::string cut = told((*file)->truncate(at));
    return written + cut + std::string(as_text(*read)) + told((*file)->sync()) + told(file);
}

TEST_F(RealStorageTest, answers_as_the_simulated_disk) {
    sim::RealStorage real(root_);
    // A real directory must exist before a file moves there; the simulated one knows only files.
    for (const char* path : {"a/0", "b/c/0"})
        ASSERT_EQ(told(real.open(path, OpenMode::create_new)),
                  told(machine_.env->files.open(path, OpenMode::create_new)));
    for (std::uint64_t seed = 1; seed <= 3000; ++seed) {
        RandomStream one(seed), other(seed);
        ASSERT_EQ(act(real, one), act(machine_.env->files, other)) << "seed " << seed;
    }
    for (const char* directory : {"a", "b/c"})
        EXPECT_EQ(real.list(directory), machine_.env->files.list(directory));
    EXPECT_EQ(real.list("nowhere"), std::vector<std::string>{});
    ASSERT_TRUE(real.remove_directory("b"));
    EXPECT_EQ(real.list(""), std::vector<std::string>{"a"});
}

/// A process on a real directory: the rest of its world is the test's.
class RealProcess final : public Env {
public:
    RealProcess(Storage& storage, Env& rest) : storage_(storage), rest_(rest) {}
    Clock& clock() override { return rest_.clock(); }
    Network& network() override { return rest_.network(); }
    Storage& storage() override { return storage_; }
    Tracer& tracer() override { return rest_.tracer(); }
    RandomStream& random(std::string_view purpose) override { return rest_.random(purpose); }
    const std::string& name() const override { return rest_.name(); }
    void exit() override {}

private:
    Storage& storage_;
    Env& rest_;
};

TEST_F(RealStorageTest, a_log_leaves_the_same_files_as_on_the_simulated_disk) {
    sim::RealStorage real(root_);
    RealProcess process(real, *machine_.env);
    const auto fill = [](Env& env) {
        LogOptions options{.partition = {"orders", 0}};
        options.config.segment_bytes = 4096;
        options.config.index_interval_bytes = 256;
        auto log = *Log::open(env, options);
        ASSERT_TRUE(log->recover());
        for (int i = 0; i < 100; ++i) {
            BatchBuilder batch({});
            batch.append({.timestamp = WallTime{i}, .value = as_bytes("an order")});
            ASSERT_TRUE(log->append_own(batch.finish(), LeaderEpoch{i / 40}));
        }
        ASSERT_TRUE(log->truncate_to(Offset{77}, Offset{70}));
        ASSERT_TRUE(log->close());
    };
    fill(process);
    fill(*machine_.env);
    const auto names = real.list("orders-0");
    ASSERT_TRUE(names);
    EXPECT_GT(names->size(), 4U);
    EXPECT_EQ(names, machine_.env->files.list("orders-0"));
    for (const std::string& name : *names)
        EXPECT_EQ(content("orders-0/" + name), as_text(*machine_.disk.read("orders-0/" + name)))
            << name;

    LogOptions again{.partition = {"orders", 0}};
    const auto log = *Log::open(process, again);
    ASSERT_TRUE(log->recover());
    EXPECT_EQ(log->log_end_offset(), Offset{77});
}

}  // namespace
}  // namespace brokerscope::core
