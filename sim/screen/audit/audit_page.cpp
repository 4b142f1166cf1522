#include "sim/screen/audit/audit_page.h"

#include <algorithm>
#include <array>
#include <exception>

namespace brokerscope::sim::ui {

namespace {

constexpr auto client_libraries =
    std::to_array<std::string_view>({"", "java", "java-2.8", "librdkafka", "kafkajs", "sarama"});

bool is_blank(const config_files::Source& file) {
    return file.bytes.find_first_not_of(" \t\r\n") == std::string::npos;
}

void add_file_card(Block& tiles, const config_files::Source& file, const Speech& say) {
    using Kind = Block::Kind;
    const std::string place = std::to_string(tiles.parts.size());
    Block& card = tiles.add(Kind::card, "auditFile-" + place);
    Block& head = card.add(Kind::row);
    head.add_field(Kind::filter, "auditName", say("File name"), {Verb::name_file, {}, place},
                   file.path);
    Block& remove =
        head.add(Kind::button, "auditRemove", say("Remove"), {Verb::remove_file, {}, place});
    remove.label = say("Remove: {}", file.path);
    remove.tone = Tone::flat;
    card.add_field(Kind::editor, "auditText", "acks=1\nenable.idempotence=false",
                   {Verb::edit_file, {}, place}, file.bytes)
        .label = say("File content");
}

void add_report(Block& page, const AuditPage::Report& report, const Speech& say) {
    using Kind = Block::Kind;
    if (report.language != say.language())
        page.add_text(say("Run the audit again for a report in this language."), Tone::quiet);
    Block& buttons = page.add(Kind::grid, "auditResults");
    for (std::size_t i = 0; i < report.replays.size(); ++i)
        buttons.add(Kind::button, "auditWatch-" + std::to_string(i + 1),
                    say("Watch {}", report.replays[i].name), {Verb::watch, std::to_string(i)});
    buttons.add(Kind::button, "auditSave", say("Save the report"), {Verb::save_report});
    Block& text = page.add(Kind::report, "auditReport", report.text);
    text.label = say("Audit report");
    text.value = report.html;
}

}  // namespace

Block AuditPage::describe(std::optional<double> done, const Speech& say) const {
    using Kind = Block::Kind;
    Block page{.label = say("Audit your configuration")};
    page.add_text(page.label, Tone::banner);
    page.add_text(say("Find out whether your settings can lose, duplicate or reorder records. "
                      "Paste or drop broker, client, framework, Compose, Kubernetes or Terraform "
                      "files. They never leave this machine."),
                  Tone::lead);
    Block& tiles = page.add(Kind::tiles, "auditFiles");
    tiles.tone = Tone::code;
    for (const config_files::Source& file : files_) add_file_card(tiles, file, say);
    Block& row = page.add(Kind::row, "auditTools");
    row.add(Kind::button, "auditAdd", say("Add files…"), {Verb::choose_files});
    row.add(Kind::button, "auditPaste", say("Paste another file"), {Verb::paste_file});
    if (!removed_.empty())
        row.add(Kind::button, "auditRestore", say("Restore {}", removed_.back().path),
                {Verb::restore_file});
    row.add_choice("auditFaults", say("Faults"), {Verb::set_faults},
                   std::array{say("One broker fails"), say("All faults (slower)")},
                   has_all_faults_ ? 1 : 0);
    row.add_choice("auditClient", say("Client"), {Verb::set_client}, client_libraries, client_)
        .parts.front()
        .text = say("Detect the client");
    row.add(Kind::button, "auditRun", say(done ? msg("Cancel") : msg("Run the audit")),
            {done ? Verb::stop_search : Verb::start_search})
        .tone = Tone::primary;
    if (done) {
        Block& progress = page.add(Kind::progress);
        progress.label = say("Progress of the audit");
        progress.value = std::to_string(static_cast<int>(*done * 1000));
    }
    if (outcome_)
        add_report(page, *outcome_, say);
    else if (outcome_.error().empty() && was_started_ && !done)
        page.add_text(
            say("There is no report for these files and choices yet. Run the audit again."),
            Tone::quiet, "auditOutdated");
    else
        page.add_text(outcome_.error(), Tone::mistake, "auditError");
    return page;
}

bool AuditPage::perform(const Action& action, const Speech& say) {
    const bool is_file = action.place() < files_.size();
    const auto file = files_.begin() + static_cast<std::ptrdiff_t>(is_file ? action.place() : 0);
    if (action.verb == Verb::paste_file) {
        append({"server.properties", ""}, say);
        return true;
    }
    if (action.verb == Verb::edit_file && is_file) {
        file->bytes = action.value;
    } else if (action.verb == Verb::name_file && is_file) {
        file->path = action.value;
    } else if (action.verb == Verb::remove_file && is_file) {
        if (!is_blank(*file)) removed_.push_back(std::move(*file));
        files_.erase(file);
    } else if (action.verb == Verb::restore_file && !removed_.empty()) {
        const bool has_room = files_.size() < files_max;
        append(removed_.back(), say);
        if (has_room) removed_.pop_back();
        return true;
    } else if (action.verb == Verb::set_faults && has_all_faults_ != (action.number() != 0)) {
        has_all_faults_ = !has_all_faults_;
    } else if (action.verb == Verb::set_client && action.number() != client_ &&
               action.number() < client_libraries.size()) {
        client_ = static_cast<std::size_t>(action.number());
    } else {
        return action.verb == Verb::stop_search;
    }
    outdate();
    return true;
}

void AuditPage::outdate() { outcome_ = std::unexpected(std::string()); }

void AuditPage::set_files(Files files) {
    const auto is_same = [](const config_files::Source& a, const config_files::Source& b) {
        return a.path == b.path && a.bytes == b.bytes;
    };
    if (!std::ranges::equal(files, files_, is_same)) outdate();
    files_ = std::move(files);
}

void AuditPage::add_file(config_files::Source file, const Speech& say) {
    // A browser does not tell the folders of two files with one name.
    std::erase_if(files_, [&](const config_files::Source& old) {
        return is_blank(old) || (old.path == file.path && file.path.contains('/'));
    });
    append(std::move(file), say);
}

void AuditPage::append(config_files::Source file, const Speech& say) {
    outdate();
    if (files_.size() < files_max)
        files_.push_back(std::move(file));
    else
        outcome_ = std::unexpected(say("An audit takes at most {} files.", files_max));
}

std::function<AuditPage::Outcome(const AuditPage::Progress&)> AuditPage::start(int workers,
                                                                               const Speech& say) {
    outdate();
    was_started_ = true;
    Files given;
    for (config_files::Source file : files_) {
        if (std::ranges::contains(given, file.path, &config_files::Source::path))
            file.path.insert(0, std::to_string(given.size() + 1) + "/");
        if (!is_blank(file)) given.push_back(std::move(file));
    }
    audit::AuditOptions options{.workers = workers, .language = say.language()};
    if (!has_all_faults_) options.models = {scenario::FaultModel::one_broker};
    return [given, options, client = std::string(client_libraries.at(client_)),
            nothing =
                say("Paste or add a configuration file first.")](const Progress& go_on) -> Outcome {
        if (given.empty()) return std::unexpected(nothing);
        audit::AuditOptions own = options;
        own.go_on = go_on;
        try {
            const auto scan = audit::scan_sources(given, client, std::move(own));
            if (!scan) return std::unexpected(scan.error());
            return Report{to_text(*scan, {.names_options = false}), to_html(*scan),
                          replays_of(*scan), options.language};
        } catch (const std::exception& error) {  // the system has refused a process
            return std::unexpected(std::string(error.what()));
        }
    };
}

}  // namespace brokerscope::sim::ui
