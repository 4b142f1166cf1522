#include "sim/teach/lesson/play/state_tags.h"

#include "sim/judge/view/batch_records.h"
#include "sim/tell/scene/bilingual.h"
#include "sim/tell/scene/recap.h"
#include "sim/tell/scene/record_label.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <initializer_list>
#include <map>
#include <ranges>
#include <set>

namespace brokerscope::sim::lesson {

namespace {

constexpr std::int64_t read_max = 40;  ///< polled records of a run that are worth listing

/// What one consumer process has been given, and what its threads have taken.
struct ConsumerWork {
    std::map<std::pair<trace::Partition, core::Offset>, RecordId> unprocessed;
    std::map<std::int32_t, std::vector<RecordId>> by_thread;
};

/// Does it keep polled records in its database until it has processed them?
bool stores_input(const scenario::Client& client) {
    return client.consumer &&
           client.consumer->process.commit.when == scenario::Commit::When::stored;
}

std::map<trace::Name, ConsumerWork> work_at(const Cursor& cursor) {
    std::map<trace::Name, ConsumerWork> all;
    TraceReader reader(cursor.recording.store());
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.id > cursor.view.last_event()) break;
        if (const auto* poll = std::get_if<trace::RecordPolled>(&event.payload)) {
            const scenario::Client* client =
                cursor.recording.scenario().client(reader.names().text(event.node));
            if (client == nullptr || !client->consumer || !client->consumer->process.given)
                continue;
            for (std::int32_t i = 0; i < poll->count; ++i)
                if (const auto id = cursor.recording.index().record_at(
                        identity_of(cursor.recording.index(), event), poll->index + i))
                    all[event.node].unprocessed[{poll->partition, poll->offset + i}] =
                        scene::shown_as(*id, cursor.recording.scenario(), cursor.recording.index(),
                                        reader.names());
        } else if (const auto* taken = std::get_if<trace::RecordTaken>(&event.payload)) {
            ConsumerWork& work = all[event.node];
            const auto record = work.unprocessed.find({taken->partition, taken->offset});
            std::vector<RecordId>& own = work.by_thread[taken->worker];
            if (record != work.unprocessed.end() && (own.empty() || own.back() != record->second))
                own.push_back(record->second);
        } else if (const auto* done = std::get_if<trace::RecordProcessed>(&event.payload)) {
            if (!done->failed) all[event.node].unprocessed.erase({done->partition, done->offset});
        } else if (const auto* effect = std::get_if<trace::RecordEffect>(&event.payload)) {
            all[event.node].unprocessed.erase({effect->partition, effect->offset});
        } else if (const auto* moved = std::get_if<trace::RecordDerived>(&event.payload)) {
            all[event.node].unprocessed.erase({moved->partition, moved->offset});
        } else if (std::holds_alternative<trace::NodeCrashed>(event.payload) ||
                   std::holds_alternative<trace::NodeStopped>(event.payload)) {
            const scenario::Client* client =
                cursor.recording.scenario().client(reader.names().text(event.node));
            if (client == nullptr || !stores_input(*client)) all.erase(event.node);
        }
    }
    return all;
}

class StateTagger {
public:
    StateTagger(Tags& tags, const Cursor& cursor, std::string_view words, std::string_view language)
        : tags_(tags), cursor_(cursor), view_(cursor.view), words_(words), language_(language) {}

