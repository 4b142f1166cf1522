// What a fault did, as a noun phrase.

#include "core/base/api_key.h"
#include "sim/experiment/explain/words.h"
#include "sim/scenario/forms.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

constexpr std::pair<std::string_view, Bilingual> action_words[] = {
    {"lose", {"the loss of {target}", "丢失 {target}"}},
    {"delay", {"a delay of {target}", "延迟 {target}"}},
    {"hold", {"a hold on {target}", "扣留 {target}"}},
    {"answer", {"the error {value} for {target}", "对 {target} 返回 {value}"}},
    {"cut", {"a network cut between {first} and {second}", "切断 {first} 与 {second} 之间的网络"}},
    {"partition",
     {"a network partition that separates {first} from {second}",
      "网络分区，把 {first} 与 {second} 隔开"}},
    {"one-way",
     {"a one-way network cut from {first} to {second}", "切断从 {first} 到 {second} 的单向网络"}},
    {"isolate", {"the isolation of {target}", "隔离 {target}"}},
    {"slow", {"a slow network between {first} and {second}", "{first} 与 {second} 之间的网络变慢"}},
    {"crash", {"a crash of {target}", "{target} 宕机"}},
    {"crash-at", {"a crash of {target} during a disk write", "{target} 在写磁盘时宕机"}},
    {"power-loss", {"a power loss on {target}", "{target} 断电"}},
    {"pause", {"a pause of {target}", "{target} 暂停"}},
    {"shutdown", {"a shutdown of {target}", "关闭 {target}"}},
    {"start", {"the start of {target}", "启动 {target}"}},
    {"elect", {"a leader election for {target}", "为 {target} 选举 Leader"}},
    {"disk.flush", {"a disk flush on {target}", "{target} 刷盘"}},
    {"disk.full", {"a full disk on {target}", "{target} 的磁盘写满"}},
    {"disk.slow",
     {"a disk on {target} that is {value} times slower", "{target} 的磁盘慢 {value} 倍"}},
    {"disk.error", {"a disk error on {target}", "{target} 的磁盘出错"}},
    {"disk.stall", {"a stalled disk on {target}", "{target} 的磁盘停滞"}},
    {"disk.lose-write", {"a lost disk write on {target}", "{target} 的磁盘丢失一次写入"}},
    {"disk.misdirect", {"a misdirected disk write on {target}", "{target} 的磁盘写错位置"}},
    {"disk.corrupt", {"a flipped bit on the disk of {target}", "{target} 的磁盘上一个比特翻转"}},
    {"cpu.slow",
     {"a CPU on {target} that is {value} times slower", "{target} 的 CPU 慢 {value} 倍"}},
    {"clock.skew", {"a clock error of {value} on {target}", "{target} 的时钟偏差 {value}"}},
    {"clock.forward", {"a wait of {target}", "等待 {target}"}},
    {"clock.drift", {"clock drift on {target}", "{target} 的时钟漂移"}},
    {"wipe", {"a disk wipe on {target}", "清空 {target} 的磁盘"}},
    {"reassign", {"a reassignment of {target}", "迁移 {target}"}},
    {"heal", {"the recovery from earlier faults", "从先前的故障中恢复"}},
    {"scale",
     {"a change in the number of {first} instances to {second}",
      "把 {first} 的实例数改为 {second}"}},
    {"create-topic", {"the creation of topic {target}", "创建主题 {target}"}},
    {"delete-topic", {"the deletion of topic {target}", "删除主题 {target}"}},
    {"add-partitions",
     {"the expansion of topic {first} to {second} partitions",
      "把主题 {first} 扩到 {second} 个分区"}},
    {"delete-records",
     {"the deletion of {first} below offset {second}",
      "删除 {first} 中偏移量 {second} 之前的消息"}},
    {"reset-offsets",
     {"an offset reset for group {first} in topic {second}",
      "重置组 {first} 在主题 {second} 上的偏移量"}},
    {"expire", {"an immediate timeout for {target}", "让 {target} 立即超时"}},
    {"set-quota", {"a quota for {target}", "给 {target} 设置配额"}},
    {"set-config", {"a configuration change of {target}", "修改 {target} 的配置"}},
    {"send", {"extra records from {target}", "{target} 额外发送消息"}},
};

