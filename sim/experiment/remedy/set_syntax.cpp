#include "sim/experiment/remedy/set_syntax.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::cause {

std::string path_part(std::string_view name) {
    return name.contains('.') ? fmt::format("\"{}\"", name) : std::string(name);
}

std::string three_replicas(const scenario::Topic& topic, const std::vector<std::int32_t>& brokers) {
    std::vector<std::string> lists;
    for (const auto& replicas : topic.replicas) {
        std::vector<std::int32_t> ids;
        ids.reserve(3);
        for (const core::BrokerId id : replicas) ids.push_back(id.value);
        for (const std::int32_t id : brokers)
            if (ids.size() < 3 && std::ranges::count(ids, id) == 0) ids.push_back(id);
        lists.push_back(fmt::format("[{}]", fmt::join(ids, ", ")));
    }
    return fmt::format("[{}]", fmt::join(lists, ", "));
}

std::string commit_text(const scenario::Commit& commit) {
    const std::string_view when = word_for(commit.when, {"auto", "after", "before", "stored",
                                                         "with-output", "never", "in-transaction"});
    std::string more;
    if (commit.every == 1) more += ", every: record";
    if (commit.every > 1) more += fmt::format(", every: {}", commit.every);
    if (commit.async) more += ", async: true";
    if (commit.last) more += ", offset: last";
    if (commit.highest) more += ", upto: highest";
    if (commit.rescan) more += ", rescan: true";
    if (commit.on_refusal != scenario::Commit::OnRefusal::ignore)
        more += fmt::format(", on.refusal: {}",
                            word_for(commit.on_refusal, {"ignore", "retry", "stop"}));
    return more.empty() ? std::string(when) : fmt::format("{{when: {}{}}}", when, more);
}

std::string threads_text(std::int32_t count, scenario::ThreadsBy by) {
    if (count == 1 || by == scenario::ThreadsBy::record) return std::to_string(count);
    return fmt::format("{{count: {}, by: {}}}", count,
                       word_for(by, {"record", "key", "partition"}));
}

std::string topic_path(const scenario::Topic& topic) {
    return fmt::format("cluster.topics.{}.", path_part(topic.name));
}

std::string client_path(const scenario::Client& client) {
    return fmt::format("clients.{}.", path_part(client.family));
}

}  // namespace brokerscope::sim::cause
