// Files that stand alone: plain properties, topic descriptions and snapshots.
#include "sim/audit/units/libraries.h"
#include "sim/audit/units/project.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

/// In a folder, a key such as `request.timeout.ms` is not enough to take a file for Kafka's.
bool is_surely_kafkas(const Entry& entry) {
    return is_one_of(entry.key,
                     {"bootstrap.servers", "metadata.broker.list", "broker.id", "process.roles",
                      "request.required.acks", "default.replication.factor"}) ||
           decisive_setting(entry.key, false) == entry.key;
}

bool read_plain(const Project& project, Reading& reading, const Document& document) {
    const std::string& library = project.options.client;
    if (library == "librdkafka") reading.options.kind = FileKind::librdkafka;
    const Entries entries = document.all_entries();
    // Notes and logs quote settings too.
    const bool is_prose = document.name.ends_with(".txt") || document.name.ends_with(".log");
    if (!project.is_named(document.path) &&
        (is_prose || std::ranges::none_of(entries, is_surely_kafkas)))
        return false;
    if (!read_kafka_properties(reading, entries)) return false;
    if (const LibraryVersions* defaults = find_library_versions(library))
        use_defaults(reading.file, *defaults);
    for (const Entry& entry : entries)
        if (reading.file.has_clients() &&
            decisive_setting(entry.key, false) != dotted_words(entry.key) &&
            !is_one_of(entry.key, {"request.required.acks", "topic.request.required.acks",
                                   "topic.acks", "topic.auto.offset.reset"}))
            note_if_decisive(reading, entry);
    return true;
}

}  // namespace

void resolve_properties(Project& project) {
    for (const Document* document : project.pending()) {
        if (document->error || document->syntax == Document::Syntax::code ||
            document->root()["scenario"].exists())
            continue;
        Reading reading = project.start(*document, FileKind::broker);
        if (read_snapshot(reading, document->root()) ||
            read_topic_descriptions(reading, document->text) ||
            read_plain(project, reading, *document) ||
            (project.is_named(document->path) &&
             read_environment_file(reading, document->nodes.empty() ? document->variables()
                                                                    : document->all_entries()))) {
            project.claim(*document);
            project.finish(std::move(reading), project.name_of(document->path, ""));
        }
    }
}

}  // namespace brokerscope::sim::config_files
