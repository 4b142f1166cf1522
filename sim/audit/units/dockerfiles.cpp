// The variables and the command of an image (the Dockerfile reference).
#include "sim/audit/units/project.h"

#include <re2/re2.h>

namespace brokerscope::sim::config_files {

namespace {

/// The words of a line, without their quotes.
std::vector<std::string> words_of(std::string_view line, char escape) {
    std::vector<std::string> words(1);
    char quote = 0;
    for (std::size_t i = 0; i < line.size(); ++i) {
        const char c = line[i];
        if (c == escape && i + 1 < line.size())
            words.back() += line[++i];
        else if (quote != 0 ? c == quote : c == '"' || c == '\'')
            quote = quote != 0 ? '\0' : c;
        else if (quote == 0 && (c == ' ' || c == '\t'))
            words.emplace_back();
        else
            words.back() += c;
    }
    std::erase(words, "");
    return words;
}

void add_variables(Container& image, const Entry& line, char escape) {
    const std::vector<std::string> words = words_of(line.value, escape);
    for (const std::string& word : words) {
        const std::size_t sign = word.find('=');
        // The older form is `ENV NAME value`, which may have spaces.
        std::string value = sign != std::string::npos ? word.substr(sign + 1) : "";
        for (std::size_t i = 1; sign == std::string::npos && i < words.size(); ++i)
            value += (i > 1 ? " " : "") + words[i];
        if (value.starts_with('$') && is_alphanumeric(value.substr(1), "_"))
            value = "${" + value.substr(1) + "}";
        image.environment.push_back({word.substr(0, sign), value, line.line, line.file});
        if (sign == std::string::npos) return;
    }
}

Container image_of(const Project& project, const Document& file) {
    Container image{.name = project.name_of(file.path, ""), .block = {file.path, 1}};
    std::string home = folder_of(file.path);
    for (const std::string_view end : {"src/main/docker/", "docker/"})
        if (("/" + home).ends_with("/" + std::string(end))) home.resize(home.size() - end.size());
    image.sources.push_back(home.empty() ? "." : home);
    // A parser directive at the top can change the escape character, as is usual on Windows.
    static const RE2 backtick(R"(\A(?:#.*\n)*#\s*(?i:escape)\s*=\s*`)");
    const char escape = RE2::PartialMatch(file.text, backtick) ? '`' : '\\';
    std::string instruction;
    bool is_continued = false;
    std::int32_t number = 0;
    for (std::string_view line : split(file.text, '\n')) {
        ++number;
        line = trim(line);
        if (line.empty() || line.starts_with('#')) continue;
        if (!is_continued) {
            instruction = uppercase(tokens(line).front());
            line.remove_prefix(instruction.size());
        }
        is_continued = line.ends_with(escape);
        const Entry rest{"command",
                         std::string(line.substr(0, line.size() - (is_continued ? 1 : 0))), number,
                         file.path};
        if (instruction == "ENV") add_variables(image, rest, escape);
        if (instruction == "CMD" || instruction == "ENTRYPOINT")
            image.command = {rest.key, image.command.value + " " + rest.value, number, file.path};
    }
    return image;
}

}  // namespace

bool is_dockerfile(std::string_view name) {
    const std::string lower = lowercase(name);
    return !lower.ends_with("ignore") && !is_source_code(lower) &&
           (lower.starts_with("dockerfile") || lower.ends_with(".dockerfile") ||
            lower == "containerfile");
}

void resolve_dockerfiles(Project& project) {
    for (const Document* file : project.pending()) {
        if (!is_dockerfile(file->name)) continue;
        project.claim(*file);
        Container image = image_of(project, *file);
        const auto decisive = std::ranges::find_if(image.environment, [](const Entry& one) {
            return !decisive_setting(one.key + "=" + one.value, true).empty();
        });
        if (!is_broker(image))
            project.containers.push_back(std::move(image));
        else if (decisive != image.environment.end())
            project.reject(*decisive, "image",
                           translations("the settings in a broker's image are not read"));
    }
}

}  // namespace brokerscope::sim::config_files
