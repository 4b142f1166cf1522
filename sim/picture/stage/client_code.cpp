#include "sim/picture/stage/client_code.h"

#include "core/base/assert.h"
#include "core/base/printable.h"

#include <fmt/ranges.h>

#include <ranges>

namespace brokerscope::sim::stage {
namespace {

constexpr double code_line = 22;
constexpr double code_status_line = 30;

/// `order` for the topic `orders`.
std::string variable_for(std::string_view topic) {
    const bool is_plural = topic.size() > 3 && topic.size() <= 7 && topic.ends_with('s') &&
                           std::ranges::all_of(topic, [](char c) { return c >= 'a' && c <= 'z'; });
    return is_plural ? std::string(topic.substr(0, topic.size() - 1)) : "record";
}

class ConsumerLoop {
    using When = scenario::Commit::When;
    using Turn = History::Turn;

public:
    ConsumerLoop(const Source& source, const scenario::ConsumerSpec& spec, const std::string& node)
        : source_(source),
          spec_(spec),
          commit_(spec.process.commit),
          code_{.lines = {}, .node = node} {
        item_ = variable_for(!spec.subscribe.empty() ? spec.subscribe.front()
                             : !spec.assign.empty()  ? spec.assign.front().topic
                                                     : "");
    }

    Code code() && {
        write_loop();
        find_place();
        code_.may_swap = source_.emphasis.may_swap && commit_line_.has_value();
        return std::move(code_);
    }

private:
    std::size_t add(std::size_t depth, const std::string& text) {
        code_.lines.push_back(std::string(2 * depth, ' ') + text);
        return code_.lines.size() - 1;
    }

    void add_commit(std::size_t depth, std::string_view of) {
        commit_line_ =
            add(depth, fmt::format("commit{}({}.offset{})", commit_.async ? "_async" : "", of,
                                   commit_.last ? "" : " + 1"));
    }

    void write_loop() {
        const bool has_group = !spec_.group().empty();
        const auto is = [&](When when) { return has_group && commit_.when == when; };
        const bool is_one_by_one =
            polls_one_record(spec_) || (is(When::after) && commit_.every == 1);
        const std::size_t depth = is_one_by_one ? 1 : 0;
        const std::string last = is_one_by_one ? item_ : "last";
        add(0, is_one_by_one ? fmt::format("for {} in poll():", item_)
                             : fmt::format("{}s = poll()", item_));
        if (is(When::automatic)) add(depth, "# poll() also commits");
        if (is(When::stored))
            add(depth, fmt::format("store({}{})", item_, is_one_by_one ? "" : "s"));
        if (is(When::before) || is(When::stored)) add_commit(depth, last);
        if (!is_one_by_one) add(0, fmt::format("for {0} in {0}s:", item_));
        write_work();
        if (is(When::after) && commit_.every > 1) {
            add(1, fmt::format("every {} {}s:", commit_.every, item_));
            add_commit(2, item_);
        } else if (is(When::after)) {
            add_commit(depth, last);
        } else if (is(When::in_transaction)) {
            add(depth, "commit_transaction()");
        }
    }

    void write_work() {
        using Inbox = scenario::Sink::Inbox;
        const scenario::Process& process = spec_.process;
        const Inbox inbox = process.sink ? process.sink->inbox : Inbox::none;
        std::size_t depth = 1;
        if (process.threads > 1 || process.hands_over) add(depth++, "on a worker thread:");
        if (inbox == Inbox::insert_first || commit_.when == When::with_output)
            add(depth++, "in one transaction:");
        if (inbox == Inbox::insert_first) add(depth++, fmt::format("if insert({}.id):", item_));
        if (inbox == Inbox::check_first) add(depth++, fmt::format("if not seen({}.id):", item_));
        const std::string verb = !process.effect.empty() ? core::printable(process.effect)
                                 : !process.emit.empty() ? "send"
                                                         : "process";
        work_line_ = add(depth, fmt::format("{}({})", verb, item_));
        if (inbox == Inbox::check_first) add(depth, fmt::format("insert({}.id)", item_));
        if (commit_.when == When::with_output)
            add(depth, fmt::format("save({}.offset + 1)", item_));
    }

    void place_at(std::size_t line, bool is_past, std::string status) {
        code_.current = line;
        code_.is_past_current = is_past;
        code_.status = code_.has_stopped ? stop_text(line, is_past) : std::move(status);
    }

    /// Whether the commit comes before or after that place decides what is repeated or skipped.
    std::string stop_text(std::size_t line, bool is_past) const {
        if (!commit_line_ || line == 0) return source_.say("Stopped here");
        if (line < *commit_line_) return source_.say("Stopped here, before the commit");
        return line == *commit_line_ && !is_past ? source_.say("Stopped during the commit")
                                                 : source_.say("Stopped here, after the commit");
    }

