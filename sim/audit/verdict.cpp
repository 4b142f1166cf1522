// The verdict of each row of the inventory, and of the whole scan.
#include "sim/audit/summary.h"

#include <algorithm>

namespace brokerscope::sim::audit {

namespace {

using Level = Problem::Level;

/// `1 application`, or with `of`, `1 of 3 applications`.
std::string counted(const Wording& say, RowKind kind, std::size_t count, std::size_t of = 0) {
    constexpr auto nouns = std::to_array<std::pair<Translatable, Translatable>>({
        {msg("counted", "application"), msg("counted", "applications")},
        {msg("counted", "cluster"), msg("counted", "clusters")},
        {msg("counted", "cluster"), msg("counted", "clusters")},
        {msg("counted", "folder of topics"), msg("counted", "folders of topics")},
        {msg("counted", "other file"), msg("counted", "other files")},
    });
    const auto& [one, many] = nouns.at(static_cast<std::size_t>(kind));
    const std::string noun = say(std::max(count, of) == 1 ? one : many);
    return of > 1 ? say("{} of {} {}", count, of, noun) : say("{} {}", count, noun);
}

std::map<RowKind, std::size_t> audited_rows(const Scan& scan) {
    std::map<RowKind, std::size_t> counts;
    for (const InventoryRow& row : scan.rows)
        if (!row.units.empty()) ++counts[row.kind];
    return counts;
}

/// Counts rows, or the topics of a single unit.
class Tally {
public:
    explicit Tally(const Scan& scan) : scan_(scan), say_{scan.language}, rows_(audited_rows(scan)) {
        std::set<std::string> topics;
        for (const UnitAudit& one : scan.audits)
            topics.insert(one.topics.begin(), one.topics.end());
        topics_ = scan.units.size() == 1 && topics.size() > 1 ? topics.size() : 0;
        for (const Problem& problem : scan.problems) {
            if (!problem.fails()) continue;
            const InventoryRow& row = scan.rows[problem.row];
            const Subject who{row.kind, topics_ > 0 ? problem.topic : row.name};
            if (problem.level == Level::error)
                (problem.breaks.empty() ? down_ : failed_).insert(who);
            else if (!failed_.contains(who) && !down_.contains(who))
                doubtful_.insert(who);
        }
    }

    std::string text() && {
        std::vector<std::string> broken;
        for (const std::string& guarantee : scan_.required)
            if (scan_.holds(guarantee) == false) broken.push_back(guarantee);
        add(failed_, broken.empty() || say_.list(broken) == "at-least-once"
                         ? say_("can lose records")
                         : say_("can break {}", say_.list(broken)));
        add(down_, say_(down_.size() == 1 ? msg("rejects writes now") : msg("reject writes now")));
        add(doubtful_,
            say_(doubtful_.size() == 1 ? msg("was not judged") : msg("were not judged")));
        const std::string all = fmt::format("{}", fmt::join(parts_, say_("; ")));
        if (!failed_.empty() || !down_.empty()) return say_("FAIL: {}.", all);
        return is_single() ? say_("NOT JUDGED: the answer depends on something unknown.")
                           : say_("NOT JUDGED: {}.", all);
    }

private:
    using Subject = std::pair<RowKind, std::string>;

    bool is_single() const { return topics_ == 0 && inventory_table(scan_, true).empty(); }

    void add(const std::set<Subject>& subjects, const std::string& what) {
        if (subjects.empty()) return;
        std::vector<std::string> who;
        std::map<RowKind, std::size_t> counts;
        for (const auto& [kind, name] : subjects) ++counts[kind];
        if (is_single())
            who = {say_(parts_.empty() ? msg("this configuration") : msg("it"))};
        else if (topics_ > 0)
            who = {parts_.empty() ? say_("{} of {} topics", subjects.size(), topics_)
                                  : say_(msg("a number of topics", "{}"), subjects.size())};
        else
            for (const auto& [kind, count] : counts)
                who.push_back(counted(say_, kind, count, kind == RowKind::file ? 0 : rows_[kind]));
        parts_.push_back(fmt::format(
            "{}{}{}", fmt::join(who, say_(msg("between clauses", " and "))), say_.space(), what));
    }

