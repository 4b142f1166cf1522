// What would have prevented a finding: the promise that the configuration does not give, the
// variants of the same story that do without, and what the setting in question does.

#include "sim/tell/explain/explanation_parts.h"

#include "sim/judge/guarantee/because.h"
#include "sim/scenario/check_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

using scenario::Scenario;

/// What one scenario has that another has not, as short texts.
class Differences {
public:
    explicit Differences(std::string_view language) : chinese_(language == "zh") {}

    std::vector<std::string> between(const Scenario& was, const Scenario& is) && {
        settings(was.cluster.config, is.cluster.config, "");
        for (const scenario::Topic& topic : is.cluster.topics)
            if (const scenario::Topic* before = was.topic(topic.name)) topics(*before, topic);
        for (const scenario::Client& client : is.clients)
            if (const scenario::Client* before = was.client(client.id))
                clients(*before, client);
            else
                add("with {}", "有 {}", client.id);
        for (const scenario::Client& client : was.clients)
            if (is.client(client.id) == nullptr) add("without {}", "没有 {}", client.id);
        if (was.cluster.fixes != is.cluster.fixes) add("another age of Kafka", "Kafka 的年代不同");
        if (!(was.faults == is.faults)) add("other faults", "故障不同");
        return std::move(found_);
    }

private:
    template <class... Values>
    void add(std::string_view english, std::string_view chinese, const Values&... values) {
        found_.push_back(fmt::format(fmt::runtime(chinese_ ? chinese : english), values...));
    }

    void settings(const scenario::Settings& was, const scenario::Settings& is,
                  std::string_view whose) {
        const std::string prefix = whose.empty() ? "" : fmt::format("{} ", whose);
        for (const auto& [key, value] : is) {
            const auto at = was.find(key);
            if (at == was.end() || at->second != value)
                add("{}{}={}", "{}{}={}", prefix, key, value);
        }
        for (const auto& [key, value] : was)
            if (!is.contains(key)) add("{}{} not set", "{}不设 {}", prefix, key);
    }

    void topics(const scenario::Topic& was, const scenario::Topic& is) {
        settings(was.config, is.config, is.name);
        if (was.partitions == is.partitions) return;
        if (is.partitions == 1)
            add("{} has 1 partition", "{} 只有 1 个分区", is.name);
        else
            add("{} has {} partitions", "{} 有 {} 个分区", is.name, is.partitions);
    }

    void clients(const scenario::Client& was, const scenario::Client& is) {
        if (was.producer && is.producer) {
            settings(was.producer->config, is.producer->config, is.id);
            if (was.producer->on_failure != is.producer->on_failure)
                add("{} on.failure: {}", "{} on.failure: {}", is.id,
                    word_of(is.producer->on_failure));
            if (was.producer->close_timeout != is.producer->close_timeout)
                add("{} gives close() {}", "{} 给 close() 的时间：{}", is.id,
                    is.producer->close_timeout ? scenario::to_string(*is.producer->close_timeout)
                                               : std::string(chinese_ ? "不限" : "no limit"));
            if (was.producer->send != is.producer->send)
                add("what {} sends", "{} 发送的内容", is.id);
        }
        if (!was.consumer || !is.consumer) return;
        settings(was.consumer->config, is.consumer->config, is.id);
        if (was.consumer->seek != is.consumer->seek) add("where {} begins", "{} 从哪里读起", is.id);
        const scenario::Process& before = was.consumer->process;
        const scenario::Process& process = is.consumer->process;
        if (before.commit != process.commit) add("how {} commits", "{} 提交的方式", is.id);
        if (before.on_error != process.on_error)
            add("what {} does after a failure", "{} 处理失败后的做法", is.id);
        if (was.profile != is.profile) add("{} uses {}", "{} 使用 {}", is.id, is.profile);
        if (before.threads != process.threads && process.threads == 1)
            add("{} has 1 worker", "{} 只有 1 个线程", is.id);
        else if (before.threads != process.threads)
            add("{} has {} workers", "{} 有 {} 个线程", is.id, process.threads);
        else if (before.threads_by != process.threads_by &&
                 process.threads_by == scenario::ThreadsBy::key)
            add("{} gives records to workers by key", "{} 按键把消息分给线程", is.id);
        else if (before.threads_by != process.threads_by)
            add("{} gives records to workers by partition", "{} 按分区把消息分给线程", is.id);
    }

    static std::string_view word_of(scenario::OnFailure what) {
        constexpr std::string_view words[] = {"alarm", "ignore", "stop", "resend"};
        return words[static_cast<std::size_t>(what)];
    }

    bool chinese_;
    std::vector<std::string> found_;
};

/// Must this check find nothing there?
bool expects_nothing(const Scenario& variant, std::string_view check) {
    bool named = false;
    for (const scenario::Expectation& expectation : variant.expect.checks) {
        if (expectation.name != check) continue;
        named = true;
        const scenario::Comparison& must = expectation.must;
        const bool zero =
            must.value == 0 && (must.relation == scenario::Comparison::Relation::equal ||
                                must.relation == scenario::Comparison::Relation::at_most);
        if (!zero) return false;
    }
    return named || promises_of(variant).at(check).given;
}

