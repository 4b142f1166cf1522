#pragma once
// A page of text and still pictures, in Markdown or HTML. All arguments are plain text: whatever
// users have named cannot become a link, a heading or markup.

#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/drawing/theme.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// Empty paragraphs, lists and tables are left out.
class StillPage {
public:
    /// The first row is the header.
    using Table = std::vector<std::vector<std::string>>;

    virtual ~StillPage() = default;
    virtual void heading(int level, std::string_view text) = 0;
    virtual void paragraph(std::string_view text) = 0;
    virtual void strong(std::string_view text) = 0;
    virtual void list(const std::vector<std::string>& items) = 0;
    virtual void table(const Table& rows) = 0;
    virtual void code(std::string_view syntax, std::string_view text) = 0;
    /// `name` is unique on this page, and can be the name of a file.
    virtual void picture(const std::string& name, std::string_view description,
                         const scene::DrawList& drawing) = 0;
    /// What `write` adds is out of sight until the reader looks for it.
    virtual void answer(std::string_view title, const std::function<void()>& write) = 0;
};

class MarkdownPage final : public StillPage {
public:
    explicit MarkdownPage(std::string_view language) : language_(language) {}

    void heading(int level, std::string_view text) override;
    void paragraph(std::string_view text) override;
    void strong(std::string_view text) override;
    void list(const std::vector<std::string>& items) override;
    void table(const Table& rows) override;
    void code(std::string_view syntax, std::string_view text) override;
    void picture(const std::string& name, std::string_view description,
                 const scene::DrawList& drawing) override;
    void answer(std::string_view title, const std::function<void()>& write) override;

    /// The answers come last, because paper cannot fold them.
    std::string text() const;
    /// The SVG files that belong beside the text, by name.
    const std::map<std::string, std::string>& pictures() const { return pictures_; }

private:
    std::string language_, text_, answers_;
    std::map<std::string, std::string> pictures_;
};

/// One file without a script, which loads nothing.
class HtmlPage final : public StillPage {
public:
    struct Link {
        std::string file, text;
        std::string note = {};
    };

    HtmlPage(std::string_view title, std::string_view language, const scene::Theme& theme)
        : title_(title), language_(language), theme_(theme) {}

    void heading(int level, std::string_view text) override;
    void paragraph(std::string_view text) override;
    void strong(std::string_view text) override;
    void list(const std::vector<std::string>& items) override;
    void table(const Table& rows) override;
    void code(std::string_view syntax, std::string_view text) override;
    void picture(const std::string& name, std::string_view description,
                 const scene::DrawList& drawing) override;
    void answer(std::string_view title, const std::function<void()>& write) override;
    /// To other files in the same folder.
    void links(const std::vector<Link>& links);

    std::string text() const;

private:
    std::string title_, language_, body_;
    const scene::Theme& theme_;
    int pictures_ = 0;
};

}  // namespace brokerscope::sim
