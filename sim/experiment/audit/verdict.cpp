// The verdict of each row of the inventory, and of the whole scan.
#include "sim/experiment/audit/summary.h"

#include <algorithm>

namespace brokerscope::sim::audit {

namespace {

using Level = Problem::Level;

/// `1 application`, or with `of`, `1 of 3 applications`.
std::string counted(const Wording& say, RowKind kind, std::size_t count, std::size_t of = 0) {
    constexpr auto nouns = std::to_array<std::array<std::string_view, 3>>({
        {"application", "applications", "应用"},
        {"cluster", "clusters", "集群"},
        {"cluster", "clusters", "集群"},
        {"folder of topics", "folders of topics", "topic 目录"},
        {"other file", "other files", "其他文件"},
    });
    const auto& [one, many, chinese] = nouns.at(static_cast<std::size_t>(kind));
    const std::string_view noun = say.language == "zh"       ? chinese
                                  : std::max(count, of) == 1 ? one
                                                             : many;
    return of > 1 ? say("{} of {} {}", "{1} 个{2}中有 {0} 个", count, of, noun)
                  : say("{} {}", "{} 个{}", count, noun);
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
                         ? say_("can lose records", "可能丢失消息")
                         : say_("can break {}", "可能违反 {}", say_.list(broken)));
        add(down_, say_(down_.size() == 1 ? "rejects writes now" : "reject writes now",
                        "现在就会拒绝写入"));
        add(doubtful_,
            say_(doubtful_.size() == 1 ? "was not judged" : "were not judged", "无法判定"));
        const std::string all = fmt::format("{}", fmt::join(parts_, say_("; ", "；")));
        if (!failed_.empty() || !down_.empty()) return say_("FAIL: {}.", "不通过：{}。", all);
        return is_single() ? say_("NOT JUDGED: the answer depends on something unknown.",
                                  "无法判定：结果取决于未知的内容。")
                           : say_("NOT JUDGED: {}.", "无法判定：{}。", all);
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
            who = {say_(parts_.empty() ? "this configuration" : "it", "该配置")};
        else if (topics_ > 0)
            who = {parts_.empty() ? say_("{} of {} topics", "{1} 个 topic 中有 {0} 个",
                                         subjects.size(), topics_)
                                  : say_("{}", "{} 个", subjects.size())};
        else
            for (const auto& [kind, count] : counts)
                who.push_back(counted(say_, kind, count, kind == RowKind::file ? 0 : rows_[kind]));
        parts_.push_back(
            fmt::format("{}{}{}", fmt::join(who, say_(" and ", "，")), say_(" ", ""), what));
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
    const std::array words{say("FAIL: {}", "不通过：{}", reason),
                           say("not judged: {}", "无法判定：{}", reason),
                           say("accepted: {}", "已接受：{}", reason), say("PASS", "通过"),
                           say("not audited: {}", "未审计：{}", reason)};
    return {{row.name, row.library, first_few({row.clusters.begin(), row.clusters.end()}, 1, say),
             words.at(static_cast<std::size_t>(verdict))},
            verdict};
}

}  // namespace

RowResult result_of(const Scan& scan, const InventoryRow& row) {
    const Wording say{scan.language};
    if (row.units.empty())
        return {Verdict::not_audited,
                say("one broker, for development", "只有一个 broker，用于开发")};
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
        others.push_back(
            {{say("{} more", "另外 {} 个", passed), "", "", say("PASS", "通过")}, Verdict::pass});
    }
    std::vector<TableRow> table;
    const auto add = [&](const std::vector<TableRow>& rows, const std::string& name,
                         const std::string& library) {
        if (rows.empty()) return;
        table.push_back(
            {{name, library, say("Cluster", "集群"), say("Verdict", "结论")}, std::nullopt});
        table.insert(table.end(), rows.begin(), rows.end());
    };
    add(applications, say("Application", "应用"), say("Library", "客户端库"));
    add(others, say("Infrastructure", "基础设施"), say("Platform", "平台"));
    return table;
}

std::string verdict_of(const Scan& scan) {
    const Wording say{scan.language};
    if (scan.holds() != true) return Tally(scan).text();
    if (scan.audits.empty() || std::ranges::any_of(scan.problems, &Problem::is_accepted))
        return say("PASS: there is no finding except those that you have accepted.",
                   "通过：除已接受的问题外，没有其他问题。");
    std::vector<scenario::FaultModel> models = scan.audits.front().audit.models;
    if (scan.excludes_power) std::erase(models, scenario::FaultModel::power);
    const auto is_combined = [](const UnitAudit& one) { return !one.audit.combined.empty(); };
    std::vector<std::string> seen;
    if (!inventory_table(scan, true).empty())
        for (const auto& [kind, count] : audited_rows(scan))
            seen.push_back(counted(say, kind, count));
    return say("PASS: {} held{} in every run under {}{}.",
               "通过：{1}{0} 在 {2} 下{3}的每次运行中都成立。",
               scan.required.empty() ? "at-least-once" : say.list(scan.required),
               seen.empty() ? "" : say(" for {}", "对于 {}，", say.list(seen)),
               scenario::to_string(models),
               std::ranges::all_of(scan.audits, is_combined)
                   ? say(", alone and combined", "（单独及组合）")
                   : "");
}

}  // namespace brokerscope::sim::audit
