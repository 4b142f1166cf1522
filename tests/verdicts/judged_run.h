#pragma once
// One `brokerscope run`, with its report as JSON and as text.

#include "tests/support/shell.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <string>

namespace brokerscope::test {

class JudgedRun {
public:
    JudgedRun(const std::string& path, const std::string& options)
        : command_("run '" + path + "' " + options) {
        const Output output = run_brokerscope(command_ + " --json 2>/dev/null");
        exit = output.exit;
        json = nlohmann::json::parse(output.text, nullptr, false);
        EXPECT_TRUE(json.is_object()) << output.text;
    }

    /// The check's last row.
    nlohmann::json check(const std::string& name) const { return row("checks", name); }
    nlohmann::json invariant(const std::string& name) const { return row("invariants", name); }
    /// Runs it again. The scenario file must still exist.
    std::string text() const { return run_brokerscope(command_).text; }
    std::string details() const { return run_brokerscope(command_ + " -v").text; }

    int exit = 0;
    nlohmann::json json;

private:
    nlohmann::json row(const char* list, const std::string& name) const {
        nlohmann::json found = nlohmann::json::object();
        if (json.is_object())
            for (const nlohmann::json& one : json.at(list))
                if (one.at("name") == name) found = one;
        return found;
    }

    std::string command_;
};

}  // namespace brokerscope::test
