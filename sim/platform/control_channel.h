#pragma once
// The channels on which programs control a server: lines in, lines out.

#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::platform {

/// With its line feed.
inline constexpr std::size_t control_line_max = 16 << 20;

struct ControlLine {
    std::int64_t from = 0;  ///< who asks; no two channels use the same number
    std::string text;
    bool is_last = false;  ///< it has left
};

class ControlChannel {
public:
    virtual ~ControlChannel() = default;

    /// What came since the last call, in its order.
    virtual std::vector<ControlLine> take() = 0;
    /// Does nothing if `to` has left, or is on another channel.
    virtual void answer(std::int64_t to, std::string line) = 0;
    /// Can `take` never return anything again?
    virtual bool has_ended() { return false; }
};

/// A Unix socket that only its owner may open. `greeting` is the first line that every client gets.
/// `wake` is called from another thread when there is something to take. An error names the path.
std::expected<std::unique_ptr<ControlChannel>, std::string> open_control_socket(
    const std::string& path, std::string greeting, std::function<void()> wake);
/// The same on standard input and output. A line may start with a number and a space. Its response
/// then does too, so that several threads of a client can share the channel.
std::unique_ptr<ControlChannel> open_control_stdio(const std::string& greeting,
                                                   std::function<void()> wake);

/// A connection to a control socket.
class ControlClient {
public:
    /// Waits briefly for a server that is still starting. `gives_up` ends each wait.
    static std::expected<std::unique_ptr<ControlClient>, std::string> connect(
        const std::string& path, bool (*gives_up)());
    virtual ~ControlClient() = default;

    /// The next line, with its line feed. Nothing if the server is gone, or the wait was given up.
    virtual std::optional<std::string> receive() = 0;
    /// Sends one request and receives its response.
    virtual std::optional<std::string> request(const std::string& line) = 0;
};

}  // namespace brokerscope::sim::platform
