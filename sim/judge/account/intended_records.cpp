#include "sim/judge/account/intended_records.h"

#include "sim/judge/check/emitted_records.h"
#include "sim/judge/guarantee/terms.h"
#include "sim/scenario/read/limits.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

/// What is left of a client's script for one topic.
struct Planned {
    std::int64_t left = 0;
    bool is_open = false;  ///< it may send any number more
};
using SendPlan = std::map<std::string_view, Planned>;

void add_to_plan(SendPlan& plan, const scenario::Send& send, std::int64_t times) {
    Planned& planned = plan[send.topic];
    // Without an interval, only the speed of the cluster decides how many fit before `to`.
    if (send.count == INT64_MAX && (!send.to || send.every == core::Duration{}))
        planned.is_open = true;
    else
        planned.left += times * (send.to ? scenario::planned_records(send, *send.to) : send.count);
}

SendPlan plan_of(const scenario::Scenario& scenario, const scenario::Client& client,
                 std::span<const FaultRow> faults) {
    SendPlan plan;
    if (!client.producer || client.is_real()) return plan;
    for (const scenario::Send& send : client.producer->send) add_to_plan(plan, send, 1);
    for (const FaultRow& row : faults) {
        const scenario::Fault* fault = scenario.fault(row.fault);
        if (fault == nullptr || row.processes == 0) continue;
        may_be(fault->action, [&](const scenario::Action& action) {
            const auto* more = std::get_if<scenario::SendMore>(&action.what);
            if (more == nullptr || scenario.node_called(more->client) != client.id) return false;
            if (&action == &fault->action)
                add_to_plan(plan, more->entry, row.processes);
            else
                plan[more->entry.topic].is_open = true;  // one of several choices
            return false;
        });
    }
    return plan;
}

class IntentFinder {
public:
    IntentFinder(const Evidence& evidence, const SendEnds& ends)
        : evidence_(evidence), history_(evidence.history), ends_(ends) {
        found_.by_partition.resize(history_.partitions().size());
        std::set<std::pair<trace::Name, RecordSlot>> calls;
        for (const CalledEffect& call : history_.called_effects())
            if (!calls.emplace(call.effect, call.record).second) called_again_.insert(call.record);
    }

    /// `index` is empty if the trace has no record of this client.
    void add_client(const scenario::Client& client, std::optional<ClientIndex> index,
                    SendPlan plan) {
        const std::set<std::int64_t> in_rows = add_rows(client, plan);
        std::vector<RecordSlot> without_topic;
        std::vector<Planned*> by_partition(history_.partitions().size());
        const std::int64_t count = index ? std::ssize(history_.clients()[*index].records) : 0;
        for (RecordSlot record{index.value_or(0), 1}; record.n <= count; ++record.n) {
            const RecordState& state = history_.state(record);
            if (client.consumer && history_.origin(record) != record) {
                add_attempt(record, client);
            } else if (state.batched) {
                Planned*& planned = by_partition[state.partition];
                if (planned == nullptr) planned = &plan[topic_of(state.partition)];
                --planned->left;
                add_batched(record);
            } else if (state.called) {
                --plan[""].left;
                add_unbatched(
                    "", called_again_.contains(record) ? RecordEnd::repeated : ends_.of(record),
                    record);
            } else if (!in_rows.contains(record.n) && ends_.of(record) != RecordEnd::unsent) {
                without_topic.push_back(record);
            }
        }
        add_rest(client.id, plan, without_topic);
    }

    IntendedRecords finish() && {
        for (const auto& [result, record] : results_) {
            if (history_.state(record).batched)
                add_batched(record);
            else
                add_unbatched(std::get<std::string_view>(result), ends_.of(record), record);
        }
        return std::move(found_);
    }

private:
    std::string_view topic_of(PartitionIndex partition) const {
        return evidence_.names.text(history_.partitions()[partition].topic);
    }

    void add_batched(RecordSlot record) {
        auto& [count, ranges] = found_.by_partition[history_.state(record).partition];
        ++count;
        if (ranges.empty() || ranges.back().client != record.client ||
            ranges.back().first + ranges.back().count != record.n)
            ranges.push_back({record.client, 0, record.n});
        ++ranges.back().count;
    }

    void add_unbatched(std::string_view topic, UnbatchedRecords some) {
        std::vector<UnbatchedRecords>& all = found_.unbatched[std::string(topic)];
        const auto goes_on = [&](const UnbatchedRecords& last) {
            return last.client == some.client && last.client_index == some.client_index &&
                   last.end == some.end &&
                   some.first == (last.first == 0 ? 0 : last.first + last.count);
        };
        if (!all.empty() && goes_on(all.back()))
            all.back().count += some.count;
        else
            all.push_back(std::move(some));
    }

    void add_unbatched(std::string_view topic, RecordEnd end, RecordSlot record) {
        add_unbatched(topic,
                      {std::string(client_of(evidence_, record)), record.client, record.n, 1, end});
    }

