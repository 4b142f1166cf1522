// The short report: what became of the records, and one sentence for each thing that decides the
// verdict or that the scenario was written to show.

#include "sim/language/plural.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/check_words.h"
#include "sim/tell/report/report_page.h"

#include <algorithm>
#include <map>

namespace brokerscope::sim::report_page {

namespace {

class Summary {
public:
    Summary(const Report& report, const Speech& say, ReportPage& page)
        : report_(report), say_(say), page_(page) {}

    void write() {
        title();
        records();
        invariants();
        for (const GuaranteeRow& row : report_.guarantees)
            if (row.is_worth_showing()) guarantee(row);
        for (const CheckRow& row : report_.checks)
            if (row.is_asked) check(row);
        for (const CheckRow& row : report_.checks)
            if (row.is_asked) allowed_harm(row);
        for (const FigureRow& row : report_.figures) figure(row);
        for (const std::string& kind : report_.not_reached)
            fails(say_("The scenario expects a {} event, but none occurred.", kind));
        for (const FaultRow& row : report_.faults) fault(row);
        for (const auto& [reason, count] : unjudged_)
            page_.line(with_count(say_,
                                  msgs("{n} check was not judged, because {reason}.",
                                       "{n} checks were not judged, because {reason}."),
                                  count, {{"reason", reason}}));
        if (report_.verdict == RunVerdict::incomplete)
            fails(say_("The run was stopped before its end."));
        add_comparisons(report_, say_, page_);
        if (!report_.beside.empty()) page_.gap();
    }

private:
    void fails(std::string_view text) { page_.line(text, Tone::bad); }
    std::string reason(const Promise& promise) const { return in_words(promise, say_.language()); }

    void title() {
        const std::string_view own = report_.title.in(say_.language());
        std::string details;
        if (!report_.variant.empty()) details += say_("variant {}, ", report_.variant);
        if (report_.kafka != core::default_release)
            details += say_("Kafka {}, ", core::to_string(report_.kafka));
        page_.add(own.empty() ? report_.scenario : own, Tone::strong);
        page_.line(say_(" ({}seed {}, {})", details, report_.seed,
                        report_.virtual_time_ns < 0 ? seconds_text(report_.virtual_time_ns)
                                                    : value_text("_ns", report_.virtual_time_ns)),
                   Tone::dim);
        page_.gap();
    }

    void records() {
        constexpr std::size_t lines_max = 8;
        for (const std::string& line :
             account_lines(report_.account, report_.effects, say_.language(), lines_max))
            page_.line(line, Tone::strong);
        page_.gap();
        // The user of a real client needs to see that it was served.
        for (const ClientRow& row : report_.clients)
            if (row.is_real || report_.limited_history) add_client(row, say_, page_);
        page_.gap();
        for (const ClientRow& row : report_.clients)
            if (!row.stopped_by.empty() && !row.is_real)
                page_.line(say_("{} stopped with {}.", row.name, row.stopped_by));
    }

    void invariants() {
        for (const InvariantRow& row : report_.invariants) {
            if (row.status == Status::not_judged) ++unjudged_[reason(row.reason)];
            if (!row.first) continue;
            page_.line(say_(row.allowed ? msg("{} is violated at {}, as this scenario expects: {}.")
                                        : msg("The invariant {} is violated at {}: {}."),
                            row.name, seconds_text(row.first->time.ns), row.first->what),
                       row.allowed ? Tone::plain : Tone::bad);
        }
    }

    /// Why Kafka allows the violations that were found, if they all have one reason.
    std::string allowance(const CheckRow& row) const {
        const auto is_like_the_first = [&](const CheckRow::Kind& kind) {
            return !kind.promise.given && !kind.promise.because.empty() &&
                   kind.promise.because == row.kinds.front().promise.because;
        };
        if (row.kinds.empty() || !std::ranges::all_of(row.kinds, is_like_the_first)) return {};
        // One kind can have several clients, so it does not say whose setting that is.
        return say_("Kafka allows that, because {}.",
                    reason({.because = row.kinds.front().promise.because}));
    }

