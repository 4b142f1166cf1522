#include "sim/live/crash_test/problems.h"

#include "core/base/assert.h"
#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/live/crash_test/wording.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <algorithm>
#include <sstream>

namespace brokerscope::sim::crash_test {

namespace {

std::string list_of(const auto& names) {
    return core::printable(fmt::format("{}", fmt::join(names, ", ")));
}

std::string describe_calm_ending(const Outcome& outcome, const Spec& spec, const Speech& say) {
    const std::string program =
        core::printable(spec.command.empty() ? "/bin/sh" : spec.command.front());
    std::string text = say.fill("the program does not work without faults: {}.",
                                "程序在没有故障时也不能工作：{}。", describe_ending(outcome, say));
    switch (outcome.ending) {
        case Ending::cannot_start:
            return say.fill(
                "cannot start {}: {}. Give the path of an executable file, or put its "
                "interpreter first, as in `python3 app.py`.",
                "无法启动 {}：{}。请给出可执行文件的路径，或者先写解释器，例如 `python3 app.py`。",
                program, outcome.detail);
        case Ending::never_connects:
            text += say(
                " It must connect to the brokers in $KAFKA_BOOTSTRAP_SERVERS. If it reads another "
                "variable, add --env NAME={bootstrap}; for a fixed address, --port 9092.",
                "它必须连接 $KAFKA_BOOTSTRAP_SERVERS 中的 Broker。如果它读别的变量，请加上 --env "
                "NAME={bootstrap}；地址固定时用 --port 9092。");
            if (outcome.detail.empty())
                text +=
                    say(" If it starts slowly, raise --start-timeout. If it connects only when it "
                        "is called, add --ready.",
                        "如果它启动得慢，请调大 --start-timeout。如果它被调用时才连接，请加上 "
                        "--ready。");
            return text;
        case Ending::rejected:
            return say.fill("the program connects, but gets no further: {}",
                            "程序连上了，但无法继续：{}", outcome.detail);
        case Ending::stalled:
            return text + std::string(say(" If it is only slow, raise --patience.",
                                          "如果它只是慢，请调大 --patience。"));
        case Ending::never_idle:
            if (spec.checks.empty() && outcome.written_topics.size() > 1)
                return text + say.fill(
                                  " It writes to {}. If one of them gets periodic records, check "
                                  "only the others, with --at-least-once topic:NAME.",
                                  "它写入 {}。如果其中有定期写入的主题，请用 --at-least-once "
                                  "topic:NAME 只检查其余的。",
                                  list_of(outcome.written_topics));
            return text +
                   std::string(say(
                       " It must stop writing once its input is processed. If it only "
                       "needs longer, raise --budget.",
                       "处理完输入后它必须停止写入。如果它只是需要更多时间，请调大 --budget。"));
        case Ending::query_failed:
            return say.fill("the query fails without faults: {}", "没有故障时查询也失败：{}",
                            outcome.detail);
        case Ending::cannot_serve: return core::printable(outcome.detail);
        case Ending::defect:
            return fmt::format("internal error: {}. This is a bug in Brokerscope.",
                               core::printable(outcome.detail));
        default: return text;
    }
}

std::string describe_yield(const Outcome& run, const Items& items, const std::string& field,
                           const Speech& say) {
    std::string text =
        say.fill("{} in, {} out", "输入 {} 条，输出 {} 条", run.inputs.size(), items.size());
    if (field.empty()) return text;
    const auto rest = without_result(items, run.inputs, field);
    return rest.empty() ? text : text + ": " + describe(rest.front(), field, say);
}

}  // namespace

Problem problem_of(const Outcome& outcome, std::string output, const Spec& spec) {
    if (outcome.ending == Ending::hook_failed)
        return {outcome.detail +
                    (outcome.hook_output.empty() ? "" : "\n" + quoted_output(outcome.hook_output)),
                std::move(output)};
    return {describe_calm_ending(outcome, spec, Speech(spec.language)), std::move(output),
            outcome.ending == Ending::defect};
}

std::string describe_disagreement(const Difference& difference, const Outcome& first,
                                  const Outcome& second, const Speech& say) {
    std::string text =
        say.fill("two runs without faults differ in {}, so there is nothing to compare with.",
                 "两次没有故障的运行在 {} 上结果不同，所以没有可比较的基准。",
                 core::printable(difference.check.what));
    Items surplus = difference.unexpected;
    surplus.insert(surplus.end(), difference.duplicated.begin(), difference.duplicated.end());
    if (!difference.missing.empty())
        text += say.fill("\n  Only in the first:  {}", "\n  只在第一次：{}",
                         some_of(difference.missing));
    if (!surplus.empty())
        text += say.fill("\n  Only in the second: {}", "\n  只在第二次：{}", some_of(surplus));
    const std::string& what = difference.check.what;
    std::vector<std::string> checks;
    if (first.fields.contains(what) && second.fields.contains(what))
        for (const auto& field : first.fields.at(what))
            if (std::ranges::count(second.fields.at(what), field) > 0 && checks.size() < 4)
                checks.push_back(
                    core::shell_word(what.substr(0, what.find('#')) + "#" + field.first));
    if (!checks.empty())
        return text + say.fill("\nCompare a field that agrees in both runs: {}",
                               "\n请比较两次运行中一致的字段：{}", list_of(checks));
    return text +
           std::string(say("\nCompare something without times or random IDs, and reset outside "
                           "state with --setup. If the program was not finished, raise --settle.",
                           "\n请比较不含时间和随机 ID 的内容，并用 --setup "
                           "重置外部状态。如果程序还没做完，请调大 --settle。"));
}

std::string describe_unsteady_loss(const ResultCheck& check, const Outcome& first,
                                   const Outcome& second, const std::string& field,
                                   const Speech& say) {
    std::string text = say.fill(
        "without any fault, input records have no result in {}, and other ones in each run.",
        "没有故障时，有些输入消息在 {} 里就没有结果，而且每次运行都不同。",
        core::printable(check.what));
    for (const Outcome* run : {&first, &second})
        text += "\n  " + describe_yield(*run, run->results.at(check.what), field, say);
    return text + std::string(say("\nIf the program was not finished, raise --settle.",
                                  "\n如果程序还没做完，请调大 --settle。"));
}

std::string describe_lost_acks(const Outcome& run, const Speech& say) {
    std::string text(
        say("without any fault, the program loses records that a broker has acknowledged.",
            "没有故障时，程序就会丢失 Broker 已确认的消息。"));
    for (const auto& [what, items] : run.results)
        text += fmt::format("\n  {}: {}", core::printable(what),
                            describe_yield(run, items, matching_field(items, run.inputs), say));
    if (!run.is_idempotent) return text;
    return text +
           std::string(say("\nA broker drops a batch that has the sequence number of an earlier "
                           "one. Try a newer "
                           "version of the client library, or await each send before the next.",
                           "\nBroker "
                           "会丢弃序列号与之前批次相同的批次。请尝试更新的客户端库，或者等一次发送"
                           "完成后再发下一次。"));
}

std::string describe_leftovers(const ResultCheck& check, const Spec& spec) {
    const Speech say(spec.language);
    return say.fill(
        "{} gives its whole result before the program starts, so no trial could lose anything. "
        "State is left from an earlier run. {}",
        "程序启动之前，{} 就已给出全部结果，所以任何试验都不会丢数据。之前的运行留下了状态。{}",
        core::printable(check.what),
        spec.hooks.setup.empty() ? say("Reset it with --setup COMMAND, or keep it in {folder}.",
                                       "请用 --setup 重置它，或者把它放在 {folder} 里。")
                                 : say("--setup does not reset it.", "--setup 没有重置它。"));
}

std::string describe_emptiness(const ResultCheck* check, const Outcome& outcome, const Spec& spec) {
    const Speech say(spec.language);
    if (!outcome.skipped_topics.empty() && !outcome.baseline.has_input)
        return say.fill(
            "the program skipped the input: it starts at the end of {0}, without a lasting group. "
            "Give the input as --input {0}=FILE, which is written after its first Fetch.",
            "程序跳过了输入：它没有固定的消费者组，从 {0} 的末尾开始读。请用 --input {0}=FILE "
            "提供输入，它会在第一次 Fetch 之后写入。",
            core::printable(*outcome.skipped_topics.begin()));
    std::string text =
        check != nullptr
            ? say.fill("{} is empty without any fault, so no trial could fail.",
                       "没有故障时 {} 也是空的，所以任何试验都不会失败。",
                       core::printable(check->what))
            : std::string(
                  say("the program writes to no topic, so there is nothing to compare. Name its "
                      "results with --at-least-once or --exactly-once, such as 'cmd:cat out.txt'.",
                      "程序没有写入任何主题，所以没有可比较的结果。请用 --at-least-once 或 "
                      "--exactly-once 指定结果，例如 'cmd:cat out.txt'。"));
    if (!outcome.baseline.has_input && !outcome.groups.empty())
        text += say(" The program fetched no records: does the scenario or --input fill its topic?",
                    "程序没有读到任何消息：场景或 --input 是否向它的主题写入了消息？");
    else if (check != nullptr && check->is_topic() && !outcome.written_topics.empty())
        text += say.fill(
            " The program wrote to {}. To accept a record in either of two topics, write "
            "topic:A+B.",
            "程序写入的是 {}。要接受消息出现在两个主题之一，请写 topic:A+B。",
            list_of(outcome.written_topics));
    return text;
}

std::string describe_surroundings(const Outcome& outcome, const Spec& spec, bool is_as_typed) {
    const Speech say(spec.language);
    std::string text;
    for (const auto& [name, error] : outcome.proxy_errors)
        text += say.fill("\n--proxy {} cannot connect to {}: {}.", "\n--proxy {} 无法连接 {}：{}。",
                         name, core::printable(spec.proxies.at(name)), error);

    const std::string& setup = spec.hooks.setup;
    if (!setup.empty() && spec.cwd.empty() && !setup.contains("{folder}") &&
        !setup.contains("BROKERSCOPE_TRIAL"))
        text +=
            say("\n--setup runs in the project, but the program and the queries run in the "
                "trial's folder. To prepare files for them, start it with: cd {folder} &&",
                "\n--setup 在项目目录里运行，而程序和查询在试验目录里运行。要为它们准备文件，请以 "
                "cd {folder} && 开头。");

    ASSERT(spec.command.size() == spec.typed_command.size());
    // A word with a dot or a slash was most likely meant as a path.
    for (std::size_t i = 1; i < spec.command.size() && !is_as_typed; ++i)
        if (spec.command[i] != spec.typed_command[i] &&
            spec.typed_command[i].find_first_of("./") == std::string::npos)
            text += say.fill(
                "\nThe argument {} became the path {}, because that exists. With --cwd, arguments "
                "stay as typed.",
                "\n参数 {} 变成了路径 {}，因为它存在。使用 --cwd 时参数保持原样。",
                core::printable(spec.typed_command[i]), core::printable(spec.command[i]));
    return text;
}

std::string quoted_output(const std::string& lines) {
    std::string text;
    std::istringstream in(lines);
    for (std::string line; std::getline(in, line);)
        text += (text.empty() ? "  | " : "\n  | ") + line;
    return text;
}

}  // namespace brokerscope::sim::crash_test