    void find_place() {
        const History& history = source_.history;
        const trace::Name node = source_.name(code_.node);
        trace::EventId now = source_.now();
        const auto* turn = history.turns.latest(node, now);
        // A process that has ended is shown where it was just before.
        if (turn != nullptr && turn->value == Turn::ended) {
            code_.has_stopped = true;
            const core::Instant end = turn->time;
            now = trace::EventId{turn->event.value - 1};
            turn = history.turns.latest(node, now);
            // A commit from the instant of the crash has not left the process.
            if (turn != nullptr && turn->value == Turn::committing && turn->time == end)
                turn = history.turns.latest(node, trace::EventId{turn->event.value - 1});
        }
        if (turn != nullptr && turn->value == Turn::committing && commit_line_)
            return place_at(*commit_line_, false, source_.say("Committing"));
        const auto all = history.polled.of(node, now);
        const History::Polled* latest = nullptr;
        bool has_more = false;
        for (const auto& entry : all.subspan(all.empty() ? 0 : all.back().value.oldest)) {
            const History::Polled& one = entry.value;
            has_more = has_more || one.gone > now;
            if (one.taken <= now && (latest == nullptr || one.taken > latest->taken)) latest = &one;
        }
        if (source_.emphasis.is_opening() && !code_.has_stopped && latest != nullptr &&
            !source_.emphasis.records.contains(latest->delivery.record))
            return;
        const std::string label = latest != nullptr ? source_.label(latest->delivery.record) : "";
        if (latest != nullptr && latest->gone > now)
            return place_at(work_line_, false, source_.say("Working on {}", label));
        const auto is_after_turn = [&](trace::EventId event) {
            return turn == nullptr || event > turn->event;
        };
        const bool commits_next = commit_line_ && *commit_line_ > work_line_;
        if (latest != nullptr && is_after_turn(latest->gone) &&
            (has_more || commits_next || latest->gone == now || code_.has_stopped))
            return place_at(work_line_, true, source_.say("Done with {}", label));
        if (has_more && commit_line_ && !is_after_turn(all.back().event))
            return place_at(*commit_line_, true, source_.say("Committed"));
        place_at(0, has_more, has_more ? source_.say("Polled") : source_.say("Waiting"));
    }

