#include "sim/screen/course/help_page.h"

namespace brokerscope::sim::ui {

namespace {

struct SignRow {
    Translatable sign;
    Translatable meaning;
};
constexpr SignRow signs[] = {
    {msg("card on a line"), msg("records in flight")},
    {msg("label on a line"), msg("another request, or a response")},
    {msg("small dot"), msg("routine traffic, such as a heartbeat")},
    {msg("dashed line with a black sign"), msg("a link that is cut or slow")},
    {msg("flag between two records"), msg("the high watermark")},
    {msg("#3 on a record"), msg("the producer's third record; offsets have no #")},
    {msg("dashed record with a cross"), msg("a lost record")},
    {msg("record with an equals sign and an arc"), msg("a duplicate, tied to its original")},
    {msg("record with an arrow"), msg("out of order")},
    {msg("thick bottom border"), msg("synced to disk")},
    {msg("dotted line between records"), msg("records are left out here")},
    {msg("crossed-out circle on a record"),
     msg("a tombstone: a record with a null value that deletes its key")},
    {msg("× in place of a record"), msg("a deleted record")},
    {msg("record with a cracked border"), msg("the record is corrupt on disk")},
    {msg("gray, with a dashed border"), msg("the node is down")},
    {msg("cylinder next to a broker's name"),
     msg("a disk fault: full (filled), stalled (II), failed (×) or slow (zigzag)")},
    {msg("orange hatching in the disk view"),
     msg("only in the page cache: at risk in a power loss")},
    {msg("triangle above the files in the disk view"), msg("where the disk is reading or writing")},
    {msg("II"), msg("the node is paused")},
    {msg("× on a link"), msg("a message was lost here")},
};

}  // namespace

Block help_page(std::vector<KeyGroup> groups, const Speech& say) {
    KeyGroup& legend = groups.emplace_back(say("Symbols"));
    for (const SignRow& row : signs) legend.keys.emplace_back(say(row.sign), say(row.meaning));
    Block page{.label = say("Help")};
    Block& article = page.add(Block::Kind::article, "help");
    article.label = page.label;
    article.add_text(say("Using Brokerscope"), Tone::heading);
    article.add_text(
        say("Click an object to inspect it. To inject a fault, pick one above the stage and click "
            "its target. A right-click lists every action on an object. In a replay, each action "
            "creates a branch, and the original run is kept."));
    for (const KeyGroup& group : groups) {
        article.add_text(group.title, Tone::heading);
        std::vector<Row> rows;
        rows.reserve(group.keys.size());
        for (const auto& [key, meaning] : group.keys)
            rows.push_back({{{.text = key, .tone = Tone::title}, {meaning}}});
        Table& table = article.add(Block::Kind::table).table;
        table.columns.resize(2);
        table.set_rows(std::move(rows));
    }
    return page;
}

}  // namespace brokerscope::sim::ui
