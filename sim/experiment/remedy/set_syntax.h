#pragma once
// Paths and values as `--set` takes them. Internal to this module.

#include "sim/scenario/scenario.h"

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::cause {

/// `words` are in the order of the enumerators.
template <class Enum>
std::string_view word_for(Enum value, std::initializer_list<std::string_view> words) {
    return words.begin()[static_cast<std::size_t>(value)];
}

/// `name` as one part of a path.
std::string path_part(std::string_view name);
/// These paths end with a dot.
std::string topic_path(const scenario::Topic& topic);
std::string client_path(const scenario::Client& client);

/// The topic's explicit assignment, filled up to three replicas with the first other `brokers`.
std::string three_replicas(const scenario::Topic& topic, const std::vector<std::int32_t>& brokers);
/// These omit defaults.
std::string commit_text(const scenario::Commit& commit);
std::string threads_text(std::int32_t count, scenario::ThreadsBy by);

}  // namespace brokerscope::sim::cause
