#include "sim/platform/control_channel.h"

#include "core/base/printable.h"

#include <fmt/format.h>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <deque>
#include <future>
#include <map>
#include <mutex>
#include <thread>
#include <utility>

namespace brokerscope::sim::platform {

namespace asio = boost::asio;
using Protocol = asio::local::stream_protocol;
using boost::system::error_code;

namespace {

constexpr std::chrono::milliseconds accept_retry_delay{100};
/// How long a server that is exiting waits for clients to read their last responses.
constexpr std::chrono::seconds linger_max{2};

class ControlSocket final : public ControlChannel {
public:
    ControlSocket(std::string path, std::string greeting, std::function<void()> wake)
        : path_(std::move(path)), greeting_(std::move(greeting)), wake_(std::move(wake)) {}
    ~ControlSocket() override { stop(); }

    std::expected<void, std::string> listen();
    void answer(std::int64_t to, std::string line) override {
        asio::post(io_, [this, to, line = std::move(line)]() mutable {
            const auto client = clients_.find(to);
            if (client == clients_.end()) return;
            if (client->second->pending_requests > 0) --client->second->pending_requests;
            write(client->second, std::move(line));
        });
    }

    std::vector<ControlLine> take() override {
        const std::lock_guard lock(mutex_);
        return std::exchange(lines_, {});
    }

private:
    /// The two directions end separately. A client that has stopped sending still gets its
    /// responses, and the requests of a client that has stopped receiving are still carried out.
    struct Client {
        Client(Protocol::socket opened, std::int64_t given)
            : socket(std::move(opened)), number(given) {}
        Protocol::socket socket;
        std::int64_t number;
        std::string input;
        /// Asio is writing the first one, so only the write handler may remove elements.
        std::deque<std::string> unread;
        std::size_t pending_requests = 0;  ///< each gets exactly one response
        bool is_input_closed = false;
        bool is_output_closed = false;
    };
    using Pointer = std::shared_ptr<Client>;

    void accept();
    void read(const Pointer& client);
    void take_line(Client& client, std::size_t size);
    void end_input(const Pointer& client);
    void write(const Pointer& client, std::string line);
    void write_first(const Pointer& client);
    void close_if_done(const Pointer& client);
    void tell(ControlLine line);
    void stop();