    void add_partitions() {
        std::vector<const PartitionView*> declared;
        for (const PartitionView& one : view_.partitions())
            if (cursor_.recording.scenario().topic(name(one.partition.topic)) != nullptr)
                declared.push_back(&one);
        std::map<std::string_view, std::map<std::int32_t, std::int64_t>> sizes;
        for (const PartitionView* one : declared) {
            const std::string where =
                fmt::format("{}/{}", name(one->partition.topic), one->partition.index);
            if (one->adding.count + one->removing.count > 0)
                add({"reassignment of {}:", "{} 的迁移："}, where, say({"in progress", "进行中"}));
            if (declared.size() == 1 && speaks_of({"leader epoch", "leader-epoch"}))
                add({"leader epoch of {}:", "{} 的 leader epoch："}, where,
                    std::to_string(one->epoch.value));
            if (declared.size() == 1 && speaks_of({"ISR", "isr", "in sync", "in-sync"}))
                add({"ISR of {}:", "{} 的 ISR："}, where,
                    fmt::format("[{}]", fmt::join(one->isr.view(), ", ")));
            const ReplicaView* log = view_.log_of(one->partition);
            if (log != nullptr && declared.size() <= 3)
                if (const core::Offset lso = log->log.last_stable_offset(log->hw); lso < log->hw)
                    add({"last stable offset of {}:", "{} 的 LSO："}, where,
                        std::to_string(lso.value));
            if (declared.size() == 1 && log != nullptr && log->log.size() == 1 &&
                log->log[0].count > 1 && speaks_of({"batch"}))
                add({"{} stores", "{} 存储"}, name(log->node),
                    fmt::format(fmt::runtime(say({"one whole batch of {} records",
                                                  "一个含 {} 条消息的完整批次"})),
                                log->log[0].count));
            sizes[name(one->partition.topic)][one->partition.index] =
                log != nullptr ? log->log_end - log->log_start : 0;
        }
        // The stage has no room for more than three partitions.
        for (const auto& [topic, records] : sizes)
            if (records.size() > 3 && records.size() <= 8 && speaks_of({"partitions"}) &&
                !speaks_of({"ebalanc"}))
                add({"records per partition:", "各分区的消息数："}, topic,
                    fmt::format("{}", fmt::join(records | std::views::values, ", ")));
    }

    /// A stage with many partitions shows only some of their leaders.
    void add_leaders() {
        std::map<std::string_view, std::map<std::int32_t, std::string_view>> leaders;
        for (const ReplicaView& replica : view_.replicas())
            if (replica.role == ReplicaRole::leader &&
                view_.log_of(replica.partition) == &replica &&
                cursor_.recording.scenario().topic(name(replica.partition.topic)) != nullptr)
                leaders[name(replica.partition.topic)][replica.partition.index] =
                    name(replica.node);
        for (const auto& [topic, nodes] : leaders)
            if (nodes.size() > 3 && nodes.size() <= 6 && speaks_of({"brokers", "leaders"}))
                add({"leaders of {}:", "{} 的各 leader："}, topic,
                    fmt::format("{}", fmt::join(nodes | std::views::values, ", ")));
    }

    /// A consumer that only polls has no cards on the stage.
    void add_readers() {
        const Recording& run = cursor_.recording;
        if (run.report().counts.polled > read_max) return;
        std::map<trace::Name, std::vector<RecordId>> read;
        TraceReader reader(run.store());
        for (std::size_t place = 0;
             place < reader.size() && reader.at(place).id <= view_.last_event(); ++place) {
            const trace::Event& event = reader.at(place);
            const auto* poll = std::get_if<trace::RecordPolled>(&event.payload);
            for (std::int32_t i = 0; poll != nullptr && i < poll->count; ++i)
                if (const auto id =
                        run.index().record_at(identity_of(run.index(), event), poll->index + i))
                    read[event.node].push_back(*id);
        }
        for (const auto& [node, records] : read)
            if (const scenario::Client* client = run.scenario().client(name(node));
                client != nullptr && client->consumer && !client->consumer->process.given)
                add({"{} has read:", "{} 已读到："}, name(node), list(records));
    }

    /// The leader epoch of each record, for replicas of a short log that has more than one.
    void add_epochs() {
        const auto& topics = cursor_.recording.scenario().cluster.topics;
        if (topics.size() != 1 || topics.front().partitions != 1 || !speaks_of({"epoch"})) return;
        std::map<std::string_view, std::vector<std::int32_t>> epochs;
        std::set<std::int32_t> all;
        for (const ReplicaView& replica : view_.replicas()) {
            if (name(replica.partition.topic) != topics.front().name) continue;
            if (replica.log_end > core::Offset{8}) return;
            for (std::size_t i = 0; i < replica.log.size(); ++i) {
                std::vector<std::int32_t>& own = epochs[name(replica.node)];
                own.insert(own.end(), static_cast<std::size_t>(replica.log[i].count),
                           replica.log[i].epoch.value);
                all.insert(replica.log[i].epoch.value);
            }
        }
        for (const auto& [node, own] : epochs)
            if (all.size() > 1)
                add({"record epochs on {}:", "{} 上各消息的 epoch："}, node,
                    fmt::format("{}", fmt::join(own, " ")));
    }