const scenario::Action* action_called(const scenario::Action& action, std::string_view word) {
    const auto* choices = std::get_if<scenario::OneOf>(&action.what);
    if (choices == nullptr) return scenario::name_of(action) == word ? &action : nullptr;
    for (const scenario::Action& choice : choices->actions)
        if (const scenario::Action* found = action_called(choice, word)) return found;
    return nullptr;
}

std::vector<const scenario::NodeRefs*> nodes_of(const scenario::Action& action) {
    return std::visit(
        [](const auto& what) {
            std::vector<const scenario::NodeRefs*> sides;
            if constexpr (requires { what.node; }) sides = {&what.node};
            if constexpr (requires { what.b; }) sides = {&what.a, &what.b};
            if constexpr (requires { what.from; }) sides = {&what.from, &what.to};
            if constexpr (requires { what.sides; })
                for (const scenario::NodeRefs& side : what.sides) sides.push_back(&side);
            return sides;
        },
        action.what);
}

const scenario::MessageFilter* filter_of(const scenario::Action& action) {
    return std::visit(
        [](const auto& what) -> const scenario::MessageFilter* {
            if constexpr (requires { what.filter->fields; })
                return what.filter ? &*what.filter : nullptr;
            else
                return nullptr;
        },
        action.what);
}

std::string refs_text(const scenario::NodeRefs& refs, const Words& words) {
    std::vector<std::string> items;
    items.reserve(refs.size());
    for (const scenario::NodeRef& ref : refs) items.push_back(scenario::to_string(ref));
    return words.list(items);
}

std::vector<std::string> sides_of(const scenario::Action& action, const Words& words) {
    std::vector<std::string> sides;
    const std::vector<const scenario::NodeRefs*> all = nodes_of(action);
    sides.reserve(all.size());
    for (const scenario::NodeRefs* refs : all) {
        const std::string text = refs_text(*refs, words);
        sides.push_back(all.size() > 1 && refs->size() > 1 ? '[' + text + ']' : text);
    }
    return sides;
}

/// `Fetch responses from broker-1 to broker-2`.
std::string filter_text(const scenario::MessageFilter& filter, const Words& words) {
    std::string api, from, to;
    Bilingual kind = Bilingual{"messages", "报文"};
    for (const scenario::FieldCondition& field : filter.fields) {
        const auto* number = std::get_if<std::int64_t>(&field.value);
        const auto* nodes = std::get_if<scenario::NodeRefs>(&field.value);
        if (field.name == "api" && number != nullptr)
            api = std::string(core::to_string(static_cast<core::ApiKey>(*number))) + ' ';
        if (field.name == "kind" && number != nullptr)
            kind = static_cast<trace::Kind>(*number) == trace::Kind::request
                       ? Bilingual{"requests", "请求"}
                       : Bilingual{"responses", "响应"};
        if (field.name == "from" && nodes != nullptr)
            from = words.say({" from {nodes}", "（{nodes} 发出）"},
                             {{"nodes", refs_text(*nodes, words)}});
        if (field.name == "to" && nodes != nullptr)
            to = words.say({" to {nodes}", "（发往 {nodes}）"},
                           {{"nodes", refs_text(*nodes, words)}});
    }
    return api + words.say(kind) + from + to;
}

/// The parts of a fault's target, which the trace separates with commas outside parentheses.
std::vector<std::string> target_parts(std::string_view target) {
    std::vector<std::string> parts(1);
    int depth = 0;
    for (const char letter : target) {
        depth += (letter == '(' ? 1 : 0) - (letter == ')' ? 1 : 0);
        if (letter == ',' && depth == 0)
            parts.emplace_back();
        else if (letter != ' ' || !parts.back().empty())
            parts.back() += letter;
    }
    return parts;
}

