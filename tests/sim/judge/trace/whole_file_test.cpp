#include "sim/judge/trace/files/whole_file.h"
#include "sim/judge/trace/files/trace_file.h"
#include "tests/support/shell.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>

namespace brokerscope::sim {
namespace {

namespace fs = std::filesystem;

class WholeFileTest : public ::testing::Test {
protected:
    WholeFileTest() { std::ofstream(path_) << "before"; }

    std::string content() const {
        std::ifstream in(path_);
        return {std::istreambuf_iterator<char>(in), {}};
    }
    std::size_t files() const {
        return static_cast<std::size_t>(std::distance(fs::directory_iterator(folder_.path()), {}));
    }
    test::TemporaryFolder folder_;
    std::string path_ = folder_.path() + "/file";
};

TEST_F(WholeFileTest, takes_its_place_when_it_is_finished) {
    WholeFile file(path_);
    EXPECT_TRUE(file.write(core::as_bytes("after")));
    EXPECT_EQ(content(), "before");
    EXPECT_TRUE(file.finish().has_value());
    EXPECT_EQ(content(), "after");
    EXPECT_EQ(files(), 1u);
}

TEST_F(WholeFileTest, unfinished_it_leaves_what_was_there) {
    {
        WholeFile file(path_);
        EXPECT_TRUE(file.write(core::as_bytes("half")));
    }
    EXPECT_EQ(content(), "before");
    EXPECT_EQ(files(), 1u);
}

TEST_F(WholeFileTest, keeps_a_link_and_the_rights_of_the_file) {
    fs::permissions(path_, fs::perms::owner_all);
    fs::create_symlink("file", folder_.path() + "/link");
    WholeFile file(folder_.path() + "/link");
    EXPECT_TRUE(file.write(core::as_bytes("after")));
    EXPECT_TRUE(file.finish().has_value());
    EXPECT_EQ(content(), "after");
    EXPECT_TRUE(fs::is_symlink(folder_.path() + "/link"));
    EXPECT_EQ(fs::status(path_).permissions(), fs::perms::owner_all);
}

TEST_F(WholeFileTest, two_writers_of_one_path_do_not_mix) {
    WholeFile one(path_), two(path_);
    EXPECT_TRUE(one.write(core::as_bytes("first")) && two.write(core::as_bytes("2nd")));
    EXPECT_TRUE(one.finish().has_value());
    EXPECT_TRUE(two.finish().has_value());
    EXPECT_EQ(content(), "2nd");
}

TEST_F(WholeFileTest, a_long_name_is_protected_too) {
    path_ = folder_.path() + "/" + std::string(255, 'x');
    std::ofstream(path_) << "before";
    WholeFile file(path_);
    EXPECT_TRUE(file.write(core::as_bytes("after")));
    EXPECT_EQ(content(), "before");
    EXPECT_TRUE(file.finish().has_value());
    EXPECT_EQ(content(), "after");
}

TEST_F(WholeFileTest, in_a_read_only_directory_the_file_changes_only_at_the_end) {
    fs::permissions(path_, fs::perms{0666});
    fs::permissions(folder_.path(), fs::perms{0555});
    const bool is_root = ::geteuid() == 0;  // root may write everywhere
    if (is_root && ::seteuid(65534) != 0) GTEST_SKIP() << "there is no other user";
    WholeFile file(path_);
    EXPECT_TRUE(file.write(core::as_bytes("new")));
    EXPECT_EQ(content(), "before");
    EXPECT_TRUE(file.finish().has_value());
    EXPECT_EQ(content(), "new");
    ASSERT_TRUE(!is_root || ::seteuid(0) == 0);
    fs::permissions(folder_.path(), fs::perms::owner_all);
}

TEST_F(WholeFileTest, a_recording_of_real_clients_is_private) {
    const trace::NameTable names;
    const std::string path = folder_.path() + "/recording";
    ASSERT_TRUE(save_trace(path, {}, TraceStore(names), core::as_bytes("payload")).has_value());
    EXPECT_EQ(fs::status(path).permissions(), fs::perms{0600});
}

TEST_F(WholeFileTest, says_why_it_cannot_be_written) {
    WholeFile nowhere(folder_.path() + "/none/file");
    EXPECT_FALSE(nowhere.is_good());
    EXPECT_NE(nowhere.finish().error().find("No such file or directory"), std::string::npos);
    WholeFile full("/dev/full");
    (void)full.write(core::as_bytes("x"));
    EXPECT_EQ(full.finish().error(), "/dev/full: cannot write: No space left on device");
}

}  // namespace
}  // namespace brokerscope::sim