    /// A row names the topic of a record that got into no batch. Returns the numbers of those.
    std::set<std::int64_t> add_rows(const scenario::Client& client, SendPlan& plan) {
        std::set<std::int64_t> numbers;
        if (!client.producer || client.producer->database.empty()) return numbers;
        for (const auto& [id, row] : history_.own_rows()) {
            const RecordSlot record = history_.record_of(id.client, id.number);
            const auto planned = plan.find(evidence_.names.text(id.table));
            if (evidence_.names.text(id.client) != client.id || planned == plan.end() ||
                (record && history_.state(record).batched))
                continue;
            numbers.insert(id.number);
            --planned->second.left;
            if (record && history_.state(record).sent != trace::no_event)
                add_unbatched(planned->first, ends_.of(record), record);
            else
                add_unbatched(planned->first,
                              {client.id, {}, id.number, 1, ends_.of_row(client, id, row)});
        }
        return numbers;
    }

    /// Lower is further.
    static int progress_of(RecordEnd end) {
        constexpr std::array order{RecordEnd::once, RecordEnd::uncommitted, RecordEnd::unobserved,
                                   RecordEnd::topic_deleted, RecordEnd::lost};
        return static_cast<int>(std::ranges::find(order, end) - order.begin());
    }

    void add_attempt(RecordSlot record, const scenario::Client& client) {
        if (!client.consumer) return;
        const scenario::Process& process = client.consumer->process;
        const std::string group = client.consumer->group();
        const RecordState& state = history_.state(record);
        std::string_view topic = is_emitted(history_, record) ? process.emit : process.dead_letter;
        if (state.batched) topic = topic_of(state.partition);
        // Each group that fails to process a record writes its own dead letter.
        const std::string writer = is_emitted(history_, record) ? ""
                                   : group.empty()              ? client.id
                                                                : group;
        const auto [best, is_first] =
            results_.try_emplace({topic, history_.origin(record), writer}, record);
        if (is_first) return;
        const RecordEnd end = ends_.of(record);
        if (progress_of(end) < progress_of(ends_.of(best->second)))
            best->second = record;
        else if (end == RecordEnd::once)
            found_.emitted_again.insert(best->second);
    }

    /// No event has the topic of a record that send() rejected, so such records go to the topics
    /// that lack some. If that would be a guess about their classes, they are unknown.
    void add_rest(const std::string& client, SendPlan& plan, std::span<const RecordSlot> rejected) {
        std::erase_if(plan,
                      [](const auto& one) { return one.second.left <= 0 && !one.second.is_open; });
        std::int64_t lacking = 0;
        for (const Planned& planned : plan | std::views::values)
            lacking += std::max<std::int64_t>(planned.left, 0);
        const auto ends_alike = [&](RecordSlot one) {
            return ends_.of(one) == ends_.of(rejected[0]);
        };
        const bool is_guess =
            plan.size() > 1 && !rejected.empty() &&
            (lacking != std::ssize(rejected) || !std::ranges::all_of(rejected, ends_alike));
        std::size_t topics_left = plan.size();
        for (auto& [topic, planned] : plan) {
            const bool takes_all = --topics_left == 0;
            for (; !rejected.empty() && (planned.left > 0 || takes_all); --planned.left) {
                const RecordEnd end = is_guess ? RecordEnd::unobserved : ends_.of(rejected.front());
                if (is_guess)
                    add_unbatched(topic, {client, {}, 0, 1, end});
                else
                    add_unbatched(topic, end, rejected.front());
                rejected = rejected.subspan(1);
            }
            if (planned.left > 0)
                add_unbatched(topic, {client,
                                      {},
                                      0,
                                      planned.left,
                                      is_guess ? RecordEnd::unobserved : RecordEnd::unsent});
        }
    }

    const Evidence& evidence_;
    const ClientHistory& history_;
    const SendEnds& ends_;
    std::set<RecordSlot> called_again_;
    /// By topic, input and the group that wrote a dead letter.
    std::map<std::tuple<std::string_view, RecordSlot, std::string>, RecordSlot> results_;
    IntendedRecords found_;
};

}  // namespace

void count_records(CountedRecords& counted, const UnbatchedRecords& some) {
    counted.count += some.count;
    if (some.first == 0) return;
    counted.records.add(some.client, some.first, some.count);
    if (counted.example.empty()) counted.example = some.client + "/" + std::to_string(some.first);
}

IntendedRecords intended_records(const scenario::Scenario& scenario, const Evidence& evidence,
                                 const SendEnds& ends, std::span<const FaultRow> faults) {
    std::map<std::string_view, ClientIndex> in_trace;
    for (ClientIndex index = 0; index < evidence.history.clients().size(); ++index)
        in_trace[evidence.names.text(evidence.history.clients()[index].name)] = index;
    IntentFinder finder(evidence, ends);
    for (const scenario::Client& client : scenario.clients) {
        const auto known = in_trace.extract(client.id);
        if (known || (client.producer && ends.takes_part(client)))
            finder.add_client(client, known ? std::optional(known.mapped()) : std::nullopt,
                              plan_of(scenario, client, faults));
    }
    // A killed server's journal can have records of a client that its header lacks.
    for (const ClientIndex index : in_trace | std::views::values) finder.add_client({}, index, {});
    return std::move(finder).finish();
}

}  // namespace brokerscope::sim
