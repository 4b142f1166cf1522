// Synchronous and asynchronous work: a lane for the caller, and one for each service and each
// consumer group. A lane has the latest request on a time axis, and a strip with all requests so
// far. Request n is the caller's nth call of a service together with its nth record. See
// close_ups.h.

#include "sim/picture/stage/close_ups/close_ups.h"

#include <cmath>

namespace brokerscope::sim::stage {
namespace {

/// One lane's part in one request. The later a state is listed, the more it matters.
struct Work {
    enum class State : std::uint8_t { none, done, late, open, failed };
    State state = State::none;
    core::Instant from = {};
    core::Instant to = {};
};

struct Lane {
    std::string node;  ///< empty: the topic
    bool is_awaited = false;
    std::vector<Work> work = {};  ///< by request
};

/// The time of all work in sequence and a little more. It is the same however the work is wired, so
/// two designs share one scale.
core::Duration axis_of(const scenario::Scenario& scenario) {
    core::Duration all = core::milliseconds(10);
    for (const scenario::Service& service : scenario.services) all = all + service.takes.first;
    for (const scenario::Client& client : scenario.clients)
        if (client.consumer && !client.consumer->process.takes.empty())
            all = all + client.consumer->process.takes.back().is.first;
    return all * 5 / 4;
}

class Lanes {
    using State = Work::State;

public:
    explicit Lanes(const Source& source)
        : source_(source), caller_(source.name(source.cast.producers.front().node)) {
        all.push_back({source.cast.producers.front().node});
        add_services();
        add_topic();
        for (const Cast::Reader& reader : source.cast.readers)
            if (!reader.members.empty()) add_reader(reader);
        const std::size_t requests = std::max(errands_.size(), records_.size());
        for (Lane& lane : all) lane.work.resize(requests);
        for (const Lane& lane : all)
            for (std::size_t i = 0; lane.is_awaited && i < requests; ++i) {
                const Work& part = lane.work[i];
                Work& wait = all.front().work[i];
                if (wait.state == State::none)
                    wait = part;
                else if (part.state != State::none)
                    wait = {std::max(wait.state, part.state), std::min(wait.from, part.from),
                            std::max(wait.to, part.to)};
            }
    }

    std::vector<Lane> all;

private:
    static std::size_t place_in(const std::vector<trace::RecordNumber>& sorted,
                                trace::RecordNumber number) {
        return static_cast<std::size_t>(std::ranges::lower_bound(sorted, number) - sorted.begin());
    }
    static void settle(std::vector<trace::RecordNumber>& numbers) {
        std::ranges::sort(numbers);
        numbers.erase(std::ranges::unique(numbers).begin(), numbers.end());
    }

    void add_services() {
        const auto calls = [&](const std::string& service) {
            return source_.history.calls.of({caller_, source_.name(service)}, source_.now());
        };
        for (const std::string& service : source_.cast.services)
            for (const auto& entry : calls(service)) errands_.push_back(entry.value.record);
        settle(errands_);
        for (const std::string& service : source_.cast.services) {
            Lane lane{service, true, std::vector<Work>(errands_.size())};
            for (const auto& [event, time, call] : calls(service))
                lane.work[place_in(errands_, call.record)] =
                    call.answer > source_.now()
                        ? Work{State::open, time, source_.time}
                        : Work{call.has_failed ? State::failed : State::done, time, call.answered};
            all.push_back(std::move(lane));
        }
    }

    template <class Visit>
    void each_record(History::Step step, const Visit& visit) const {
        for (const auto& entry : source_.history.sends.of({caller_, step}, source_.now()))
            for (std::int32_t i = 0; i < entry.value.count; ++i)
                visit(entry.value.first.number + i, entry.time);
    }

    void add_topic() {
        using enum History::Step;
        if (source_.cast.readers.empty()) return;
        for (const History::Step step : {sent, failed})
            each_record(step, [&](trace::RecordNumber number, core::Instant) {
                records_.push_back(number);
            });
        settle(records_);
        sends_.resize(records_.size());
        for (const History::Step step : {sent, failed, unknown, dropped, acked})
            each_record(step, [&](trace::RecordNumber number, core::Instant time) {
                Work& work = sends_.at(place_in(records_, number));
                if (work.state == State::none) work.from = time;
                work.state = step == sent    ? State::open
                             : step == acked ? State::done
                                             : State::failed;
                work.to = step == sent ? source_.time : time;
            });
        all.push_back({"", true, sends_});
    }

