#pragma once
// The options of `crash-test`, from its command line and its test file, and what they ask for.

#include "sim/cli/command.h"
#include "sim/cli/serve/security_flags.h"
#include "sim/crash_test/search.h"

#include <map>
#include <utility>

namespace brokerscope::sim::cli {

struct CrashTestFlags {
    using Texts = std::vector<std::string>;

    ScenarioChoice choice;
    SecurityFlags security;
    Texts program;
    std::string file, run, cwd;
    Texts services, environment, templates, proxies;
    crash_test::HookCommands hooks;
    Texts inputs, records, topics;
    Texts at_least_once, exactly_once, dead_letters, skips;
    int instances = 1;
    int port = 0;
    std::optional<int> jobs;
    std::vector<std::size_t> counts;
    std::string budget, settle, patience, start_timeout, outage;
    std::string out, junit, only;
    bool keeps_going = false;
    bool initializes = false;
    /// `FILE:LINE:COLUMN` of each value that the test file gave, by option and value.
    std::map<std::pair<std::string, std::string>, std::string> places;

    void add_to(CLI::App& command);
    /// Gives the options of `command` the values of the test file, where the command line has none.
    /// Like the functions below, it prints what is wrong.
    bool read_test_file(CLI::App& command);
    /// Always returns false.
    bool reject(const std::string& option, const std::string& value, std::string_view why) const;
};

std::optional<crash_test::Spec> spec_of(const Common& common, const CrashTestFlags& flags);
std::optional<crash_test::SearchOptions> search_options_of(const CrashTestFlags& flags,
                                                           const crash_test::Spec& spec);

/// Links are not followed: a virtual environment's Python is one.
std::string absolute_if_file(const std::string& word);

}  // namespace brokerscope::sim::cli