    const Source& source_;
    const scenario::ConsumerSpec& spec_;
    const scenario::Commit& commit_;
    Code code_;
    std::string item_;
    std::size_t work_line_ = 0;
    std::optional<std::size_t> commit_line_;
};

const scenario::ProducerSpec* producer_spec_of(const Source& source, const std::string& node) {
    const scenario::Client* client = source.scenario.client(node);
    return client != nullptr && client->producer && !client->producer->send.empty()
               ? &*client->producer
               : nullptr;
}

std::string statement_of(const scenario::Send& send, const std::string& item) {
    if (send.topic.empty()) return fmt::format("{}({})", fmt::join(send.calls, ", "), item);
    return fmt::format("send({}{}){}", item,
                       send.partition ? ", partition"
                       : send.key     ? ", key"
                                      : "",
                       send.wait ? ".get()" : "");
}

}  // namespace

double Code::height() const {
    return 8 + code_line * static_cast<double>(lines.size()) +
           (status.empty() ? 2 : code_status_line);
}

bool polls_one_record(const scenario::ConsumerSpec& spec) {
    const auto limit = spec.config.find("max.poll.records");
    return limit != spec.config.end() && limit->second == "1";
}

std::optional<Code> consumer_code(const Source& source, const std::string& node) {
    const scenario::Client* client = source.scenario.client(node);
    if (client == nullptr || !client->consumer || client->consumer->is_share ||
        !client->consumer->process.given)
        return std::nullopt;
    return ConsumerLoop(source, *client->consumer, node).code();
}

std::optional<Code> producer_code(const Source& source, const std::string& node) {
    using Step = History::Step;
    static constexpr std::array<std::string_view, 4> reactions{"alarm", "ignore", "stop", "resend"};
    const scenario::ProducerSpec* spec = producer_spec_of(source, node);
    if (spec == nullptr) return std::nullopt;
    const std::string item = variable_for(spec->send.front().topic);
    Code code{.lines = {fmt::format("for {0} in {0}s:", item)}, .node = node};
    for (const scenario::Send& send : spec->send)
        if (const std::string line = "  " + statement_of(send, item);
            code.lines.size() < 4 && std::ranges::count(code.lines, line) == 0)
            code.lines.push_back(line);
    code.lines.push_back(
        fmt::format("on failure: {}", reactions.at(std::to_underlying(spec->on_failure))));

    const auto latest = [&](Step step) {
        const auto* entry = source.history.sends.latest({source.name(node), step}, source.now());
        return entry != nullptr ? entry->event.value + 1 : 0;
    };
    const ProducerView* state = source.producer(node);
    if (std::max(latest(Step::failed), latest(Step::unknown)) > latest(Step::sent))
        code.current = code.lines.size() - 1;
    else if (state != nullptr && !state->batches.empty() && code.lines.size() == 3)
        code.current = 1;
    return code;
}

std::vector<std::string> producer_settings(const Source& source, const std::string& node) {
    std::vector<std::string> lines;
    const scenario::ProducerSpec* spec = producer_spec_of(source, node);
    if (spec == nullptr) return lines;
    for (const char* name : {"acks", "retries", "enable.idempotence", "linger.ms", "batch.size",
                             "compression.type", "delivery.timeout.ms"})
        if (const auto stated = spec->config.find(name); stated != spec->config.end())
            lines.push_back(fmt::format("{}={}", name, stated->second));
    return lines;
}

void draw_code(Pad& pad, const Code& code, Rect area) {
    ASSERT(code.current.value_or(0) < code.lines.size());
    // Where a process has stopped, the status stands between the lines. Swap needs its usual place.
    const bool has_swap = code.may_swap && !pad.source.emphasis.is_aiming;
    const bool has_break = code.has_stopped && code.current && !code.may_swap;
    const double gap = has_break ? code_status_line : 0;
    const std::size_t done = code.current.value_or(0) + (code.is_past_current ? 1 : 0);
    const Rect sheet{area.x - 5, area.y, area.width + 10,
                     6 + code_line * static_cast<double>(code.lines.size()) + gap};
    const auto row = [&](std::size_t line) {
        return Rect{area.x,
                    area.y + 3 + code_line * static_cast<double>(line) + (line >= done ? gap : 0),
                    area.width, code_line};
    };
    TextStyle style = pad.plain(16);
    style.face = scene::Face::mono;
    for (const std::string& line : code.lines)
        while (style.size > 13 && text_width(line, style) > area.width) style.size -= 1;

    std::string state = fmt::format("{}", fmt::join(code.lines, "; "));
    if (code.current) state += pad.say(". Line {}. {}", *code.current + 1, code.status);
    if (!pad.source.emphasis.is_aiming)
        pad.begin(EntityKind::mark, "mark:code:" + code.node, sheet,
                  pad.say("code of {}", code.node), state);
    pad.sketch.box(sheet, 7, {pad.theme.panel}, {pad.theme.edge, 1});
    if (has_break) {
        const Rect line{area.x - 2, row(done).y - gap + 2, area.width + 4, gap - 4};
        pad.sketch.box(line, 6, {pad.theme.attention_tint}, {pad.theme.attention, 2});
        pad.write({line.x + 5, line.y, line.width - 8, line.height}, {code.status}, pad.bold(15));
    } else if (code.current) {
        const Rect line = row(*code.current);
        pad.sketch.box({line.x - 3, line.y, line.width + 6, line.height}, 5,
                       {pad.theme.attention_tint});
        if (code.has_stopped && code.is_past_current)
            pad.sketch.box({line.x - 3, line.bottom() - 1.5, line.width + 6, 3}, 1,
                           {pad.theme.harm});
    }
    for (std::size_t i = 0; i < code.lines.size(); ++i) {
        // A painter may drop leading spaces, so the indent is a position.
        const std::size_t spaces = code.lines[i].find_first_not_of(' ');
        const double indent = text_width(code.lines[i].substr(0, spaces), style);
        if (has_break && i >= done) style.colour = pad.theme.quiet;
        pad.write({area.x + indent, row(i).y, area.width - indent, code_line},
                  {code.lines[i].substr(spaces)}, style);
    }
    pad.sketch.end();

    Rect foot{area.x, sheet.bottom() + 3, area.width, code_status_line - 4};
    if (has_swap) {
        const Button swap{.id = "swap:" + code.node,
                          .text = pad.say("Swap"),
                          .look = Button::Look::dark,
                          .name = pad.say("Swap the two lines")};
        const double width = pad.width_of(swap);
        pad.button({foot.right() + 5 - width, foot.y, width, foot.height}, swap);
        foot.width -= width;
    }
    if (!code.status.empty() && !has_break) pad.write(foot, {code.status}, pad.bold(14));
}

}  // namespace brokerscope::sim::stage
