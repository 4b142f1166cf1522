#pragma once
// The result of a crash test as text, JSON and JUnit XML.

#include "sim/crash_test/search.h"

#include <functional>
#include <string>

namespace brokerscope::sim::crash_test {

struct ReportContext {
    const Spec& spec;
    /// The command line that repeats the trial in this file.
    std::function<std::string(const std::string& trial_file)> repeat_command;
    bool is_verbose = false;
};

std::string to_text(const SearchResult& result, const ReportContext& context);
/// The part of that text which is about one failed trial.
std::string to_text(const TrialResult& trial, const ReportContext& context);
std::string to_json(const SearchResult& result, const ReportContext& context);
std::string to_junit(const SearchResult& result, const ReportContext& context);

std::string to_text(const Problem& problem, const Spec& spec);
std::string to_junit(const Problem& problem, const Spec& spec);

/// Empty if the trial has no such file.
std::string kept_file(const TrialResult& trial, const char* name);

}  // namespace brokerscope::sim::crash_test