    void add_reader(const Cast::Reader& reader) {
        Lane lane{reader.members.front(), false, sends_};
        for (Work& work : lane.work)
            work = {work.state == State::done ? State::open : State::none, work.to, source_.time};
        const auto set = [&](RecordId record, State state, core::Instant from, core::Instant to) {
            const std::size_t place = place_in(records_, record.number);
            if (record.client != caller_ || place >= sends_.size()) return;
            if (state == State::done && from - sends_[place].from > core::seconds(1))
                state = State::late;
            if (lane.work[place].state != State::done) lane.work[place] = {state, from, to};
        };
        for (const trace::Partition partition : source_.partitions())
            for (const auto& [event, time, one] :
                 source_.history.handled.of({reader.name, partition}, source_.now()))
                set(one.record, State::done, one.began, time);
        for (const Harm* harm : source_.harms)
            if (harm->kind == Harm::Kind::skipped &&
                std::ranges::count(reader.members, source_.text(harm->node)) > 0)
                set(harm->record, State::failed, harm->time, harm->time);
        all.push_back(std::move(lane));
    }

    const Source& source_;
    trace::Name caller_;
    std::vector<trace::RecordNumber> errands_, records_;
    std::vector<Work> sends_;
};

class CallsPicture {
    using State = Work::State;

public:
    CallsPicture(Pad& pad, Rect area)
        : pad_(pad),
          area_(area),
          lanes_(Lanes(pad.source).all),
          axis_(axis_of(pad.source.scenario)) {
        const bool is_wide = area.width >= 1000;
        const double names = is_wide ? 270 : 160;
        const double rest = area.width - names - 36;
        indent_ = is_wide ? 44 : 20;
        bars_ = {area.x + names, area.y + 30, rest * 0.58, area.height - 54};
        strips_ = {bars_.right() + 24, bars_.y, rest * 0.42, bars_.height};
        lanes_.resize(
            std::min(lanes_.size(), static_cast<std::size_t>(std::max(bars_.height / 40, 1.0))));
        pitch_ = std::min(bars_.height / static_cast<double>(lanes_.size()), 72.0);
        const std::vector<Work>& waits = lanes_.front().work;
        shown_ = waits.empty() ? 0 : waits.size() - 1;
        // Under load, the very last request has always just begun.
        while (shown_ > 0 && (waits[shown_].state == State::open ||
                              (waits[shown_].state == State::done &&
                               pad.source.time - waits[shown_].from < axis_)))
            --shown_;
    }

    void draw() {
        const std::size_t count = lanes_.front().work.size();
        pad_.sketch.box(area_, 14, {pad_.theme.panel}, {pad_.theme.hairline, 1.5});
        pad_.write({bars_.x, area_.y + 5, bars_.width, 22}, {pad_.say("Request {}", shown_ + 1)},
                   pad_.bold());
        pad_.write({strips_.x, area_.y + 5, strips_.width, 22},
                   {pad_.say("All requests: {}", count)}, pad_.bold());
        for (int tick = 0; tick <= 4; ++tick) {
            const double x = bars_.x + bars_.width * tick / 4;
            pad_.sketch.line({x, bars_.y}, {x, bars_.bottom()}, {pad_.theme.track, 1});
            pad_.write({x - 27, bars_.bottom() + 2, 54, 18}, {duration_text(axis_ * tick / 4)},
                       pad_.quiet(14, Align::centre));
        }
        for (std::size_t i = 0; i < lanes_.size(); ++i) {
            draw_name(i);
            if (count == 0) continue;
            draw_bar(i);
            draw_strip(i);
        }
    }

private:
    bool is_reader(std::size_t lane) const { return lane > 0 && !lanes_[lane].is_awaited; }
    double middle_of(std::size_t lane) const {
        return bars_.y + pitch_ * (static_cast<double>(lane) + 0.5);
    }

    /// By name, so that a service keeps its color when it becomes a consumer.
    Colour color_of(std::size_t lane) const {
        if (lane == 0) return pad_.theme.ink;
        if (lanes_[lane].node.empty()) return pad_.theme.leader;
        const auto rank = std::ranges::count_if(std::span(lanes_).subspan(1), [&](const Lane& one) {
            return !one.node.empty() && one.node < lanes_[lane].node;
        });
        return scene::member_card(pad_.theme, static_cast<std::size_t>(rank)).fill;
    }

    /// A tree: the caller waits for its children, and nobody waits for the topic's.
    void draw_name(std::size_t index) {
        const Lane& lane = lanes_[index];
        const double x = area_.x + 12 + indent_ * (index == 0 ? 0 : lane.is_awaited ? 1 : 2);
        const Rect rect{x, middle_of(index) - 16, bars_.x - 12 - x, 32};
        if (index > 0) {
            const auto topic = static_cast<std::size_t>(std::ranges::find(lanes_, "", &Lane::node) -
                                                        lanes_.begin());
            const scene::Pen pen = lane.is_awaited
                                       ? scene::Pen{pad_.theme.ink, 2}
                                       : scene::Pen{pad_.theme.leader, 2, scene::Dash::dotted};
            const Point corner{x - indent_ + 7, rect.centre().y};
            pad_.sketch.line({corner.x, middle_of(lane.is_awaited ? 0 : topic) + 16}, corner, pen);
            pad_.arrow(corner, {x, corner.y}, pen);
        }
        if (lane.node.empty())
            return scene::draw_card(pad_.sketch, rect, pad_.say("Kafka topic"),
                                    scene::leader_card(pad_.theme));
        pad_.node_card(rect, lane.node);
        pad_.node_title(rect.inset(5), lane.node,
                        index == 0        ? Icon::producer
                        : lane.is_awaited ? Icon::broker
                                          : Icon::consumer,
                        true);
    }