struct Advice {
    std::string_view because;  ///< one of sim/judge/guarantee/because.h
    Phrase phrase;
    bool is_setting = true;  ///< it can be tried out, and then is
};
constexpr Advice advices[] = {
    {because::no_idempotence, Phrase::advice_idempotence},
    {because::several_in_flight, Phrase::advice_idempotence},
    {because::several_in_flight, Phrase::advice_in_flight},
    {because::acks_one, Phrase::advice_acks_all},
    {because::min_isr_of_one, Phrase::advice_min_isr},
    {because::unclean_election_enabled, Phrase::advice_unclean},
    {because::unclean_election, Phrase::advice_unclean},
    {because::application_ignores_failures, Phrase::advice_listen},
    {because::application_resends, Phrase::advice_application_resend, false},
    {because::application_resends_after_restart, Phrase::advice_application_resend, false},
    {because::workers_share_key, Phrase::advice_one_worker},
    {because::several_producers, Phrase::advice_partitions, false},
    {because::several_partitions, Phrase::advice_partitions, false},
    {because::several_workers, Phrase::advice_partitions, false},
    {because::commits_before_processing, Phrase::advice_after},
    {because::commits_after_processing, Phrase::advice_before, false},
    {because::commits_past_unfinished, Phrase::advice_contiguous},
    {because::library_commits_polled, Phrase::advice_own_commit},
    {because::tombstones_expire, Phrase::advice_deletions, false},
    {because::deleted_before_read, Phrase::advice_retention, false},
};

/// Does the reason against the promise say how this record came to be missed? One that can still be
/// read, that its log let go, or that lies there damaged, was not lost with a disk or a leader.
bool is_to_the_point(const Finding& finding, const Promise& promise) {
    constexpr std::string_view of_logs[] = {because::min_isr_of_one,
                                            because::acks_one,
                                            because::too_many_disks_lost,
                                            because::unclean_election,
                                            because::without_replication_fix,
                                            because::unclean_election_enabled,
                                            because::one_replica};
    const bool was_kept = !finding.story.records.empty() &&
                          (!finding.story.records.front().readable.empty() ||
                           finding.story.records.front().removed || !finding.story.flipped.empty());
    return !finding.row.name.starts_with("lost-") || !was_kept ||
           std::ranges::find(of_logs, promise.because) == std::end(of_logs);
}

/// The check whose promise covers this one, where no setting promises it by itself.
std::string_view root_of(std::string_view check, const Report& report) {
    const auto found = [&](Check other) {
        return std::ranges::any_of(
            report.checks, [&](const CheckRow& row) { return row.name == other && row.found > 0; });
    };
    if (check == Check::dup_effect && found(Check::dup_log)) return check_name(Check::dup_log);
    if (check == Check::lost_silent && found(Check::lost_acked))
        return check_name(Check::lost_acked);
    if (check == Check::lost_silent && found(Check::lost_unheard))
        return check_name(Check::lost_unheard);
    return check;
}

}  // namespace

std::vector<Sentence> preventions(const Explainable& what, const Finding& finding,
                                  const Wording& words) {
    std::vector<Sentence> sentences;
    const auto say = [&](Phrase phrase, const Values& values) {
        sentences.push_back({.text = words.say(phrase, values)});
    };
    const std::string root(root_of(finding.row.name, what.report));
    // As it was judged: what happened may have taken a promise back.
    const auto row = std::ranges::find(what.report.checks, root, &CheckRow::name);
    const Promise promise =
        row != what.report.checks.end() ? row->promise : promises_of(what.scenario).at(root);
    if (promise.given || is_to_the_point(finding, promise))
        say(promise.given ? Phrase::promised_and_broken : Phrase::not_promised,
            {{"check", root}, {"because", in_words(promise, words.language)}});
    const Tried tried = try_remedies(what, finding, words);
    // Real programs cannot be run again with other settings.
    const bool can_try = what.try_out && !what.scenario.came.outside;
    for (const Advice& advice : advices)
        if (advice.because == promise.because && (!advice.is_setting || !can_try))
            say(advice.phrase, {});
    sentences.insert(sentences.end(), tried.good.begin(), tried.good.end());
    for (const Scenario& variant : what.variants) {
        if (variant.variant == what.scenario.variant) continue;
        if (!expects_nothing(variant, finding.row.name)) continue;
        const auto changes = Differences(words.language).between(what.scenario, variant);
        // Without the fault nothing had to be prevented.
        if (changes.size() == 1 && !(variant.faults == what.scenario.faults)) continue;
        const auto info =
            std::ranges::find(variant.variants, variant.variant, &scenario::VariantInfo::name);
        const std::string title =
            info == variant.variants.end() || info->title.in(words.language).empty()
                ? ""
                : words.say(Phrase::word_titled, {{"title", info->title.in(words.language)}});
        const std::string rest =
            changes.empty()
                ? words.say(Phrase::word_stop, {})
                : words.say(Phrase::variant_changes,
                            {{"changes",
                              fmt::format("{}", fmt::join(changes,
                                                          words.language == "zh" ? "；" : "; "))}});
        say(variant.variant.empty() ? Phrase::story_prevents : Phrase::variant_prevents,
            {{"variant", variant.variant},
             {"title", title},
             {"check", finding.row.name},
             {"changes", rest}});
    }
    return sentences;
}

}  // namespace brokerscope::sim