    const Scan& scan_;
    Wording say_;
    std::map<RowKind, std::size_t> rows_;
    std::size_t topics_ = 0;
    std::set<Subject> failed_, down_, doubtful_;
    std::vector<std::string> parts_;
};

TableRow table_row(const Scan& scan, const InventoryRow& row) {
    const Wording say{scan.language};
    const auto [verdict, reason] = result_of(scan, row);
    const std::array words{say("FAIL: {}", reason), say("not judged: {}", reason),
                           say("accepted: {}", reason), say("PASS"),
                           say("not audited: {}", reason)};
    return {{row.name, row.library, first_few({row.clusters.begin(), row.clusters.end()}, 1, say),
             words.at(static_cast<std::size_t>(verdict))},
            verdict};
}

}  // namespace

RowResult result_of(const Scan& scan, const InventoryRow& row) {
    const Wording say{scan.language};
    if (row.units.empty()) return {Verdict::not_audited, say("one broker, for development")};
    std::map<Verdict, std::vector<std::string>> reasons;
    for (const Problem& problem : scan.problems) {
        if (&scan.rows[problem.row] != &row || problem.level == Level::warning) continue;
        const bool is_error = problem.level == Level::error;
        const Verdict verdict = problem.is_accepted() ? Verdict::accepted
                                : is_error            ? Verdict::fail
                                                      : Verdict::not_judged;
        // The first clause says what is unknown, and the rest what to do.
        std::string reason = is_error ? problem.rule : problem.key;
        if (verdict == Verdict::not_judged) {
            reason = problem.text;
            for (const std::string_view end : {"; ", ", ", ". ", "；", "，", "。"})
                reason.resize(std::min(reason.find(end), reason.size()));
        }
        if (std::ranges::count(reasons[verdict], reason) == 0) reasons[verdict].push_back(reason);
    }
    if (reasons.empty()) return {};
    const auto& [verdict, all] = *reasons.begin();
    return {verdict, first_few(all, verdict == Verdict::not_judged ? 1 : 3, say)};
}

std::vector<TableRow> inventory_table(const Scan& scan, bool verbose) {
    const Wording say{scan.language};
    std::vector<TableRow> applications, others;
    for (const InventoryRow& row : scan.rows)
        if (row.is_listed)
            (row.kind == RowKind::application ? applications : others)
                .push_back(table_row(scan, row));
    if (applications.size() + others.size() < 2 && (applications.empty() || scan.is_of_named_files))
        return {};
    // Hundreds of folders of topics would hide the applications.
    constexpr std::ptrdiff_t passed_max = 8;
    if (const auto passed = std::ranges::count(others, Verdict::pass, &TableRow::verdict);
        passed > passed_max && !verbose) {
        std::erase_if(others, [](const TableRow& one) { return one.verdict == Verdict::pass; });
        others.push_back({{say("{} more", passed), "", "", say("PASS")}, Verdict::pass});
    }
    std::vector<TableRow> table;
    const auto add = [&](const std::vector<TableRow>& rows, const std::string& name,
                         const std::string& library) {
        if (rows.empty()) return;
        table.push_back({{name, library, say("Cluster"), say("Verdict")}, std::nullopt});
        table.insert(table.end(), rows.begin(), rows.end());
    };
    add(applications, say("Application"), say(msg("of a client", "Library")));
    add(others, say("Infrastructure"), say("Platform"));
    return table;
}

std::string verdict_of(const Scan& scan) {
    const Wording say{scan.language};
    if (scan.holds() != true) return Tally(scan).text();
    if (scan.audits.empty() || std::ranges::any_of(scan.problems, &Problem::is_accepted))
        return say("PASS: there is no finding except those that you have accepted.");
    std::vector<scenario::FaultModel> models = scan.audits.front().audit.models;
    if (scan.excludes_power) std::erase(models, scenario::FaultModel::power);
    const auto is_combined = [](const UnitAudit& one) { return !one.audit.combined.empty(); };
    std::vector<std::string> seen;
    if (!inventory_table(scan, true).empty())
        for (const auto& [kind, count] : audited_rows(scan))
            seen.push_back(counted(say, kind, count));
    return say("PASS: {} held{} in every run under {}{}.",
               scan.required.empty() ? "at-least-once" : say.list(scan.required),
               seen.empty() ? "" : say(" for {}", say.list(seen)), scenario::to_string(models),
               std::ranges::all_of(scan.audits, is_combined) ? say(", alone and combined") : "");
}

}  // namespace brokerscope::sim::audit
