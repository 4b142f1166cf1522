// Which record the callout is about, its answer, and the rerun with its fix. See controls.h.

#include "sim/scenario/format/forms.h"
#include "sim/screen/sandbox/controls/commands.h"
#include "sim/screen/sandbox/controls/controls.h"
#include "sim/screen/sandbox/controls/staging.h"
#include "sim/screen/sandbox/controls/words.h"
#include "sim/screen/sandbox/model/start_settings.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::sandbox {

namespace {

/// An answer reruns everything several times. Beyond this it waits for the user to ask.
constexpr std::uint64_t events_of_a_short_run = 12'000;
/// A callout is not replaced by related harm for this long.
constexpr core::Duration reading_time = core::seconds(15);

}  // namespace

const Harm* Controls::shown_harm() const { return sandbox::shown_harm(state_, sandbox_); }

ShownRecord Controls::about(const Harm& harm) const {
    return {.name = sandbox_.run().name_of(harm.record),
            .harm = harm.kind,
            .is_explained =
                !state_.preferences.is_slide && sandbox_.run().events() <= events_of_a_short_run};
}

/// A record that is processed twice may be in the log twice, which has the direct fix.
ShownRecord Controls::about_cause_of(const Harm& harm) const {
    for (const Harm& one : sandbox_.account().harms())
        if (harm.is_duplicate() && one.kind == Harm::Kind::written_twice &&
            one.record == harm.record)
            return about(one);
    return about(harm);
}

/// New harm gets the callout, unless it only follows from the harm that has it.
void Controls::notice_harm() {
    if (sandbox_.is_catching_up()) return;
    const auto harms = sandbox_.account().harms();
    const Harm* found = nullptr;
    for (const Harm& harm :
         std::span(std::ranges::upper_bound(harms, known_until_, {}, &Harm::time), harms.end()))
        if (noticed_.emplace(sandbox_.run().name_of(harm.record), harm.kind).second &&
            found == nullptr)
            found = &harm;
    if (found == nullptr || std::holds_alternative<Searching>(state_.subject)) return;
    if (const auto* trial = std::get_if<Retrial>(&state_.subject);
        trial != nullptr && sandbox_.now() < trial->until + reading_time)
        return;
    if (const Harm* shown = shown_harm(); shown != nullptr &&
                                          found->time - shown->time < reading_time &&
                                          (shown->is_loss() || !found->is_loss()))
        return;
    state_.subject = about_cause_of(*found);
    // The harmed record must be on the board.
    if (state_.zoom != found->partition.index) state_.zoom.reset();
}

void Controls::forget_subject() {
    known_until_ = sandbox_.now();
    noticed_.clear();
    if (!std::holds_alternative<Searching>(state_.subject)) state_.subject = {};
}

void Controls::show(ShownRecord record) {
    turn_to(record);
    // The answer stays, since it took a while.
    if (const ShownRecord* shown = state_.shown_record();
        shown == nullptr || !shown->is_about_same(record))
        state_.subject = std::move(record);
}

void Controls::turn_to(const ShownRecord& record) {
    const LiveAccount::Record known = sandbox_.account().record(sandbox_.run().id_of(record.name));
    if (state_.zoom) state_.zoom = std::max(known.partition, 0);
    const std::vector<Topic>& topics = sandbox_.deployment().topics();
    if (const auto topic = std::ranges::find(topics, known.topic, &Topic::name);
        topic != topics.end())
        state_.topic = static_cast<std::size_t>(topic - topics.begin());
}

void Controls::show_card(std::string_view name) {
    const std::optional<scenario::RecordName> parsed = scenario::parse_record(name);
    if (!parsed) return;
    const RecordId record = sandbox_.run().id_of(*parsed);
    for (const Harm& harm : sandbox_.account().harms() | std::views::reverse)
        if (harm.record == record) return show(about(harm));
    if (sandbox_.account().term_of(record)) show({*parsed});
}