    std::mutex mutex_;  ///< for `lines_`
    std::vector<ControlLine> lines_;
    std::string path_;
    std::string greeting_;
    std::function<void()> wake_;
    asio::io_context io_;
    Protocol::acceptor acceptor_{io_};
    asio::steady_timer accept_retry_{io_};
    std::map<std::int64_t, Pointer> clients_;
    std::int64_t next_ = 1;
    std::thread thread_;
};

std::expected<void, std::string> ControlSocket::listen() {
    const auto fail = [&](const std::string& why) {
        return std::unexpected(fmt::format("{}: {}", core::printable(path_), why));
    };
    if (path_.size() >= sizeof(sockaddr_un::sun_path))
        return fail(fmt::format("the socket path is longer than {} bytes; use a shorter one",
                                sizeof(sockaddr_un::sun_path) - 1));
    error_code error;
    struct stat found{};
    if (lstat(path_.c_str(), &found) == 0) {
        // Left behind by a server that was killed: nobody listens on it.
        Protocol::socket probe(io_);
        (void)probe.connect(Protocol::endpoint(path_), error);
        if (!error) return fail("another server is listening on this socket; use another path");
        if (!S_ISSOCK(found.st_mode))
            return fail("this file exists and is not a socket; use another path");
        unlink(path_.c_str());
    }
    (void)acceptor_.open(Protocol(), error);
    const mode_t before = umask(0177);
    if (!error) (void)acceptor_.bind(Protocol::endpoint(path_), error);
    umask(before);
    if (!error) (void)acceptor_.listen(asio::socket_base::max_listen_connections, error);
    if (error) return fail("cannot create the control socket: " + error.message());
    accept();
    thread_ = std::thread([this] {
        // Until it is stopped: who stops it asks it something, also when everybody has left.
        const auto work = asio::make_work_guard(io_);
        io_.run();
    });
    return {};
}

void ControlSocket::stop() {
    if (!thread_.joinable()) return;
    // The last answer still leaves.
    asio::post(io_, [this] { acceptor_.close(); });
    const auto deadline = std::chrono::steady_clock::now() + linger_max;
    while (true) {
        std::promise<bool> is_read;
        asio::post(io_, [&] {
            is_read.set_value(std::ranges::all_of(
                clients_, [](const auto& client) { return client.second->unread.empty(); }));
        });
        if (is_read.get_future().get() || std::chrono::steady_clock::now() > deadline) break;
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    io_.stop();
    thread_.join();
    unlink(path_.c_str());
}

void ControlSocket::accept() {
    acceptor_.async_accept([this](const error_code& error, Protocol::socket socket) {
        if (!acceptor_.is_open()) return;
        if (error) {
            // Out of file descriptors or memory: an immediate retry would fail too, and spin.
            accept_retry_.expires_after(accept_retry_delay);
            accept_retry_.async_wait([this](const error_code&) { accept(); });
            return;
        }
        const auto client = std::make_shared<Client>(std::move(socket), next_++);
        clients_[client->number] = client;
        write(client, greeting_);
        read(client);
        accept();
    });
}

void ControlSocket::read(const Pointer& client) {
    asio::async_read_until(client->socket, asio::dynamic_buffer(client->input, control_line_max),
                           '\n', [this, client](const error_code& error, std::size_t size) {
                               if (error) return end_input(client);
                               take_line(*client, size);
                               read(client);
                           });
}

/// Passes on the first `size` bytes of the input as a request, unless they are blank.
void ControlSocket::take_line(Client& client, std::size_t size) {
    std::string line = client.input.substr(0, size);
    client.input.erase(0, size);
    if (line.find_first_not_of(" \t\r\n") == std::string::npos) return;
    if (line.ends_with('\n')) line.pop_back();
    ++client.pending_requests;
    tell({.from = client.number, .text = std::move(line)});
}

void ControlSocket::end_input(const Pointer& client) {
    // The rest is a last line without a line feed, or the start of a line that is too long.
    take_line(*client, client->input.size());
    client->is_input_closed = true;
    // A hang-up means that the client has closed both directions: do not keep its `wait` open.
    client->socket.async_wait(Protocol::socket::wait_error, [this, client](const error_code&) {
        client->is_output_closed = true;
        close_if_done(client);
    });
    close_if_done(client);
}

void ControlSocket::write(const Pointer& client, std::string line) {
    if (client->is_output_closed) return;
    client->unread.push_back(std::move(line) + "\n");
    if (client->unread.size() == 1) write_first(client);
}

void ControlSocket::write_first(const Pointer& client) {
    asio::async_write(client->socket, asio::buffer(client->unread.front()),
                      [this, client](const error_code& error, std::size_t) {
                          client->unread.pop_front();
                          if (error) client->is_output_closed = true;
                          if (client->is_output_closed) client->unread.clear();
                          if (!client->unread.empty()) return write_first(client);
                          close_if_done(client);
                      });
}

void ControlSocket::close_if_done(const Pointer& client) {
    const bool is_served = client->pending_requests == 0 && client->unread.empty();
    if (!client->is_input_closed || !(is_served || client->is_output_closed)) return;
    if (clients_.erase(client->number) == 0) return;
    error_code ignored;
    (void)client->socket.close(ignored);
    tell({.from = client->number, .is_last = true});
}

void ControlSocket::tell(ControlLine line) {
    {
        const std::lock_guard lock(mutex_);
        lines_.push_back(std::move(line));
    }
    wake_();
}

}  // namespace

std::expected<std::unique_ptr<ControlChannel>, std::string> open_control_socket(
    const std::string& path, std::string greeting, std::function<void()> wake) {
    auto socket = std::make_unique<ControlSocket>(path, std::move(greeting), std::move(wake));
    if (const auto listening = socket->listen(); !listening)
        return std::unexpected(listening.error());
    return socket;
}

}  // namespace brokerscope::sim::platform
