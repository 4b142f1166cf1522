// What a continued sandbox shows and says. See continued_screen.h.
#include "sim/judge/view/record_at.h"
#include "sim/scenario/forms.h"
#include "sim/teach/sandbox/continued/continued_screen.h"
#include "sim/teach/sandbox/screen/callout.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/scene/side_by_side.h"
#include "sim/tell/stage/stage.h"

#include <fmt/ranges.h>

#include <charconv>

namespace brokerscope::sim::sandbox {

namespace {

constexpr double upright_stage_height = 470;

std::string harm_headline(const Marks& pad, const Harm& harm, const trace::NameTable& names) {
    // In the order of `Harm::Kind`.
    static constexpr Bilingual sentences[] = {
        {"Record #{} of {} was acked, and is lost.", "{1} 的消息 #{0} 已确认，却丢失了。"},
        {"Record #{} of {} is never processed.", "{1} 的消息 #{0} 不会被处理。"},
        {"Record #{} of {} is in the log twice.", "{1} 的消息 #{0} 在日志里出现了两次。"},
        {"Record #{} of {} was processed twice.", "{1} 的消息 #{0} 被处理了两次。"},
        {"Record #{} of {} is out of order in the log.", "{1} 的消息 #{0} 在日志里乱序了。"},
        {"Record #{} of {} was processed out of order.", "{1} 的消息 #{0} 被乱序处理。"}};
    const Bilingual& sentence = sentences[std::to_underlying(harm.kind)];
    return pad.say(sentence.en, sentence.zh, harm.record.number.value,
                   names.text(harm.record.client));
}

/// Also makes the steppers of `row` faint while they would be refused.
std::vector<Button> row_buttons(Marks& pad, const SettingsRow& row) {
    pad.is_refused = [&row](std::string_view id) {
        return (id == "send" || id.ends_with(":+") || id.ends_with(":-")) &&
               std::ranges::all_of(row.offers(id), &Offer::is_refused);
    };
    std::vector<Button> buttons{
        {"more", pad.say("More settings…", "更多配置…")},
        {.id = "close",
         .text = pad.say("Discard", "放弃"),
         .name = pad.say("Discard this sandbox, and return to your own cluster",
                         "放弃这个沙盒，回到你自己的集群")}};
    if (row.can_send())
        buttons.push_back(
            {"send", pad.say("Send a record", "发送消息"), Icon::none, Button::Look::dark});
    return buttons;
}

}  // namespace

std::optional<RecordId> ContinuedScreen::selected_record() const {
    const ClusterView& view = playhead_->view();
    const trace::NameTable& names = view.names();
    // `mark:record:shop/3@shop` or `record:orders/0@broker-1#2`
    const std::string_view id = selected_;
    const std::string_view thing =
        id.substr(0, id.find('@')).substr(id.substr(0, id.find('@')).rfind(':') + 1);
    if (id.starts_with("mark:record:")) return parse_record(thing, names);
    const auto partition =
        id.starts_with("record:") ? scenario::parse_partition(thing) : std::nullopt;
    const trace::Name* topic = partition ? names.find(partition->topic) : nullptr;
    const trace::Name* node =
        names.find(id.substr(0, id.find('#')).substr(id.substr(0, id.find('#')).find('@') + 1));
    if (!partition || topic == nullptr || node == nullptr) return std::nullopt;
    core::Offset offset{-1};
    std::from_chars(id.data() + (id.find('#') + 1), id.data() + id.size(), offset.value);
    return record_at(view.log_at({*topic, partition->partition}, *node), offset,
                     playhead_->recording().index());
}

/// The latest loss, or else the latest harm. Some is found only by the audit at the end of the
/// recording, and an idle cluster shows that too, so that it does not look healthy.
const Harm* ContinuedScreen::shown_harm() const {
    const auto record = selected_record();
    const bool looks_ahead = is_at_rest();
    const Harm* shown = nullptr;
    for (const Harm& harm : playhead_->recording().harms()) {
        const bool is_known =
            harm.holds_at(playhead_->view().last_event()) || (looks_ahead && harm.lasts());
        if (is_known && harm.is_on_a_card() && record.value_or(harm.record) == harm.record &&
            (shown == nullptr || harm.is_loss() || !shown->is_loss()))
            shown = &harm;
    }
    return shown;
}

std::optional<Focus> ContinuedScreen::focus() const {
    if (walk_) return walk_->focus;
    const trace::NameTable& names = playhead_->recording().names();
    if (const Harm* harm = shown_harm())
        return Focus{to_string(harm->record, names), harm->time, std::string(check_of(harm->kind))};
    return selected_record().transform(
        [&](RecordId record) { return Focus{to_string(record, names), playhead_->time(), {}}; });
}

void ContinuedScreen::show_story(const RecordStory& story, std::string_view language) {
    if (!walk_ || !walk_->pages.empty()) return;
    scene::DrawList unused;
    const Marks pad(unused, scene::light_theme(), language);
    Callout summary{pad.say("Record {}", "消息 {}", walk_->focus.record),
                    pad.say("Next and Back move the stage through the events of this record.",
                            "用“下一步”和“上一步”逐个查看这条消息的事件。")};
    if (const Harm* harm = shown_harm())
        summary.headline = harm_headline(pad, *harm, playhead_->recording().names());
    fill(*walk_, story, summary, pad);
}

std::optional<Callout> ContinuedScreen::outcome(const Marks& pad) const {
    const Recording& recording = playhead_->recording();
    const Harm* harm = shown_harm();
    if (harm == nullptr && !is_at_rest()) return std::nullopt;
    Callout said{pad.say("The cluster is idle. Play lets a minute pass.",
                         "集群已空闲。点击播放可让时间过去一分钟。"),
                 {}};
    if (harm != nullptr)
        said = {harm_headline(pad, *harm, recording.names()),
                pad.say("It happened at {}.", "发生在 {}。", scene::clock_text(harm->time)),
                {{"explain", pad.say("Explain", "解释")}}};
    if (harm != nullptr && harm->time > playhead_->time())
        said.headline = pad.say("In the end: {}", "最终：{}", said.headline);
    if (is_at_rest())
        said.detail = pad.say(
            "Once the run has settled, {}.", "运行收尾之后，{}。",
            fmt::format("{}", fmt::join(account_lines(recording.report().account,
                                                      recording.report().effects, pad.language, 2),
                                        "; ")));
    return said;
}

std::optional<Callout> ContinuedScreen::callout(const Marks& pad) const {
    if (walk_) return page_of(*walk_, pad);
    if (change_ != Change::none)
        return Callout{pad.say("Simulating…", "正在模拟…"),
                       pad.say("Esc cancels.", "按 Esc 取消。")};
    if (note_) return Callout{note_->headline.in(pad.language), note_->detail.in(pad.language)};
    const scene::Entity* selected = pad.list.find(selected_);
    if (selected == nullptr) return outcome(pad);
    Callout said{selected->name, selected->description};
    if (selected_record())
        said.buttons.push_back({"explain", shown_harm() != nullptr ? pad.say("Explain", "解释")
                                                                   : pad.say("Follow", "跟踪")});
    return said;
}

scene::TimelineState ContinuedScreen::timeline() const {
    if (!marks_) marks_.emplace(playhead_->recording(), marks_language_);
    scene::TimelineState state = marks_->timeline(*playhead_, Future::faults);
    state.horizon = std::max({rest_, stop_, playhead_->furthest()});
    return state;
}

stage::Transport ContinuedScreen::transport(const Marks& pad) const {
    if (std::exchange(marks_language_, pad.language) != pad.language) marks_.reset();
    stage::Transport bar = transport_of(*playhead_, timeline());
    bar.has_steps = !walk_;
    bar.can_undo = !undo_.empty();
    bar.more = {{"save", pad.say("Save…", "保存…")}};
    return bar;
}

void ContinuedScreen::draw_stage(Marks& pad, Rect area) const {
    stage::Options options =
        Aim{playhead_->recording(), playhead_->view()}.with_targets(staging_.options());
    if (const Harm* harm = shown_harm())
        options.records = {{std::string(playhead_->recording().names().text(harm->record.client)),
                            harm->record.number.value}};
    const scene::Look look{pad.theme, pad.language, {area.width, area.height}, {selected_}};
    scene::append(pad.list, stage::draw(playhead_->moment(), look, options), {area.x, area.y});
}

scene::DrawList ContinuedScreen::draw(const scene::Theme& theme, std::string_view language,
                                      scene::Size size) const {
    constexpr double buttons = 360;
    const Layout at(size, 1, preferences_.is_presenting);
    scene::DrawList list{.size = at.size, .ground = theme.ground};
    const SettingsRow row(*playhead_, settings_for_);
    Marks pad(list, theme, language);
    draw_stage(pad, {0, 5, at.size.width, at.callout.y - 5});
    const std::optional<Callout> said = callout(pad);
    draw_transport(pad, walk_ ? at.callout : at.transport, transport(pad));
    if (said && walk_) {
        draw_explanation(pad, at.explanation, *said);
    } else {
        if (said) draw_callout(pad, at.callout, *said);
        draw_panel(pad, at.settings);
        const Rect line{margin, at.settings.y + 6, at.callout.width - buttons, settings_row_height};
        const std::vector<Button> main = row_buttons(pad, row);
        draw_settings_row(pad, line, row.settings(pad));
        pad.button_row({line.right(), line.y + 21, buttons, control_height}, main);
    }
    return scene::scaled(std::move(list), at.factor);
}

scene::DrawList ContinuedScreen::draw_upright(const scene::Theme& theme, std::string_view language,
                                              double width) const {
    const double factor = upright_factor(width);
    scene::DrawList list{.size = {std::max(width, 43.0) / factor, 0}, .ground = theme.ground};
    const SettingsRow row(*playhead_, settings_for_);
    Marks pad(list, theme, language);
    draw_stage(pad, {0, 4, list.size.width, upright_stage_height});
    std::optional<Callout> said = callout(pad);
    Rect rest{upright_margin, upright_stage_height + 8, list.size.width - 2 * upright_margin, 40};
    rest.y = draw_transport(pad, rest, transport(pad));
    pad.button_row(rest, row_buttons(pad, row));
    rest.y += 48;
    if (said && walk_) said->buttons.push_back(close_button(pad));
    if (said) rest.y = stack_callout(pad, rest, *said);
    list.size.height = wrap_settings(pad, rest, row.settings(pad));
    return scene::scaled(std::move(list), factor);
}

std::string ContinuedScreen::title(std::string_view language) const {
    const scenario::Scenario& story = playhead_->recording().scenario();
    return story.title.in(language).empty() ? story.id : story.title.in(language);
}

}  // namespace brokerscope::sim::sandbox
