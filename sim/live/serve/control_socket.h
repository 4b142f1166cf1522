#pragma once
// A Unix socket on which programs steer a server: lines in, lines out. Only its owner may open it.

#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace brokerscope::sim {

struct ControlLine {
    std::int64_t from = 0;  ///< who asks: a connection
    std::string text;
    bool is_last = false;  ///< it has left
};

class ControlSocket {
public:
    /// `greeting` is the first line that everybody gets; `wake` is called from another thread when
    /// there is something to take. Errors: a sentence that names the path.
    static std::expected<std::unique_ptr<ControlSocket>, std::string> open(
        const std::string& path, std::string greeting, std::function<void()> wake);
    /// Removes the socket.
    ~ControlSocket();

    /// What came since the last call, in its order.
    std::vector<ControlLine> take();
    void answer(std::int64_t to, std::string line);

private:
    class Impl;
    explicit ControlSocket(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

}  // namespace brokerscope::sim
