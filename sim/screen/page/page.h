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
    // The inspector and the events
    seek,    ///< an event's number
    select,  ///< an entity
    select_back,
    select_forward,
    follow,  ///< a record's name; empty: stop following
    filter_events,
    show_idle,
    // Results
    reveal,
    select_row,    ///< a row's position
    examine_row,   ///< the same
    explain,       ///< a check
    open_problem,  ///< its position; empty: the run's summary
    go_to_step,    ///< an event's number
    apply_fix,
    compare_fix,
    find_fix,
    cancel_diagnosis,
    play_from_start,
    prolong,
    // The search and the audit
    open_search,
    set_guarantee,
    set_faults,
    start_search,
    stop_search,
    minimize,  ///< a seed
    leave_view,
    edit_file,  ///< `target` is its position, as for the next two
    name_file,
    remove_file,
    restore_file,  ///< the one that was removed last
    paste_file,
    choose_files,
    set_client,
    save_report,
    watch,  ///< a failure's position
    // The editor
    find,  ///< on any page with a filter
    set,   ///< `target` is a setting's path, or its position in a challenge
    set_name,
    add_part,       ///< a `NewPart`
    go_to_mistake,  ///< its position
    run_draft,
    discard_draft,
    edit_text,
    use_control,  ///< of the sandbox: `button:` and its ID
    // The course and the library
    open_scenario,  ///< its ID in the library; `target` is a variant
    open_recent,    ///< its position
    choose_concept,
    open_course,
    open_lesson,    ///< its ID
    open_glossary,  ///< a term's ID, or nothing
    choose_track,   ///< its ID; empty: none
    unfold,         ///< a module's ID
    set_student,
    save_answers,
    start_afresh,
    // A lesson
    next,
    back,
    hint,
    answer,  ///< its position
    enter_number,
    count_votes,  ///< `target` is an answer's position
    submit,
    start_over,  ///< not empty: with the settings of the last attempt
    skip,
    claim_impossible,
    stop_claim,
    practice,
    close,  ///< on any page; this one stays the last
};

/// What a control asks for. A field puts its text into `value`, a toggle 0 or 1, and a choice the
/// position of its option.
struct Action {
    Verb verb = Verb::none;
    std::string value = {};
    std::string target = {};  ///< which of several controls it is

    /// `value` as a number; 0 if it is none.
    std::uint64_t number() const;
    /// The same for `target`.
    std::uint64_t place() const;
    friend bool operator==(const Action&, const Action&) = default;
};

/// No action for `no_event`.
Action seek_to(core::trace::EventId event);

enum class Tone : std::uint8_t {
    plain,
    banner,  ///< the title of a whole page
    lead,    ///< the sentence below it
    heading,
    title,
    caption,  ///< to be read from the back of a room
    question,
    quiet,
    good,
    harm,
    mistake,  ///< a wrong answer, which is no harm
    code,
    attention,  ///< a card about the subject of the picture
    primary,
    link,
    flat,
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
        figures,  ///< a few numbers within a text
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
        column,    ///< its parts from top to bottom; a page is one
        row,       ///< its parts from left to right; those that fill it take the space
        list,      ///< a column that takes the height that is left, and scrolls
        grid,      ///< small controls, as many in a line as fit
        group,     ///< buttons that are joined, and at most one text between them
        tiles,     ///< a grid of cards and tiles; `quiet` ones are narrow, `code` ones wide
        card,      ///< a column in a frame
        tile,      ///< a card to click; `is_on`: it stands out; a `flat` one has no frame
        text,      ///< if it has parts, they are its phrases, and those with an action are links
        button,    ///< `is_on`: it is chosen; a `quiet` one only says why it is not available
        fold,      ///< a heading that opens what follows it; `is_on`: it is open
        entry,     ///< a line to click, with `label` in its margin; `is_on`: it is the current one
        answer,    ///< the same with a frame; `is_on`: it is chosen
        choice,    ///< of one of its parts, whose position is `value`
        progress,  ///< `value` is in thousandths; empty: unknown
        field,     ///< acts on Enter; `text` is its placeholder
        setting,   ///< a field that also acts when it is left; its parts are suggestions
        filter,    ///< a field that acts on every change; Enter does the page's own action
        number,    ///< a filter for a whole number
        editor,    ///< a filter with several lines
        toggle,
        picture,  ///< of the library's scenario `value`; a browser has no time to make it
        report,   ///< `text` as a command prints it; a browser shows the HTML in `value` instead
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
    /// selection and the scroll position are reset. For a tile or a button, the address in the web
    /// app of what it opens, if there is one.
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
    /// Appends a choice of `options`, which are strings.
    Block& add_choice(std::string_view name, std::string_view spoken, const Action& asks,
                      const auto& options, std::size_t chosen) {
        Block& choice = add(Kind::choice, name, {}, asks);
        choice.label = spoken;
        choice.value = std::to_string(chosen);
        for (const auto& option : options) choice.add(Kind::text, {}, option);
        return choice;
    }
    /// Appends a field of any kind, whose placeholder also names it for a screen reader.
    Block& add_field(Kind part, std::string_view name, std::string_view placeholder,
                     const Action& asks, std::string_view content);
};

/// Whether `text` has each word of `filter`, whatever the case of their ASCII letters.
bool has_words(std::string_view text, std::string_view filter);

}  // namespace brokerscope::sim::ui