    scene::Brush brush_of(State state, std::size_t lane) const {
        if (state == State::failed) return {pad_.theme.harm};
        if (state == State::open)
            return {pad_.theme.panel, scene::Hatch::diagonal, pad_.theme.edge};
        if (state == State::late)
            return {color_of(lane), scene::Hatch::diagonal, pad_.theme.on_light};
        return {state == State::done ? color_of(lane) : pad_.theme.track};
    }

    void draw_bar(std::size_t index) {
        const Work& work = lanes_[index].work[shown_];
        if (work.state == State::none) return;
        const core::Instant start = lanes_.front().work[shown_].from;
        const auto x_of = [&](core::Instant time) {
            return bars_.x + bars_.width * std::clamp(static_cast<double>((time - start).ns) /
                                                          static_cast<double>(axis_.ns),
                                                      0.0, 1.0);
        };
        const Rect bar{x_of(work.from), middle_of(index) - 14,
                       std::max(x_of(work.to) - x_of(work.from), 5.0), 28};
        const std::string took = duration_text(work.to - work.from);
        const std::string text =
            work.state == State::failed
                ? (is_reader(index) ? pad_.say("skipped") : pad_.say("failed"))
            : work.state == State::open ? ""
            : work.state == State::late
                ? pad_.say(msg("after a start", "{} later"), duration_text(work.from - start))
            : index == 0 ? pad_.say("waits {}", took)
                         : took;
        pad_.sketch.box(bar, 4, brush_of(work.state, index), {pad_.theme.edge, 1});
        TextStyle style = work.state == State::failed ? pad_.harmful() : pad_.bold(14);
        const double width = text_width(text, style) + 1;
        double x = bar.right() + width + 6 <= bars_.right() + 18
                       ? bar.right() + 6
                       : std::max(bar.x - width - 6, bars_.x);
        if (work.state == State::done && width + 12 <= bar.width) {
            x = bar.x + 6;
            style.colour = scene::ink_on(color_of(index), pad_.theme);
        }
        pad_.sketch.text({x, bar.y, width, bar.height}, text, style);
    }

    void draw_strip(std::size_t index) {
        const std::vector<Work>& work = lanes_[index].work;
        const std::size_t cells =
            std::min(work.size(), static_cast<std::size_t>(strips_.width / 4));
        const auto worst = [&](std::size_t cell) {
            const std::size_t first = cell * work.size() / cells;
            return std::ranges::max(
                       std::span(work).subspan(first, (cell + 1) * work.size() / cells - first), {},
                       &Work::state)
                .state;
        };
        std::string text;
        const auto count = [&](State state, Translatable pattern) {
            const auto found = std::ranges::count(work, state, &Work::state);
            if (found > 0)
                text += (text.empty() ? "" : pad_.say(msg("between clauses", ", "))) +
                        pad_.say(pattern, found);
            return found;
        };
        count(State::done, msg("{} done"));
        count(State::late, msg("{} late"));
        count(State::open, msg("{} waiting"));
        const bool has_failed = (is_reader(index) ? count(State::failed, msg("{} skipped"))
                                                  : count(State::failed, msg("{} failed"))) > 0;
        const Rect strip{strips_.x, middle_of(index) - 17, strips_.width, 16};
        const std::string name = lanes_[index].node.empty() ? "Kafka" : lanes_[index].node;
        pad_.begin(EntityKind::mark, "mark:requests@" + name, strip, name, text);
        const double width = std::min(strip.width / static_cast<double>(cells), 24.0);
        for (std::size_t first = 0, end = 0; first < cells; first = end) {
            while (end < cells && worst(end) == worst(first)) ++end;
            pad_.sketch.box({strip.x + width * static_cast<double>(first), strip.y,
                             width * static_cast<double>(end - first), strip.height},
                            0, brush_of(worst(first), index));
        }
        pad_.write({strip.x, strip.bottom() + 1, strip.width + 8, 18}, {text},
                   has_failed ? pad_.harmful() : pad_.plain());
        pad_.sketch.end();
    }

    Pad& pad_;
    Rect area_, bars_, strips_;
    std::vector<Lane> lanes_;
    core::Duration axis_;
    double indent_ = 0;
    double pitch_ = 0;
    std::size_t shown_ = 0;  // the request on the time axis
};

}  // namespace

void draw_calls(Pad& pad, Rect area) { CallsPicture(pad, area).draw(); }

}  // namespace brokerscope::sim::stage