/// Replaces each role of `action` in `text`, unless nobody had it.
void name_holders(std::string& text, const scenario::Action& action,
                  const Words::RoleHolders& holders, const Words& words) {
    for (const scenario::NodeRefs* refs : nodes_of(action))
        for (const scenario::NodeRef& ref : *refs) {
            const std::string role = scenario::to_string(ref);
            const std::size_t at = role.contains('(') ? text.find(role) : std::string::npos;
            if (at == std::string::npos) continue;
            if (const std::vector<std::string> nodes = holders(ref); !nodes.empty())
                text.replace(at, role.size(), words.list(nodes));
        }
}

/// The action's parameter that a reader needs: an error, a delay, a factor.
std::string parameter_of(const scenario::Action& action) {
    if (const auto* answer = std::get_if<scenario::Answer>(&action.what))
        return std::string(core::to_string(answer->error));
    if (const auto* skew = std::get_if<scenario::ClockSkew>(&action.what))
        return scenario::to_string(skew->by);
    if (const auto* cpu = std::get_if<scenario::CpuSlow>(&action.what))
        return std::to_string(cpu->factor);
    if (const auto* disk = std::get_if<scenario::DiskSlow>(&action.what))
        return std::to_string(disk->factor);
    return {};
}

}  // namespace

const scenario::Action* action_of(const trace::FaultFired& fired, const Words& words) {
    const scenario::Fault* fault = words.scenario.fault(fired.fault);
    return fault == nullptr ? nullptr
                            : action_called(fault->action, words.names.text(fired.action));
}

std::string Words::target(const scenario::Action* action) const {
    if (action == nullptr) return say({"messages", "报文"});
    if (const scenario::MessageFilter* filter = filter_of(*action))
        return filter_text(*filter, *this);
    const std::vector<std::string> sides = sides_of(*action, *this);
    return sides.empty() ? say({"messages", "报文"}) : list(sides);
}

std::string Words::action(const trace::FaultFired& fired, const RoleHolders& holders) const {
    const std::string word = name(fired.action);
    const scenario::Action* known = action_of(fired, *this);
    const std::string_view written = names.text(fired.target);
    std::vector<std::string> parts = target_parts(written);
    std::string whom = written.empty() ? target(known) : list(parts);
    // The message that triggered a fault is written as `Produce response`.
    if (written.ends_with(" request") || written.ends_with(" response"))
        whom =
            say(written.ends_with("request") ? Bilingual{"one {api} request", "一个 {api} 请求"}
                                             : Bilingual{"one {api} response", "一个 {api} 响应"},
                {{"api", written.substr(0, written.find(' '))}});
    if (written.empty() && known != nullptr && !nodes_of(*known).empty())
        parts = sides_of(*known, *this);
    if (known != nullptr && holders) {
        name_holders(whom, *known, holders, *this);
        for (std::string& part : parts) name_holders(part, *known, holders, *this);
    }
    const auto* move = known != nullptr ? std::get_if<scenario::Reassign>(&known->what) : nullptr;
    if (move != nullptr && move->replicas.empty())
        return say({"the cancellation of a reassignment of {target}", "取消 {target} 的迁移"},
                   {{"target", whom}});
    const auto* row =
        std::ranges::find(action_words, word, [](const auto& one) { return one.first; });
    return say(row != std::end(action_words)
                   ? row->second
                   : Bilingual{"{action} on {target}", "对 {target} 执行 {action}"},
               {{"action", word},
                {"target", whom},
                {"first", parts.front()},
                {"second", list({parts.begin() + 1, parts.end()})},
                {"value", known != nullptr ? parameter_of(*known) : "?"}});
}

}  // namespace brokerscope::sim::narrative