    void add_idle_members() {
        for (const GroupView& group : view_.groups()) {
            const auto idle = std::ranges::count_if(group.members, [&](const MemberView& one) {
                return std::ranges::count(group.partitions, one.client,
                                          &GroupPartitionView::assigned) == 0;
            });
            if (idle > 0 && group.state == GroupState::stable && speaks_of({"idle"}))
                add({"idle consumers in {}:", "{} 中空闲的消费者："}, name(group.group),
                    fmt::format(fmt::runtime(say({"{} of {}", "{} / {}"})), idle,
                                group.members.size()));
        }
    }

    void add_work() {
        const bool of_threads = speaks_of({"thread", "worker"});
        const bool of_polls = speaks_of({"poll", "in memory", "fetche", "pause", "wait", "block"});
        const scenario::Scenario& scenario = cursor_.recording.scenario();
        if (!of_threads && !of_polls && std::ranges::none_of(scenario.clients, stores_input))
            return;
        const std::map<trace::Name, ConsumerWork> all = work_at(cursor_);
        for (const auto& [node, work] : all) {
            const auto waiting = work.unprocessed | std::views::values;
            const scenario::Client* client = scenario.client(name(node));
            if (client == nullptr || !client->consumer) continue;
            if (stores_input(*client))
                add({"unfinished rows in the input table of {}:", "{} 输入表中未完成的行："},
                    name(node),
                    waiting.empty() ? say({"none", "无"}) : list({waiting.begin(), waiting.end()}));
            else if (of_polls && !waiting.empty() && all.size() <= 2)
                add({"{} polled, not processed:", "{} 已 poll，未处理："}, name(node),
                    list({waiting.begin(), waiting.end()}));
            if (!of_threads || all.size() > 1) continue;
            const auto threads = client->consumer->process.threads;
            for (std::int32_t i = 0; threads > 1 && threads <= 4 && i < threads; ++i) {
                const auto own = work.by_thread.find(i);
                add({"thread {}:", "线程 {}："}, std::to_string(i + 1),
                    own == work.by_thread.end() ? say({"idle", "空闲"}) : list(own->second));
            }
        }
    }

private:
    std::string_view name(trace::Name id) const { return view_.names().text(id); }
    std::string say(scene::Bilingual words) const { return std::string(words.in(language_)); }
    bool speaks_of(std::initializer_list<std::string_view> terms) const {
        return std::ranges::any_of(terms, [&](auto term) { return words_.contains(term); });
    }
    std::string list(const std::vector<RecordId>& records) const {
        constexpr std::size_t bytes_max = 24;
        std::string text = scene::record_list(records, cursor_.recording.scenario(), view_.names());
        if (text.size() <= bytes_max) return text;
        return fmt::format(fmt::runtime(say({"{} records", "{} 条消息"})), records.size());
    }
    /// Unless the text has quoted that value already.
    void add(scene::Bilingual pattern, std::string_view subject, std::string value) {
        std::string title = fmt::format(fmt::runtime(say(pattern)), subject);
        if (std::ranges::count(tags_, title, &scene::NoteTag::name) == 0)
            add_tag(tags_, {scene::NoteTag::Kind::figure, std::move(title), std::move(value)});
    }

    Tags& tags_;
    const Cursor& cursor_;
    const ClusterView& view_;
    std::string_view words_;
    std::string_view language_;
};

}  // namespace

void add_state(Tags& tags, const Cursor& cursor, std::string_view words,
               std::string_view language) {
    StateTagger tagger(tags, cursor, words, language);
    tagger.add_leaders();
    tagger.add_partitions();
    tagger.add_epochs();
    tagger.add_readers();
    tagger.add_idle_members();
    tagger.add_work();
}

}  // namespace brokerscope::sim::lesson
