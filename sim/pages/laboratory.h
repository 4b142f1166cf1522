#pragma once
// The engine of the web app: one JSON request in, one JSON reply out (docs/design/front-ends.md
// lists them). It knows nothing about browsers, so it also compiles, and is tested, natively.

#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace brokerscope::sim::web {

struct Host {
    std::string course;   ///< a folder with a teacher's course and lessons; empty: there is none
    std::string scratch;  ///< a folder for the files of links, and for files to download
    /// Called often during long work. `part` is from 0 to 1, or negative if it is unknown.
    std::function<void(double part, std::string_view text)> on_progress = [](double, auto) {};
};

class Laboratory {
public:
    /// The scenario library is the one at `library_folder()`.
    explicit Laboratory(Host host);
    ~Laboratory();
    Laboratory(const Laboratory&) = delete;
    Laboratory& operator=(const Laboratory&) = delete;

    /// Always one JSON object. If the request failed, it is `{"error": MESSAGE}`, and the page that
    /// was open stays open.
    std::string handle(std::string_view request);

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace brokerscope::sim::web
