#pragma once
// What a page shows and offers, without a toolkit: a tree of blocks. The GUI lays it out with
// widgets (gui/page), and the web app with elements (gui/web/blocks.ts). Every text is plain text.
//
// A page is described again after each change. A block keeps its widget, and with it the focus and
// the scroll position, as long as its kind, its ID and its tone stay the same.

#include "core/trace/events.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::ui {

/// The comments say what `Action::value` holds.
enum class Verb : std::uint8_t {
    none,
    seek,    ///< an event's number
    select,  ///< an entity
    select_back,
    select_forward,
    follow,  ///< a record's name; empty: stop following
    filter_events,
    show_idle,
    reveal,
    select_row,        ///< a row's position
    examine_row,       ///< the same
    open_scenario,     ///< its ID in the library
    explain,           ///< a check
    open_problem,      ///< its position; empty: the run's summary
    ask_about_record,  ///< its name
    go_to_step,        ///< an event's number
    apply_fix,
    compare_fix,
    find_fix,
    cancel_diagnosis,
    play_from_start,
    prolong,
    open_search,
    set_guarantee,
    set_faults,
    start_search,
    stop_search,
    minimize,  ///< a seed
    leave_view,
};

/// What a control asks for. A field puts its text into `value`, a toggle 0 or 1, and a choice the
/// position of its option.
struct Action {
    Verb verb = Verb::none;
    std::string value = {};

    /// `value` as a number; 0 if it is none.
    std::uint64_t number() const;
    friend bool operator==(const Action&, const Action&) = default;
};

/// No action for `no_event`.
Action seek_to(core::trace::EventId event);

enum class Tone : std::uint8_t {
    plain,
    heading,
    title,
    quiet,
    good,
    harm,
    code,
    primary,
    link,
    flat
};
/// For style sheets; empty for `plain`.
std::string_view name_of(Tone tone);

struct Cell {
    std::string text;
    Action action = {};  ///< makes it a link
    Tone tone = Tone::plain;
    std::string id = {};  ///< of its link, for scripts
};

struct Row {
    std::vector<Cell> cells;
    Action action = {};
    std::string tip = {};
    std::vector<Row> parts = {};  ///< in a tree
};

struct Table {
    enum class Style : std::uint8_t {
        plain,    ///< its block's action gets the position of the selected row
        tree,     ///< names and values, without a header
        matrix,   ///< the first cell of a row is its title, and a link is a button
        log,      ///< one line for each row, and its end stays in view
        history,  ///< the same with few rows, whose text wraps
    };
    struct Column {
        std::string title;
        std::string_view widest = {};  ///< a literal that is as wide as its cells
    };

    Style style = Style::plain;
    std::vector<Column> columns = {};
    std::size_t size = 0;
    /// Makes a row when it is looked at, because a log can have millions. It owns what it reads.
    std::function<Row(std::size_t)> row = {};

    void set_rows(std::vector<Row> rows);
};

struct Block {
    enum class Kind : std::uint8_t {
        column,  ///< its parts from top to bottom; a page is one
        row,     ///< its parts from left to right; a text or a field at its start takes the space
        grid,    ///< small buttons
        card,    ///< a column in a frame, which stays in view if there is space
        text,
        button,
        fold,      ///< a heading that opens what follows it; `is_on`: it is open
        entry,     ///< a line to click, with `label` in its margin; `is_on`: it is the current one
        choice,    ///< of one of its parts, whose position is `value`
        progress,  ///< `value` is in thousandths; empty: unknown
        field,     ///< acts on Enter; `text` is its placeholder
        filter,    ///< a field that acts on every change
        toggle,
        table,
        article,  ///< texts and tables to read; a text's `label` comes before it in bold
    };

    Kind kind = Kind::column;
    std::string id = {};  ///< for scripts and tests
    std::string text = {};
    Action action = {};
    Tone tone = Tone::plain;
    std::string label = {};  ///< for a screen reader, where `text` does not say what it is
    /// A field's content. For a table or a page, what it is about: when that changes, the
    /// selection and the scroll position are reset.
    std::string value = {};
    bool is_on = false;
    bool is_enabled = true;
    Table table = {};
    std::vector<Block> parts = {};

    /// Appends a part. The result is valid until the next one is appended.
    Block& add(Kind part, std::string_view name = {}, std::string_view words = {},
               const Action& asks = {});
    /// Appends nothing if `words` is empty.
    void add_text(std::string_view words, Tone look = Tone::plain, std::string_view name = {});
};

}  // namespace brokerscope::sim::ui
