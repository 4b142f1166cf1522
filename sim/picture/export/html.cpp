#include "sim/picture/export/html.h"

#include "core/base/assert.h"
#include "sim/judge/trace/event_text.h"
#include "sim/picture/export/page_files.h"
#include "sim/picture/export/xml_text.h"

#include <fmt/format.h>

#include <utility>

namespace brokerscope::sim {

namespace {

/// The elements' JSON by `one`, as an array.
std::string array_of(const auto& elements, auto&& one) {
    std::string out = "[";
    for (const auto& element : elements) {
        if (out.size() > 1) out += ",";
        out += one(element);
    }
    return out + "]";
}

std::string json_of(const PageText& text) {
    return array_of(text, [](const PageRun& run) {
        return run.tip.empty()
                   ? json_string(run.text)
                   : fmt::format("[{},{}]", json_string(run.text), json_string(run.tip));
    });
}

std::string json_of(const PageChoice& choice) {
    return fmt::format("{{\"text\":{},\"why\":{},\"right\":{}}}", json_of(choice.text),
                       json_of(choice.why), choice.right);
}

std::string json_of(const PageFigure& figure) {
    if (figure.line.empty())
        return fmt::format("[{},{},{}]", json_string(figure.name), json_string(figure.first),
                           json_string(figure.second));
    return fmt::format("[{},{},{},{},{}]", json_string(figure.name), json_string(figure.first),
                       json_string(figure.second), json_string(figure.line),
                       json_string(figure.factor));
}

std::string json_of(const PageBar& bar) {
    return fmt::format("[{},{},{}]", json_string(bar.name), json_string(bar.value), bar.amount);
}

std::string json_of(const PageScene& scene) {
    const auto text = [](const PageText& one) { return json_of(one); };
    std::string out = fmt::format(
        "{{\"text\":{},\"question\":{},\"choices\":{},\"several\":{},\"hints\":{},\"reveal\":{}",
        json_of(scene.text), json_of(scene.question),
        array_of(scene.choices, [](const PageChoice& one) { return json_of(one); }), scene.several,
        array_of(scene.hints, text), json_of(scene.reveal));
    if (scene.number)
        out += fmt::format(",\"number\":{},\"within\":{}", *scene.number, scene.within);
    out += fmt::format(
        ",\"points\":{},\"figures\":{},\"focus\":{},\"challenge\":{},\"film\":{},\"begin\":{},"
        "\"stop\":{}",
        array_of(scene.points, json_string),
        array_of(scene.figures, [](const PageFigure& one) { return json_of(one); }),
        array_of(scene.focus, json_string), scene.challenge, scene.film, scene.begin, scene.stop);
    if (!scene.bars.empty())
        out += fmt::format(",\"chart\":{},\"bars\":{}", json_string(scene.chart_title),
                           array_of(scene.bars, [](const PageBar& one) { return json_of(one); }));
    if (scene.film_beside)
        out +=
            fmt::format(",\"beside\":{},\"stopBeside\":{}", *scene.film_beside, scene.stop_beside);
    return out + fmt::format(",\"name\":{},\"nameBeside\":{},\"speed\":{}}}",
                             json_string(scene.name), json_string(scene.name_beside), scene.speed);
}

/// JSON for a script element. `</script` would end the element, and `<!--<script` would hide its
/// real end tag. In JSON, `<` occurs only inside strings, where an escape means the same.
std::string within_script(std::string_view json) {
    std::string out;
    out.reserve(json.size());
    for (const char c : json) {
        if (c == '<')
            out += "\\u003c";
        else
            out += c;
    }
    return out;
}

/// A whole page: its body and script in the frame that all have, with its data.
std::string framed(std::string_view body, std::string_view script, std::string_view title,
                   std::string_view language, std::string data) {
    const std::string escaped_title = xml_text(title);
    data = within_script(data);
    // In the order of frame.html. Inserted text is never searched, so a title may contain a mark.
    const std::pair<std::string_view, std::string_view> parts[] = {
        {"$LANGUAGE$", language == "zh" ? "zh-CN" : "en"},
        {"$TITLE$", escaped_title},
        {"$STYLE$", page_css},
        {"$BODY$", body},
        {"$DATA$", data},
        {"$SCRIPT$", script}};
    std::string out;
    std::string_view rest = frame_html;
    for (const auto& [mark, text] : parts) {
        const std::size_t at = rest.find(mark);
        ASSERT(at != std::string_view::npos, "frame.html has each mark, in this order");
        out.append(rest.substr(0, at)).append(text);
        rest.remove_prefix(at + mark.size());
    }
    return out.append(rest);
}

}  // namespace

std::string course_to_html(std::string_view title, std::string_view language, std::string data) {
    return framed(course_html, course_js, title, language, std::move(data));
}

std::string to_html(const HtmlPage& page) {
    std::string data = fmt::format("{{\"title\":{},\"language\":{},\"dark\":{},\"command\":{}",
                                   json_string(page.title), json_string(page.language), page.dark,
                                   json_string(page.command));
    if (page.opens_at_stop) data += ",\"opensAtStop\":true";
    if (page.place)
        data += fmt::format(
            ",\"place\":{{\"id\":{},\"home\":{},\"other\":{},\"next\":{},\"nextTitle\":{}}}",
            json_string(page.place->id), json_string(page.place->home),
            json_string(page.place->other_language), json_string(page.place->next),
            json_string(page.place->next_title));
    data += fmt::format(
        ",\"takeaway\":{},\"simplified\":{},\"names\":{},\"scenes\":{},\"films\":{}}}",
        json_of(page.takeaway), json_of(page.simplified), array_of(page.film_names, json_string),
        array_of(page.scenes, [](const PageScene& one) { return json_of(one); }),
        array_of(page.films, [](const Film& one) { return one.json(); }));
    return framed(page_html, page_js, page.title, page.language, std::move(data));
}

}  // namespace brokerscope::sim