/// Each press goes to the record before the one that is shown, starting with the latest.
void Controls::show_score(Score score) {
    const LiveAccount& account = sandbox_.account();
    const Playthrough& run = sandbox_.run();
    std::vector<std::pair<RecordId, const Harm*>> counted;
    if (score == Score::lost || score == Score::duplicated || score == Score::out_of_order) {
        std::set<std::pair<RecordId, Harm::Kind>> seen;
        for (const Harm& harm : account.harms())
            if (score_of(harm.kind) == score && seen.emplace(harm.record, harm.kind).second)
                counted.emplace_back(harm.record, &harm);
    } else {
        for (const RecordId record :
             account.records_in(score == Score::acked ? Score::sent : score))
            if (score != Score::acked || run.is_acked(record))
                counted.emplace_back(record, nullptr);
    }
    if (counted.empty()) return;
    const ShownRecord* shown = state_.shown_record();
    const auto at =
        shown == nullptr
            ? counted.end()
            : std::ranges::find(counted, std::pair(run.id_of(shown->name), shown_harm()));
    const auto [record, harm] = at == counted.begin() ? counted.back() : *std::prev(at);
    show(harm != nullptr ? about(*harm) : ShownRecord{run.name_of(record)});
}

/// Also shows the partition's latest loss, or else its latest harm.
void Controls::zoom_to(int partition) {
    state_.zoom = partition;
    const Topic& topic = sandbox_.deployment().topics()[shown_topic(sandbox_.deployment(), state_)];
    const auto is_here = [&](const Harm& one) {
        return one.partition.index == partition &&
               sandbox_.run().view().names().text(one.partition.topic) == topic.name;
    };
    const Harm* shown = shown_harm();
    if (shown != nullptr && is_here(*shown)) return;
    if (focus()) state_.subject = {};
    const Harm* latest = nullptr;
    for (const Harm& harm : sandbox_.account().harms())
        if (is_here(harm) && (latest == nullptr || harm.is_loss() || !latest->is_loss()))
            latest = &harm;
    if (latest != nullptr) state_.subject = about(*latest);
}

bool Controls::press_answer(std::string_view id) {
    if (const auto harms = sandbox_.account().harms(); id == "next-problem" && !harms.empty()) {
        show(about_cause_of(harms.front()));
        return true;
    }
    auto* shown = std::get_if<ShownRecord>(&state_.subject);
    if (shown == nullptr) return false;
    if (id == "remedy") try_fix();
    if (id == "find-fix") shown->is_explained = shown->is_asked = shown->harm.has_value();
    return id == "remedy" || id == "find-fix";
}

void Controls::try_fix() {
    const ShownRecord* shown = state_.shown_record();
    if (shown == nullptr || !shown->harm || !shown->answer || !shown->answer->fix) return;
    const Diagnosis& answer = *shown->answer;
    auto fixed = with_settings(sandbox_.script(), answer.fix->settings, shown->language);
    if (!fixed) return;
    const core::Instant asked = sandbox_.now();
    const core::Instant last = answer.steps.empty() ? asked : answer.steps.back().time;
    // An earlier step, such as a new partition, is not worth the wait.
    core::Instant first = last;
    for (const PlainAnswer::Step& step : answer.steps)
        if (last - step.time <= reading_time) first = std::min(first, step.time);
    const Retrial trial{name_of(*answer.fix, Speech(shown->language)), score_of(*shown->harm),
                        std::max(asked, last + core::seconds(5))};
    baseline_ = sandbox_.shared_run();
    sandbox_.replace(*std::move(fixed), std::max(first - lead_in, core::Instant{}),
                     sandbox_.live());
    forget_subject();
    state_.subject = trial;
    sandbox_.run().play();
}

void Controls::follow_baseline() {
    constexpr std::uint64_t events_per_frame = 20'000;
    auto* trial = std::get_if<Retrial>(&state_.subject);
    if (trial == nullptr) return baseline_.reset();
    trial->without.reset();
    // Until the replay has caught up, that run is still on the stage.
    if (sandbox_.is_catching_up() || sandbox_.now() < trial->until) return;
    baseline_->let_account_lag(sandbox_.run().playing());
    if (baseline_->go_to(sandbox_.now(), events_per_frame))
        trial->without = baseline_->account(sandbox_.deployment().removed_groups()).scores();
}

}  // namespace brokerscope::sim::sandbox
