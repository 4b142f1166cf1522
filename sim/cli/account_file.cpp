#include "sim/cli/account_file.h"

#include "core/base/printable.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/run/run.h"
#include "sim/scenario/format/forms.h"
#include "sim/tell/report/record_list_text.h"

#include <fmt/format.h>

namespace brokerscope::sim::cli {

void AccountFile::add_to(CLI::App& command) {
    CLI::Option* file = command.add_option(
        "--account", path, "Save what happened to each record, for each reader, as CSV");
    command.add_option("--key", key, "With --account: only the records with this key")->needs(file);
    command.add_option("--value", value, "With --account: only the records with this value")
        ->needs(file);
    command.add_option("--at", at, "With --account: as it was at this virtual time")->needs(file);
}

bool AccountFile::check() const {
    if (at.empty() || scenario::parse_duration(at)) return true;
    report_problem(fmt::format("--at {}: expected a duration, such as 1.5s", core::printable(at)));
    return false;
}

bool AccountFile::write(Run& run, const Report& report, const RecordList& list) const {
    TraceReader reader = run.recorder().reader();
    RecordQuery query{.key = key, .value = value, .content_of = run.record_contents()};
    if (const auto time = scenario::parse_duration(at)) {
        const std::size_t next = reader.lower_bound(core::Instant{time->ns + 1});
        if (next < reader.size()) query.moment = reader.at(std::max<std::size_t>(next, 1) - 1).id;
    }
    const auto time_of = [&](trace::EventId event) {
        const std::size_t place = event == trace::no_event ? SIZE_MAX : reader.lower_bound(event);
        return place < reader.size() ? reader.at(place).time
                                     : core::Instant{report.virtual_time_ns};
    };
    WholeFile file(path);
    write_account_csv({list, report.account, run.world().names()}, report.effects, query, time_of,
                      [&](std::string_view line) { file.write(core::as_bytes(line)); });
    const auto saved = file.finish();
    if (!saved) report_problem(saved.error());
    return saved.has_value();
}

}  // namespace brokerscope::sim::cli
