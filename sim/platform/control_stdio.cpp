#include "sim/platform/control_channel.h"
#include "sim/platform/system.h"

#include <charconv>
#include <mutex>
#include <thread>
#include <utility>

namespace brokerscope::sim::platform {

namespace {

/// `ControlLine::from` of a line without a number. Those with one count down from the next.
constexpr std::int64_t unnumbered = -1;

ControlLine to_control_line(std::string text) {
    std::uint32_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc{} || *end != ' ') return {unnumbered, std::move(text)};
    return {unnumbered - 1 - number, text.substr(static_cast<std::size_t>(end - text.data()) + 1)};
}

/// The reading thread shares it, because nothing portable can interrupt its read.
struct Inbox {
    std::mutex mutex;
    std::vector<ControlLine> lines;
    std::function<void()> wake;  ///< null once the channel is gone
    bool has_ended = false;

    void add(std::string line, bool is_last) {
        const std::scoped_lock lock(mutex);
        if (line.find_first_not_of(" \t\r") != line.npos)
            lines.push_back(to_control_line(std::move(line)));
        has_ended = is_last;
        if (wake) wake();
    }
    void fill() {
        constexpr std::size_t number_bytes = 10;
        std::string buffer(1 << 16, '\0'), line;
        while (const std::size_t count = read_standard_input(buffer))
            for (const char c : std::span(buffer).first(count)) {
                if (c == '\n') add(std::exchange(line, {}), false);
                // A longer line is cut, and then rejected as bad JSON.
                else if (line.size() < control_line_max + number_bytes)
                    line += c;
            }
        add(std::move(line), true);
    }
};

class ControlStdio final : public ControlChannel {
public:
    explicit ControlStdio(std::function<void()> wake) {
        inbox_->wake = std::move(wake);
        std::thread(&Inbox::fill, inbox_).detach();
    }
    ~ControlStdio() override {
        const std::scoped_lock lock(inbox_->mutex);
        inbox_->wake = nullptr;
    }

    std::vector<ControlLine> take() override {
        const std::scoped_lock lock(inbox_->mutex);
        return std::exchange(inbox_->lines, {});
    }
    void answer(std::int64_t to, std::string line) override {
        if (to > unnumbered) return;
        if (to < unnumbered) line.insert(0, std::to_string(unnumbered - 1 - to) + ' ');
        // If the client has gone, so has our input, and the server stops.
        if (std::puts(line.c_str()) < 0 || std::fflush(stdout) != 0) std::clearerr(stdout);
    }
    bool has_ended() override {
        const std::scoped_lock lock(inbox_->mutex);
        return inbox_->has_ended && inbox_->lines.empty();
    }

private:
    std::shared_ptr<Inbox> inbox_ = std::make_shared<Inbox>();
};

}  // namespace

std::unique_ptr<ControlChannel> open_control_stdio(const std::string& greeting,
                                                   std::function<void()> wake) {
    auto channel = std::make_unique<ControlStdio>(std::move(wake));
    channel->answer(unnumbered, greeting);
    return channel;
}

}  // namespace brokerscope::sim::platform
