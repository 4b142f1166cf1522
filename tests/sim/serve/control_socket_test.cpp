// The control socket and clients that close early, in one direction or in both.

#include "sim/platform/control_channel.h"
#include "tests/support/shell.h"

#include <gtest/gtest.h>

#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <chrono>
#include <ctime>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace brokerscope::sim {
namespace {

class ControlSocketTest : public testing::Test {
protected:
    void TearDown() override { close_client(); }

    void connect_client() {
        if (client_ < 0) client_ = socket(AF_UNIX, SOCK_STREAM, 0);
        const timeval timeout{.tv_sec = 30, .tv_usec = 0};
        setsockopt(client_, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
        sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
        path_.copy(address.sun_path, sizeof address.sun_path - 1);
        ASSERT_EQ(connect(client_, reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
    }
    void send_text(const std::string& text) const {
        ASSERT_EQ(send(client_, text.data(), text.size(), MSG_NOSIGNAL), std::ssize(text));
    }
    void close_client() {
        if (client_ >= 0) close(std::exchange(client_, -1));
    }
    /// Everything the client receives until the server closes the connection.
    std::string receive_all() const {
        std::string text;
        char buffer[4096];
        ssize_t count = 0;
        while ((count = recv(client_, buffer, sizeof buffer, 0)) > 0)
            text.append(buffer, static_cast<std::size_t>(count));
        EXPECT_EQ(count, 0) << "the server did not close the connection";
        return text;
    }
    /// Waits until the server has taken `count` lines.
    std::vector<platform::ControlLine> take_lines(std::size_t count) {
        std::vector<platform::ControlLine> lines;
        for (int i = 0; i < 30'000 && lines.size() < count; ++i) {
            std::this_thread::sleep_for(std::chrono::milliseconds(1));
            for (platform::ControlLine& line : server_->take()) lines.push_back(std::move(line));
        }
        return lines;
    }

    test::TemporaryFolder folder_;
    std::string path_ = folder_.path() + "/control";
    std::unique_ptr<platform::ControlChannel> server_ =
        platform::open_control_socket(path_, "hello", [] {}).value();
    int client_ = -1;
};

TEST_F(ControlSocketTest, a_client_that_stops_sending_gets_every_response) {
    connect_client();
    send_text("first\n\nlast, without a line feed");
    shutdown(client_, SHUT_WR);
    const std::vector<platform::ControlLine> lines = take_lines(2);
    ASSERT_EQ(lines.size(), 2u);
    EXPECT_EQ(lines[0].text, "first");
    EXPECT_EQ(lines[1].text, "last, without a line feed");
    const std::string large(2'000'000, 'x');
    server_->answer(lines[0].from, large);
    server_->answer(lines[1].from, "small");
    EXPECT_TRUE(receive_all() == "hello\n" + large + "\nsmall\n");
}

TEST_F(ControlSocketTest, a_client_that_disconnects_is_released_and_its_request_is_kept) {
    for (int i = 0; i < 50; ++i) {
        connect_client();
        send_text("request\n");
        close_client();
        const std::vector<platform::ControlLine> lines = take_lines(2);
        ASSERT_EQ(lines.size(), 2u);
        EXPECT_EQ(lines[0].text, "request");
        EXPECT_TRUE(lines[1].is_last);
        server_->answer(lines[0].from, "too late");
    }
}

TEST_F(ControlSocketTest, a_client_may_disconnect_in_the_middle_of_a_response) {
    connect_client();
    send_text("request\n");
    shutdown(client_, SHUT_WR);
    const std::int64_t from = take_lines(1).at(0).from;
    for (int i = 0; i < 2; ++i) server_->answer(from, std::string(2'000'000, 'x'));
    char start[100];
    ASSERT_EQ(recv(client_, start, sizeof start, MSG_WAITALL), std::ssize(start));
    close_client();
    EXPECT_TRUE(take_lines(1).at(0).is_last);
}

TEST_F(ControlSocketTest, waits_without_spinning_while_no_file_descriptor_is_free) {
    client_ = socket(AF_UNIX, SOCK_STREAM, 0);
    rlimit usual{};
    ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &usual), 0);
    const rlimit none{.rlim_cur = 0, .rlim_max = usual.rlim_max};
    ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &none), 0);
    connect_client();
    const std::clock_t before = std::clock();
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
    const std::clock_t used = std::clock() - before;
    ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &usual), 0);
    EXPECT_LT(used, CLOCKS_PER_SEC / 25);
    shutdown(client_, SHUT_WR);
    EXPECT_EQ(receive_all(), "hello\n");
}

}  // namespace
}  // namespace brokerscope::sim
