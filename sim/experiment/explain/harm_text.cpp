#include "sim/experiment/explain/harm_text.h"
#include "sim/scenario/forms.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/figure_text.h"
#include "sim/tell/report/report_text.h"

namespace brokerscope::sim::narrative {

namespace {

constexpr auto violation_words = std::to_array<std::pair<Check, Bilingual>>({
    {Check::lost_acked,
     {"{record} was acknowledged to {sender}, but cannot be read from {partition}",
      "{record} 已向 {sender} 确认，却无法从 {partition} 读到"}},
    {Check::lost_delivery,
     {"{record} was written to {partition} at offset {first}, but {who} skipped it without polling "
      "it",
      "{record} 已写到 {partition} 的偏移量 {first}，但{who} 没有拉取就跳过了它"}},
    {Check::lost_effect,
     {"{record} was written to {partition} at offset {first}, but {who} went past it without "
      "processing it",
      "{record} 已写到 {partition} 的偏移量 {first}，但{who} 没有处理就越过了它"}},
    {Check::lost_silent,
     {"{record} was lost, and no application saw an error",
      "{record} 丢失了，没有任何应用看到错误"}},
    {Check::lost_unheard,
     {"{record} cannot be read, and {sender} never reported a failure",
      "{record} 无法读到，而 {sender} 从未报告失败"}},
    {Check::dup_log,
     {"{record} was written more than once, at {places}", "{record} 被重复写入：{places}"}},
    {Check::dup_delivery,
     {"{record} was delivered to {who} more than once", "{record} 不止一次投递给了{who}"}},
    {Check::dup_effect,
     {"{record} was processed more than once by {who}", "{record} 被{who} 处理了不止一次"}},
    {Check::order_log,
     {"{record} was sent after {other}, but is ahead of it in {partition}",
      "{record} 比 {other} 晚发送，在 {partition} 中却排在它前面"}},
    {Check::order_key,
     {"{record} took effect before {other}, an earlier record with the same key",
      "{record} 比同一个键的更早消息 {other} 先生效"}},
    {Check::order_global,
     {"{record} took effect before {other}, which should have come first",
      "{record} 比本应在前的 {other} 先生效"}},
    {Check::inconsistent_offset,
     {"Clients saw both {record} and {other} at offset {first} of {partition}",
      "客户端在 {partition} 的偏移量 {first} 上既看到了 {record}，又看到了 {other}"}},
    {Check::phantom,
     {"{record} was polled from {partition}, although it was never sent there",
      "从 {partition} 拉取到了 {record}，但它从未发往那里"}},
    {Check::failed_but_visible,
     {"{sender} received a definite failure for {record}, but it is at {places}",
      "{sender} 被告知 {record} 没有写入，它却位于{places}"}},
    {Check::unseen,
     {"{record} is committed at offset {first} of {partition}, but {who} had not moved past it "
      "when the run ended",
      "{record} 已提交在 {partition} 的偏移量 {first}，但运行结束时{who} 的消费进度还没有越过它"}},
    {Check::divergent,
     {"The replicas of {partition} differ between offsets {first} and {last}",
      "{partition} 的各副本在偏移量 {first} 到 {last} 之间不一致"}},
    {Check::nonmonotonic_poll,
     {"A poll of {who} went back from offset {first} to {last} of {partition}",
      "{who} 的一次拉取从 {partition} 的偏移量 {first} 退回到了 {last}"}},
    {Check::poll_skip,
     {"A poll of {who} jumped from offset {first} to {last} of {partition}, and skipped {record}",
      "{who} 的一次拉取从 {partition} 的偏移量 {first} 跳到了 {last}，跳过了 {record}"}},
    {Check::commit_regress,
     {"The committed offset of {who} in {partition} went back from {first} to {last}",
      "{who} 在 {partition} 上已提交的偏移量从 {first} 退回到了 {last}"}},
    {Check::commit_ahead,
     {"Offset {last} of {partition} was committed for {who} before offset {first} was processed",
      "偏移量 {first} 还没有处理，{who} 就提交了 {partition} 的偏移量 {last}"}},
    {Check::ghost_effect,
     {"Of {record} and its database row, only one exists",
      "{record} 和它在数据库中的行只存在一个"}},
    {Check::aborted_read,
     {"{who} read {record} at offset {first} of {partition}, although its transaction was not "
      "committed",
      "{who} 在 {partition} 的偏移量 {first} 读到了 {record}，而它的事务并没有提交"}},
    {Check::dirty_read,
     {"{who} read {record} at offset {first} of {partition} while a transaction was still open "
      "there",
      "{who} 在 {partition} 的偏移量 {first} 读到了 {record}，而那里还有未结束的事务"}},
    {Check::torn_txn,
     {"The transaction of {sender} that holds {record} did not take effect as a whole",
      "{sender} 包含 {record} 的事务没有作为整体生效"}},
    {Check::txn_lost,
     {"{sender} was notified that its transaction with {record} was committed, but none of it can "
      "be read",
      "{sender} 得知包含 {record} 的事务已提交，但其中的消息一条也读不到"}},
    {Check::hung_txn,
     {"The transaction of {sender} that holds {record} was never finished",
      "{sender} 包含 {record} 的事务始终没有结束"}},
    {Check::eos_loop,
     {"For {record}, the results that {who} committed do not match its committed offset",
      "对于 {record}，{who} 已提交的结果与它已提交的偏移量不符"}},
    {Check::write_cycle,
     {"The transactions with {record} and {other} both committed, but their records interleave "
      "(G0)",
      "包含 {record} 和 {other} 的两个事务都已提交，但它们的消息相互交错（G0）"}},
    {Check::read_cycle,
     {"The transactions with {record} and {other} read each other's records (G1c)",
      "包含 {record} 和 {other} 的两个事务读到了对方的消息（G1c）"}},
});
static_assert(violation_words.size() == check_table.size());

constexpr std::pair<std::string_view, Bilingual> counted_words[] = {
    {"lost-acked", {"{n} lost", "丢失 {n} 条"}},
    {"lost-unheard", {"{n} dropped without notice", "{n} 条被悄悄丢弃"}},
    {"lost-effect", {"{n} never processed", "{n} 条从未处理"}},
    {"dup-log", {"{n} duplicate{s} in the log", "日志中有 {n} 条重复"}},
    {"dup-effect", {"{n} duplicate side effect{s}", "{n} 次重复的业务效果"}},
    {"order-log", {"{n} swapped pair{s}", "{n} 对顺序颠倒"}},
    {"repeated", {"{n} processed more than once", "{n} 条被重复处理"}},
    {"withdrawn", {"{n} processed although withdrawn", "{n} 条已撤回却被处理"}},
    {"failed", {"{n} failed send{s}", "{n} 次发送失败"}},
    {"stopped", {"{n} stopped application{s}", "{n} 个应用停止"}},
    {"waiting", {"{n} still waiting", "{n} 条仍在等待"}},
    {"unread", {"{n} removed unread", "{n} 条未读即被删除"}},
    {"stall", {"a stall of {n} for {who}", "{who} 停滞 {n}"}},
};

std::string violation_text(const cause::Harm& harm, const CheckRow::Seen& seen,
                           const Words& words) {
    const std::string record =
        seen.records.empty() ? words.say({"A record", "一条消息"}) : seen.records.front();
    std::vector<core::Offset> offsets;
    offsets.reserve(seen.offsets.size());
    for (const std::int64_t offset : seen.offsets) offsets.emplace_back(offset);
    const std::string partitions = seen.first_partition.empty()
                                       ? seen.partition
                                       : words.list({seen.first_partition, seen.partition});
    Bilingual pattern = std::ranges::find_if(violation_words, [&](const auto& row) {
                            return harm.name == row.first;
                        })->second;
    if (harm.name == Check::dup_effect && seen.consumer.empty())
        pattern = {"The side effect of {record} happened more than once",
                   "{record} 的业务效果发生了不止一次"};
    if (harm.name == Check::dup_log && seen.records.size() > 1)
        pattern = {"{partition} has one result twice: {other} is a duplicate of {record}",
                   "{partition} 中同一个处理结果出现了两次：{other} 是 {record} 的重复"};
    const std::string sender = record.substr(0, record.rfind('/'));
    if (harm.name == Check::lost_acked && words.setting(sender, "acks", "") == "0")
        pattern = {"{sender} counted {record} as sent, but it is not in {partition}",
                   "{sender} 把 {record} 算作已发送，但它不在 {partition} 中"};
    if (harm.name == Check::lost_unheard && words.scenario.is_real(sender))
        pattern = {
            "{record} is in no log, and a recording cannot show whether {sender} handled the "
            "failure",
            "{record} 不在任何日志中，从录制中看不出 {sender} 是否处理了这次失败"};
    return words.say(
        pattern,
        {{"record", record},
         {"other", seen.records.empty() ? record : seen.records.back()},
         {"sender", sender},
         {"partition", seen.partition.empty() ? words.say({"the log", "日志"}) : seen.partition},
         {"who", seen.consumer.empty() ? words.say({"a consumer", "消费者"})
                                       : words.consumer(seen.consumer)},
         {"first", offsets.empty() ? -1 : offsets.front().value},
         {"last", offsets.empty() ? -1 : offsets.back().value},
         {"places", words.say({"{offsets} of {partition}", " {partition} 的{offsets}"},
                              {{"offsets", words.offsets(offsets)}, {"partition", partitions}})}});
}

std::string stall_text(const cause::Stall& stall, const Words& words) {
    if (stall.lookups > 0)
        return words.say(
            {"{who} did not refresh its metadata: it sent {count} ListOffsets requests over "
             "{length} to the former leader {broker}, which responds with NOT_LEADER_OR_FOLLOWER",
             "{who} 没有刷新元数据：它在 {length} 内向前任 Leader {broker} 发送了 {count} 次 "
             "ListOffsets 请求，而后者会返回 NOT_LEADER_OR_FOLLOWER"},
            {{"who", stall.name},
             {"count", std::to_string(stall.lookups)},
             {"length", duration_text(stall.length())},
             {"broker", stall.former_leader}});
    constexpr Bilingual patterns[] = {
        {"Group {who} made no progress{where} for {length}",
         "消费者组 {who}{where} 有 {length} 没有进展"},
        {"{who} made no progress{where} for {length}", "{who}{where} 有 {length} 没有进展"},
        {"{who} completed no send{where} for {length}",
         "{who}{where} 有 {length} 没有完成任何发送"},
        {"{who} committed no record for {length}", "{who} 有 {length} 没有提交任何消息"}};
    return words.say(patterns[static_cast<std::size_t>(stall.subject)],
                     {{"who", stall.name},
                      {"length", duration_text(stall.length())},
                      {"where", stall.partition.empty()
                                    ? ""
                                    : words.say({" on {partition}", " 在 {partition} 上"},
                                                {{"partition", stall.partition}})}}) +
           words.say(stall.is_endless ? Bilingual{", from {from} until the run ended",
                                                  "（从 {from} 直到运行结束）"}
                                      : Bilingual{", from {from}", "（从 {from} 起）"},
                     {{"from", duration_text(stall.from - core::Instant{})}});
}

std::string account_harm_text(const cause::Harm& harm, const Report& report, const Words& words) {
    using Of = GuaranteeRow::Cause::Kind;
    using Flaw = EffectEntry::Flaw;
    const std::vector<Flaw> flaws = flaws_of(harm, report);
    const auto flaw = std::ranges::find_if(flaws, [&](const Flaw& one) {
        return one.end == harm.end &&
               (!harm.effect.empty() || report.account[one.entry].reader == harm.who);
    });
    ASSERT(flaw != flaws.end(), "a harm from the account is in the account");
    constexpr std::array kinds{Of::records,    Of::stale_keys, Of::stale_end,
                               Of::split_keys, Of::late,       Of::late};
    GuaranteeRow::Cause cause{.kind = kinds[std::to_underlying(flaw->kind)],
                              .entry = flaw->entry,
                              .end = harm.end,
                              .records = flaw->records};
    for (const EffectEntry& effect : report.effects)
        if (!harm.effect.empty() && effect.sum.effect == harm.effect) {
            cause.shared = effect.sum;
            cause.readers = effect.readers;
        }
    std::string text = guarantee_reason({.status = Status::violated, .causes = {cause}},
                                        report.account, words.language);
    if (class_of(harm.end) != RecordClass::waiting) return text;
    return words.say(
        {"After {time}: {text}", "{time} 之后：{text}"},
        {{"time", duration_text(core::Duration{report.virtual_time_ns})}, {"text", text}});
}

std::string failures_text(const cause::Harm& harm, const CheckRow::Seen& seen, const Words& words) {
    if (seen.records.empty()) return counted_text(harm, harm.amount, words);
    return words.say(
        harm.amount == 1
            ? Bilingual{"The send of {record} failed with {error}", "{record} 发送失败：{error}"}
            : Bilingual{"{count} sends failed, such as that of {record} with {error}",
                        "{count} 次发送失败，例如 {record}：{error}"},
        {{"record", seen.records.front()}, {"count", harm.amount}, {"error", harm.reason}});
}

}  // namespace

std::string amount_text(const cause::Harm& harm, std::int64_t value) {
    const bool is_time =
        harm.kind == cause::Harm::Kind::stall || harm.is_latency() ||
        (harm.expected && harm.expected->unit == scenario::Comparison::Unit::nanoseconds);
    return is_time ? duration_text(core::Duration{value}) : std::to_string(value);
}

std::string counted_text(const cause::Harm& harm, std::int64_t value, const Words& words) {
    const auto* row =
        std::ranges::find(counted_words, harm.name, [](const auto& one) { return one.first; });
    return words.say(
        row != std::end(counted_words) ? row->second : Bilingual{"{name} {n}", "{name} 为 {n}"},
        {{"n", amount_text(harm, value)},
         {"s", value == 1 ? "" : "s"},
         {"name", harm.name},
         {"who", harm.who}});
}

std::string harm_text(const cause::Harm& harm, const cause::Outcome& outcome,
                      const CheckRow::Seen& seen, const Words& words) {
    using enum cause::Harm::Kind;
    const Report& report = outcome.report;
    const auto broken = std::ranges::find(report.invariants, harm.name, &InvariantRow::name);
    const Arguments arguments{
        {"who", harm.who}, {"error", harm.reason}, {"kind", harm.name}, {"count", harm.amount}};
    switch (harm.kind) {
        case check: return violation_text(harm, seen, words);
        case stall: return stall_text(harm.stall, words);
        case records:
        case keys: return account_harm_text(harm, report, words);
        case failed_sends: return failures_text(harm, seen, words);
        case not_reached:
            return words.say({"The scenario expects a {kind} event, but none occurred",
                              "场景预期出现 {kind} 事件，但它没有发生"},
                             arguments);
        case stopped:
            return words.say(
                harm.reason == "APPLICATION_ERROR"
                    ? Bilingual{"{who} stopped at a record that it could not process",
                                "{who} 遇到无法处理的消息而停止"}
                    : Bilingual{"{who} stopped with {error}", "{who} 因 {error} 而停止"},
                arguments);
        case errors:
            return words.say(
                std::ranges::find(outcome.errors, harm.reason, &cause::RepeatedError::name)
                        ->is_request
                    ? Bilingual{"{who} sent {count} {error} requests, and got no further",
                                "{who} 发送了 {count} 次 {error} 请求，始终没有进展"}
                    : Bilingual{"{who} got {error} {count} times", "{who} 收到 {count} 次 {error}"},
                arguments);
        case not_judged: {
            const CheckRow* row = row_of(harm, report);
            return words.say({"{check} was not judged: {reason}", "无法判定 {check}：{reason}"},
                             {{"check", harm.name},
                              {"reason", in_words(row != nullptr ? row->reason : broken->reason,
                                                  words.language)}});
        }
        case invariant: {
            const Break first = broken->first.value_or(Break{});
            return words.say({"The invariant {invariant} was violated at {time}: {what}",
                              "不变量 {invariant} 在 {time} 被违反：{what}"},
                             {{"invariant", harm.name},
                              {"time", duration_text(first.time - core::Instant{})},
                              {"what", first.what}});
        }
        case figure: break;
    }
    const auto metric = std::ranges::find(report.metrics, harm.name,
                                          [](const auto& one) { return plain(one.first); });
    return words.say(
        harm.fails_run ? Bilingual{"{name} is {value}, but the scenario expects {expected}",
                                   "{name} 是 {value}，而场景预期 {expected}"}
                       : Bilingual{"{name} is {value}", "{name} 是 {value}"},
        {{"name", harm.name + words.aside(harm.scope)},
         {"value", !value_of(harm, outcome)         ? words.say({"not measured", "未测得"})
                   : metric != report.metrics.end() ? value_text(metric->first, harm.amount)
                                                    : amount_text(harm, harm.amount)},
         {"expected", harm.expected ? scenario::to_string(*harm.expected) : ""}});
}

std::string no_harm_text(const Report& report, std::string_view check, const Words& words) {
    constexpr std::pair<std::string_view, Bilingual> answers[] = {
        {"failed", {"No send failed", "没有发送失败"}},
        {"stopped", {"No application stopped with an error", "没有应用因错误而停止"}},
        {"unread", {"No record was deleted unread", "没有消息未读就被删除"}},
        {"stall", {"No client or partition stalled", "没有客户端或分区停滞"}},
        {"vacuous", {"Every fault had an effect", "每个故障都产生了影响"}},
        {"waiting", {"No record is known to be stuck", "没有发现卡住的消息"}},
        {"errors", {"No write, commit or transaction was rejected", "没有写入、提交或事务被拒绝"}}};
    for (const auto& [name, answer] : answers)
        if (name == check) return words.say(answer);
    if (!check.empty())
        return words.say({"{check} found no violation", "{check} 没有发现违例"},
                         {{"check", check}});
    for (const GuaranteeRow& row : report.guarantees)
        if (row.status != Status::held)
            return row.name + " " + guarantee_text(row, report.account, words.language);
    if (report.verdict == RunVerdict::incomplete)
        return words.say({"Nothing had gone wrong when the run was stopped early",
                          "运行被提前停止时，还没有出现问题"});
    if (report.verdict != RunVerdict::as_expected) return to_line(report, words.language);
    return words.say(
        {"Nothing went wrong in this run: no check or invariant was violated, no send failed, and "
         "nothing stalled for long",
         "这次运行没有出问题：没有检查或不变量被违反，没有发送失败，也没有长时间停滞"});
}

std::string life_text(Moments life, const std::string& record, const Words& words) {
    std::vector<std::string> pollers;
    for (const Moment& one : life)
        if (one.is<trace::RecordPolled>() && !contains(pollers, words.name(one.client)))
            pollers.push_back(words.name(one.client));
    if (first<trace::RecordSent>(life) == nullptr)
        return words.say(
            {"{record} never reached a producer's buffer", "{record} 从未进入生产者的缓冲区"},
            {{"record", record}});
    const Speech say(words.language);
    return say.fill(
        "{} was written {}, {}, and polled by {}", "{} 写入 {}，{}，poll 到它的消费者：{}", record,
        say.times(std::ranges::count_if(life, &Moment::is_write)),
        first<trace::BatchAcknowledged>(life) != nullptr ? say("acknowledged", "已确认")
                                                         : say("not acknowledged", "未确认"),
        pollers.empty() ? std::string(say("no consumer", "无")) : words.list(pollers));
}

}  // namespace brokerscope::sim::narrative