    void guarantee(const GuaranteeRow& row) {
        const std::string why = guarantee_reason(row, report_.account, say_.language());
        if (row.status == Status::held)
            return page_.line(
                say_("{} {}.", row.title(), guarantee_text(row, report_.account, say_.language())));
        if (row.status == Status::not_judged)
            return fails(say_("{} could not be judged: {}.", row.title(), why));
        fails(say_("{} is violated: {}.", row.title(), why));
        for (const GuaranteeRow::Cause& cause : row.causes)
            told_.insert(family_of(cause.accepted_by));
        if (row.causes.size() != 1) return;
        const auto counted =
            std::ranges::find(report_.checks, row.causes.front().accepted_by, &CheckRow::name);
        if (counted != report_.checks.end() && !allowance(*counted).empty())
            page_.line(allowance(*counted));
    }

    /// `2 duplicates in the log (such as shop/3)`.
    std::string violations(const CheckRow& row) const {
        std::string text = violations_text(row.name, row.found, say_.language());
        if (row.witnesses.empty() || row.witnesses.front().records.empty()) return text;
        return say_("{} ({}{})", text, row.found == 1 ? "" : say_("such as "),
                    row.witnesses.front().records.front());
    }

    /// `lost`, `dup` or `order`: the checks of a family mostly count the same incident.
    static std::string_view family_of(std::string_view check) {
        return check.substr(0, check.find('-'));
    }

    /// A harm that no line has named, and that nothing forbids.
    void allowed_harm(const CheckRow& row) {
        const std::string_view family = family_of(row.name);
        // A record that is polled again does no harm by that alone.
        if (row.found == 0 || row.status == Status::not_judged || row.name == Check::dup_delivery ||
            row.name == Check::lost_silent ||
            (family != "lost" && family != "dup" && family != "order") ||
            std::ranges::all_of(row.kinds, &CheckRow::Kind::follows) ||
            !told_.insert(family).second)
            return;
        const std::string why = allowance(row);
        page_.line(say_("{}.", violations(row)) + (why.empty() ? "" : say_.space() + why));
        if (family == "lost" && report_.guarantees.empty())
            page_.line(say_(
                "This scenario does not forbid that. To do so, expect guarantee: at-least-once."));
    }

    void check(const CheckRow& row) {
        std::string wanted = row.expected ? scenario::to_string(*row.expected) : "";
        if (row.scope) wanted = fmt::format("{{{}: {}}}", *row.scope, wanted);
        wanted = fmt::format("{}: {}", row.name, wanted);
        if (row.status == Status::not_judged) {
            if (row.holds)
                ++unjudged_[reason(row.reason)];
            else
                fails(
                    say_("{} could not be judged, because {}.", name_of(row), reason(row.reason)));
        } else if (row.expected && !row.holds) {
            fails(say_("{}, but the scenario expects {}.", violations(row), wanted));
        } else if (!row.holds) {
            fails(row.configured.given ? say_("{}. The settings should rule that out ({}).",
                                              violations(row), reason(row.promise))
                                       : say_("{}. Nothing that happened in this run allows that.",
                                              violations(row)));
        } else if (row.found > 0 && row.expected) {
            page_.line(say_("{}, as this scenario expects ({}).", violations(row), wanted));
        }
        if (row.found > 0 && (row.expected || !row.holds)) told_.insert(family_of(row.name));
    }

    void figure(const FigureRow& row) {
        const std::string wanted = scenario::to_string(row.expected);
        if (!row.is_judged)
            fails(say_("{} could not be judged, because nothing was measured.", name_of(row)));
        else if (!row.holds)
            fails(say_("{} is {}, but the scenario expects {}.", name_of(row), found_text(row),
                       wanted));
        // The account has the counts, and the table of comparisons has what is compared.
        else if (row.name.contains('.') && row.scope.empty())
            page_.line(say_("{} is {}, as this scenario expects ({}).", row.name, found_text(row),
                            wanted));
    }

    void fault(const FaultRow& row) {
        const std::string name =
            row.id.empty() ? fmt::format("{} ({})", row.fault, row.action) : row.id;
        if (row.vacuous())
            fails(say_(row.fired == 0 ? msg("Fault {} never fired, so it was not tested.")
                                      : msg("Fault {} affected nothing, so it was not tested."),
                       name));
        if (row.is_cut_short)
            fails(
                say_("Fault {} was cut short: the run settled before its `for` or `until`.", name));
    }

    const Report& report_;
    const Speech& say_;
    ReportPage& page_;
    std::map<std::string, std::int64_t> unjudged_;  // by reason; they do not fail the run
    std::set<std::string_view> told_;               // the families of checks that have a line
};

}  // namespace

void add_summary(const Report& report, const Speech& say, ReportPage& page) {
    Summary(report, say, page).write();
}

}  // namespace brokerscope::sim::report_page
