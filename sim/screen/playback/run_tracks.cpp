#include "sim/screen/playback/run_tracks.h"

#include "sim/language/speech.h"
#include "sim/scenario/format/forms.h"

#include <algorithm>
#include <map>

namespace brokerscope::sim {

namespace {

struct RunTracks {
    using Point = scene::Track::Point;
    std::string partition;
    core::Instant end;
    std::vector<scene::Track::Span> leaders = {};
    std::string group = {};
    std::vector<Point> lag = {};
    std::vector<Point> latency = {};
};

class TrackReader {
public:
    TrackReader(const Recording& recording, RunTracks& tracks, std::string_view language)
        : names_(recording.names()), tracks_(tracks), say_(language) {
        const auto named = scenario::parse_partition(tracks.partition);
        if (const trace::Name* topic = named ? names_.find(named->topic) : nullptr;
            named && topic != nullptr)
            partition_ = trace::Partition{*topic, named->partition};
    }

    void on_event(const trace::Event& event) {
        now_ = std::max(event.time, core::Instant{});
        std::visit([&](const auto& fact) { on(fact, event); }, event.payload);
    }

    void finish() {
        std::ranges::stable_sort(tracks_.latency, {}, &RunTracks::Point::time);
        for (std::int64_t largest = -1; const auto& [group, commits] : commits_) {
            std::vector<RunTracks::Point> lag = lag_behind(commits);
            const std::int64_t peak = std::ranges::max(lag, {}, &RunTracks::Point::value).value;
            if (peak <= largest) continue;
            largest = peak;
            tracks_.group = names_.text(group);
            tracks_.lag = std::move(lag);
        }
    }

private:
    template <class Fact>
    void on(const Fact&, const trace::Event&) {}

    void on(const trace::NodeCrashed&, const trace::Event& event) { end_leadership(event.node); }
    void on(const trace::NodeStopped&, const trace::Event& event) { end_leadership(event.node); }
    void on(const trace::FollowerStarted& started, const trace::Event& event) {
        if (started.partition == partition_) end_leadership(event.node);
    }
    void on(const trace::LeaderStarted& started, const trace::Event& event) {
        if (started.partition != partition_) return;
        watermarks_.push_back({now_, started.hw.value});
        if (std::exchange(leader_, event.node) != event.node)
            begin_span(std::string(names_.text(event.node)), false);
    }
    void on(const trace::HwAdvanced& advanced, const trace::Event& event) {
        if (advanced.partition == partition_ && event.node == leader_)
            watermarks_.push_back({now_, advanced.hw.value});
    }
    void on(const trace::OffsetsCommitted& commit, const trace::Event&) {
        if (commit.partition == partition_)
            commits_[commit.group].push_back({now_, commit.offset.value});
    }
    void on(const trace::RecordSent& sent, const trace::Event& event) {
        if (sent.partition == partition_) sent_[{event.node, sent.batch}].push_back(now_);
    }
    void on(const trace::BatchAcknowledged& acked, const trace::Event& event) {
        if (acked.partition != partition_) return;
        if (const auto sent = sent_.extract({event.node, acked.batch}))
            for (const core::Instant time : sent.mapped())
                tracks_.latency.push_back({time, (now_ - time).ns});
    }
    void on(const trace::NodeStarted&, const trace::Event& event) {
        // A new process numbers its batches anew.
        std::erase_if(sent_, [&](const auto& one) { return one.first.first == event.node; });
    }

    void end_leadership(trace::Name node) {
        if (node != leader_) return;
        leader_.reset();
        begin_span(say_("no leader"), true);
    }

    void begin_span(std::string label, bool is_outage) {
        if (!tracks_.leaders.empty()) tracks_.leaders.back().to = now_;
        tracks_.leaders.push_back({now_, tracks_.end, std::move(label), is_outage});
    }

    std::vector<RunTracks::Point> lag_behind(const std::vector<RunTracks::Point>& commits) const {
        std::vector<RunTracks::Point> lag;
        std::int64_t high = 0;
        std::int64_t committed = 0;
        auto watermark = watermarks_.begin();
        for (auto commit = commits.begin();
             commit != commits.end() || watermark != watermarks_.end();) {
            const bool is_commit = watermark == watermarks_.end() ||
                                   (commit != commits.end() && commit->time < watermark->time);
            const RunTracks::Point next = is_commit ? *commit++ : *watermark++;
            (is_commit ? committed : high) = next.value;
            lag.push_back({next.time, std::max<std::int64_t>(high - committed, 0)});
        }
        return lag;
    }

    const trace::NameTable& names_;
    RunTracks& tracks_;
    Speech say_;
    std::optional<trace::Partition> partition_;
    core::Instant now_;
    std::optional<trace::Name> leader_;
    std::vector<RunTracks::Point> watermarks_;
    std::map<trace::Name, std::vector<RunTracks::Point>> commits_;
    std::map<std::pair<trace::Name, trace::BatchNumber>, std::vector<core::Instant>> sent_;
};

}  // namespace

std::vector<scene::Track> tracks_of(const Recording& recording, std::string partition,
                                    std::string_view language) {
    const std::vector<scenario::Topic>& topics = recording.scenario().cluster.topics;
    if (partition.empty() && !topics.empty()) partition = topics.front().name;
    if (!partition.contains('/')) partition += "/0";
    RunTracks tracks{.partition = std::move(partition), .end = recording.end()};
    TrackReader collector(recording, tracks, language);
    TraceReader reader(recording.store());
    for (std::size_t place = 0; place < reader.size(); ++place)
        collector.on_event(reader.at(place));
    collector.finish();
    const Speech say(language);
    std::vector<scene::Track> rows;
    // A leader that never changes is no news.
    if (tracks.leaders.size() > 1 && tracks.leaders.back().from > core::Instant{})
        rows.push_back(
            {"leaders", say("Leader of {}", tracks.partition), std::move(tracks.leaders)});
    if (!tracks.lag.empty())
        rows.push_back({"lag", say("Lag of {}", tracks.group), {}, std::move(tracks.lag)});
    if (!tracks.latency.empty())
        rows.push_back({"latency", say("Produce latency"), {}, std::move(tracks.latency), true});
    return rows;
}

}  // namespace brokerscope::sim
