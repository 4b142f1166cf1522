#include "sim/platform/control_channel.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>

#include <chrono>
#include <thread>

namespace brokerscope::sim::platform {

namespace {

class ControlConnection final : public ControlClient {
public:
    explicit ControlConnection(bool (*gives_up)()) : gives_up_(gives_up) {}

    boost::system::error_code open(const std::string& path) {
        namespace errc = boost::system::errc;
        if (path.size() >= sizeof(sockaddr_un::sun_path))
            return errc::make_error_code(errc::filename_too_long);
        const auto deadline = std::chrono::steady_clock::now() + startup_wait;
        while (true) {
            (void)socket_.close(error_);
            (void)socket_.connect(Protocol::endpoint(path), error_);
            const bool may_be_starting =
                error_ == errc::no_such_file_or_directory || error_ == errc::connection_refused;
            if (!may_be_starting || gives_up_() || std::chrono::steady_clock::now() > deadline)
                return error_;
            std::this_thread::sleep_for(poll_interval);
        }
    }

    std::optional<std::string> receive() override {
        boost::asio::async_read_until(socket_, boost::asio::dynamic_buffer(input_), '\n',
                                      Completion{this});
        if (!complete()) return std::nullopt;
        std::string line = input_.substr(0, transferred_);
        input_.erase(0, transferred_);
        return line;
    }

    std::optional<std::string> request(const std::string& line) override {
        output_ = line + "\n";
        boost::asio::async_write(socket_, boost::asio::buffer(output_), Completion{this});
        if (!complete()) return std::nullopt;
        return receive();
    }

private:
    using Protocol = boost::asio::local::stream_protocol;
    static constexpr std::chrono::seconds startup_wait{3};
    static constexpr std::chrono::milliseconds poll_interval{20};

    struct Completion {
        ControlConnection* connection;
        void operator()(const boost::system::error_code& error, std::size_t size) const {
            connection->error_ = error;
            connection->transferred_ = size;
        }
    };

    bool complete() {
        io_.restart();
        while (!io_.stopped() && !gives_up_()) io_.run_for(poll_interval);
        return io_.stopped() && !error_;
    }

    bool (*gives_up_)();
    std::string input_;
    std::string output_;
    boost::asio::io_context io_;
    Protocol::socket socket_{io_};
    boost::system::error_code error_;
    std::size_t transferred_ = 0;
};

}  // namespace

std::expected<std::unique_ptr<ControlClient>, std::string> ControlClient::connect(
    const std::string& path, bool (*gives_up)()) {
    auto connection = std::make_unique<ControlConnection>(gives_up);
    if (const auto error = connection->open(path))
        return std::unexpected("no server is listening (" + error.message() +
                               "); start one with serve --control");
    return connection;
}

}  // namespace brokerscope::sim::platform
