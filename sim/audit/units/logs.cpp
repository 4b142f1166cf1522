// The settings that a Java client logs when it starts (AbstractConfig.logAll).
#include "sim/audit/units/project.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

struct LoggedBlock {
    core::ConfigRole role;
    Entry start;
    Entries entries;
};

/// `[class a.B, class a.C]` as `a.B,a.C`.
std::string logged_value(std::string_view text) {
    std::vector<std::string_view> items = tokens(text, "[], ");
    std::erase(items, "class");
    std::erase(items, "null");
    return fmt::format("{}", fmt::join(items, ","));
}

std::vector<LoggedBlock> logged_blocks(const Document& document) {
    std::vector<LoggedBlock> blocks;
    std::map<std::string, std::size_t> open;  // by the prefix that `docker compose logs` adds
    std::int32_t number = 0;
    for (const std::string_view written : split(document.text, '\n')) {
        ++number;
        // A JSON log has the whole block in one line.
        std::string whole(written);
        for (std::size_t at = 0; (at = whole.find("\\n", at)) != std::string::npos;) {
            whole.replace(at, 2, "\n ");
            if (whole.compare(at + 2, 2, "\\t") == 0) whole.replace(at + 2, 2, "  ");
        }
        const std::vector<std::string_view> first = tokens(written.substr(0, 100));
        const std::string writer(first.size() > 1 && first[1] == "|" ? first[0] : "");
        for (const std::string_view line : split(whole, '\n')) {
            const std::size_t sign = line.find(" =");
            const std::vector<std::string_view> words = tokens(line.substr(0, sign));
            if (contains_any(line, {"ProducerConfig values:", "ConsumerConfig values:"})) {
                open[writer] = open[""] = blocks.size();
                blocks.push_back({line.contains("ProducerConfig values:")
                                      ? core::ConfigRole::producer
                                      : core::ConfigRole::consumer,
                                  {.line = number}});
            } else if (sign == std::string_view::npos || words.empty()) {
                open.erase(writer);
            } else if (open.contains(writer)) {
                blocks[open[writer]].entries.push_back(
                    {std::string(words.back()), logged_value(line.substr(sign + 2)), number});
            }
        }
    }
    return blocks;
}

void read_logged_block(Reading& reading, const LoggedBlock& block) {
    Client client{.block = reading.block_at(block.start)};
    core::ConfigMap values;
    for (const Entry& entry : block.entries) {
        values[entry.key] = entry.value;
        const core::ConfigKey* key = core::find_config(block.role, entry.key);
        // A log also lists the defaults that the client would reject if they were set.
        if (key != nullptr && !entry.value.empty() &&
            (entry.value != key->default_text || !decisive_setting(entry.key, false).empty()))
            reading.add(client.settings, entry.key, entry);
    }
    const bool produces = block.role == core::ConfigRole::producer;
    // The keys are sorted, and none that matters comes later.
    if (!values.contains(produces ? "transactional.id" : "session.timeout.ms"))
        reading.unknown("log", block.start, translations("the logged settings are cut off"));
    // Kafka Streams restores its stores with a consumer that has no group.
    if (values["client.id"].ends_with("restore-consumer")) return;
    (produces ? reading.file.producer : reading.file.consumer) = std::move(client);
}

}  // namespace

void resolve_logs(Project& project) {
    const auto is_log = [](const Document& document) {
        return document.syntax == Document::Syntax::log;
    };
    for (const auto& [group, documents] : project.claim_if(is_log))
        for (const Document* document : documents) {
            std::set<std::string> seen;
            for (const LoggedBlock& block : logged_blocks(*document)) {
                Reading reading = project.start(*document, FileKind::log);
                read_logged_block(reading, block);
                if (!reading.file.has_clients() ||
                    !seen.insert(client_signature(reading.file)).second)
                    continue;
                const std::string name = project.name_of(document->path, "");
                project.finish(std::move(reading),
                               fmt::format("{}:{}", name, to_string(block.role)));
                project.parts.back().row = name;
            }
        }
}

}  // namespace brokerscope::sim::config_files
