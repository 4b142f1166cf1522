#pragma once
// The web app's engine through its JSON entry point, without a browser.

#include "sim/pages/laboratory.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <optional>

namespace brokerscope::sim::web {

using Json = nlohmann::json;

class WebEngine : public testing::Test {
protected:
    Json call(const std::string& name, Json request = Json::object()) {
        request["do"] = name;
        return Json::parse(laboratory_->handle(request.dump()));
    }
    Json open(const Json& place) { return call("open", {{"place", place}}); }
    Json frame(double seconds = 0, int width = 1366) {
        return call("frame", {{"seconds", seconds}, {"width", width}, {"height", 700}});
    }
    void press(const std::string& entity) {
        call("press", {{"entity", entity}});
        for (int i = 0; i < 3; ++i) frame(1);
    }

    void restart() { laboratory_.emplace(Host{.scratch = folder_.path()}); }
    /// Empty if the page has no such block.
    static Json part_of(const Json& page, const std::string& id) {
        if (page.value("id", "") == id) return page;
        for (const Json& part : page.value("parts", Json::array()))
            if (Json found = part_of(part, id); !found.empty()) return found;
        return Json::object();
    }

    test::TemporaryFolder folder_;
    std::optional<Laboratory> laboratory_{Host{.scratch = folder_.path()}};
};

}  // namespace brokerscope::sim::web
