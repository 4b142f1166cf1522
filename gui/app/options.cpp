#include "gui/app/options.h"

#include "gui/engine/text.h"
#include "sim/session/version.h"

#include <QCommandLineParser>
#include <QFileInfo>

namespace brokerscope::gui {

namespace {

QStringList languageCodes() {
    QStringList codes;
    for (const std::string_view code : sim::languages()) codes += toQt(code);
    return codes;
}

using namespace Qt::StringLiterals;

const char* const about =
    "The GUI of Brokerscope, a Kafka-compatible message queue in a deterministic "
    "simulator.\nWithout SCENARIO or FILE, it opens the sandbox.\n"
    "Example: brokerscope gui dup-lost-response";

void addOptions(QCommandLineParser& parser) {
    parser.setApplicationDescription(QString::fromUtf8(about));
    parser.addPositionalArgument(u"SCENARIO"_s,
                                 u"A scenario ID, a scenario file or a trace file to open."_s,
                                 u"[SCENARIO|FILE]"_s);
    parser.addOptions({
        {u"variant"_s, u"Open this variant of the scenario."_s, u"V"_s},
        {u"lesson"_s, u"Start a lesson, given by its ID or its file."_s, u"ID|FILE"_s},
        {u"course"_s, u"Add custom lessons from a folder, a course file or a lesson file."_s,
         u"PATH"_s},
        {u"at"_s, u"Start at a time (3.2s) or an event (#1234)."_s, u"TIME"_s},
        {u"lang"_s, u"Set the language: %1."_s.arg(languageCodes().join(u" or "_s)), u"LANGUAGE"_s},
        {u"theme"_s, u"Set the theme: light, dark or projector."_s, u"THEME"_s},
        {u"presenter"_s, u"Start in presenter mode."_s},
        {u"size"_s, u"Set the window size, such as 1280x720."_s, u"WxH"_s},
        {u"script"_s, u"Run the GUI script in FILE, then exit."_s, u"FILE"_s},
        {u"ui-dump"_s, u"Write the window's contents to FILE as JSON, then exit."_s, u"FILE"_s},
        {u"shot"_s, u"Save a screenshot to FILE, then exit."_s, u"FILE"_s},
        {u"scale"_s, u"Scale the screenshot (2 for high-DPI screens)."_s, u"FACTOR"_s, u"1"_s},
        {u"bench-frames"_s,
         u"Measure N frames, then seeks and steps; print the timings and exit."_s, u"N"_s},
    });
}

/// Why an option's value cannot be used; empty: it can.
QString fault(const QCommandLineParser& parser) {
    const auto oneOf = [&](const QString& option, const QStringList& allowed) {
        const QString value = parser.value(option);
        return value.isEmpty() || allowed.contains(value)
                   ? QString()
                   : u"--%1 must be one of %2, not %3"_s.arg(option, allowed.join(u", "_s), value);
    };
    if (const QString why = oneOf(u"lang"_s, languageCodes()); !why.isEmpty()) return why;
    if (const QString why = oneOf(u"theme"_s, {u"light"_s, u"dark"_s, u"projector"_s});
        !why.isEmpty())
        return why;
    if (parser.isSet(u"size"_s) && !parseSize(parser.value(u"size"_s)))
        return u"--size must be WIDTHxHEIGHT in pixels, from 320x240 to 8192x8192"_s;
    bool number = true;
    if (parser.isSet(u"bench-frames"_s) && parser.value(u"bench-frames"_s).toInt(&number) < 1)
        return u"--bench-frames must be a whole number, 1 or more"_s;
    if (const double scale = parser.value(u"scale"_s).toDouble(&number);
        !number || scale < 0.5 || scale > 8)
        return u"--scale must be a number from 0.5 to 8"_s;
    const QFileInfo script(parser.value(u"script"_s));
    for (const QString& output : {u"shot"_s, u"ui-dump"_s})
        if (script.isFile() && script == QFileInfo(parser.value(output)))
            return u"--%1 would overwrite the script; choose another file name"_s.arg(output);
    if (parser.positionalArguments().size() > 1) return u"only one scenario can be opened"_s;
    return {};
}

}  // namespace

std::optional<QSize> parseSize(const QString& text) {
    const QStringList parts = text.split(u'x');
    if (parts.size() != 2) return std::nullopt;
    bool wide = false;
    bool high = false;
    const QSize size(parts[0].toInt(&wide), parts[1].toInt(&high));
    if (!wide || !high || size.width() < 320 || size.height() < 240 || size.width() > 8192 ||
        size.height() > 8192)
        return std::nullopt;
    return size;
}

ParsedOptions parseOptions(const QStringList& arguments) {
    QCommandLineParser parser;
    addOptions(parser);
    const QCommandLineOption help = parser.addHelpOption();
    const QCommandLineOption version = parser.addVersionOption();
    ParsedOptions parsed;
    if (!parser.parse(arguments)) {
        parsed.complaint = parser.errorText();
        return parsed;
    }
    if (parser.isSet(help)) {
        // Qt knows the name of the program only once there is an application.
        parsed.answer = parser.helpText().replace(u"<executable_name>"_s, u"brokerscope-gui"_s);
        return parsed;
    }
    if (parser.isSet(version)) {
        parsed.answer = u"brokerscope-gui %1\n"_s.arg(toQt(sim::product_version()));
        return parsed;
    }
    parsed.complaint = fault(parser);
    if (!parsed.complaint.isEmpty()) return parsed;
    parsed.options = {
        .what = parser.positionalArguments().value(0),
        .variant = parser.value(u"variant"_s),
        .lesson = parser.value(u"lesson"_s),
        .course = parser.value(u"course"_s),
        .at = parser.value(u"at"_s),
        .language = parser.value(u"lang"_s),
        .theme = parser.value(u"theme"_s),
        .presenter = parser.isSet(u"presenter"_s),
        .size = parseSize(parser.value(u"size"_s)),
        .script = parser.value(u"script"_s),
        .ui_dump = parser.value(u"ui-dump"_s),
        .shot = parser.value(u"shot"_s),
        .bench = parser.value(u"bench-frames"_s).toInt(),
        .scale = parser.value(u"scale"_s).toDouble(),
    };
    return parsed;
}

}  // namespace brokerscope::gui
