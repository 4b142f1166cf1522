#include "gui/panels/bytes_panel.h"

#include "gui/widgets/style.h"
#include "sim/screen/inspector/entity_ref.h"

#include <QTextBrowser>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <cctype>

namespace brokerscope::gui {

using sim::BatchCopy;
using sim::BatchField;
using namespace Qt::StringLiterals;

namespace {

struct Meaning {
    std::string_view field;
    Translatable words;
};
constexpr std::array<Meaning, 14> meanings{{
    {"baseOffset", msg("offset of the first record")},
    {"batchLength", msg("number of bytes after this field")},
    {"partitionLeaderEpoch", msg("leader epoch when the batch was appended")},
    {"magic", msg("record format version")},
    {"crc", msg("checksum of the rest of the batch")},
    {"attributes", msg("compression codec and flags")},
    {"lastOffsetDelta", msg("last offset minus baseOffset")},
    {"baseTimestamp", msg("timestamp of the first record")},
    {"maxTimestamp", msg("largest timestamp in the batch")},
    {"producerId", msg("producer ID; -1 without idempotence")},
    {"producerEpoch", msg("epoch of the producer ID")},
    {"baseSequence", msg("first sequence number, used to detect duplicates")},
    {"recordsCount", msg("number of records")},
    {"records", msg("keys, values, headers")},
}};

constexpr std::size_t records_shown_max = 512;
constexpr std::size_t line_bytes = 16;

QString hex(core::BytesView bytes) {
    QString text;
    for (const std::byte byte : bytes) {
        if (!text.isEmpty()) text += u' ';
        text += u"%1"_s.arg(std::to_integer<uint>(byte), 2, 16, QLatin1Char('0'));
    }
    return text;
}

/// Lines of sixteen, with what can be read beside them.
QString dump(core::BytesView bytes) {
    QString text;
    const core::BytesView shown = bytes.first(std::min(bytes.size(), records_shown_max));
    for (std::size_t at = 0; at < shown.size(); at += line_bytes) {
        const core::BytesView line = shown.subspan(at, std::min(line_bytes, shown.size() - at));
        QString letters;
        for (const std::byte byte : line) {
            const int letter = std::to_integer<int>(byte);
            letters += letter >= 32 && letter < 127 ? QLatin1Char(static_cast<char>(letter))
                                                    : QLatin1Char('.');
        }
        text += hex(line).leftJustified(3 * line_bytes + 1) + letters + u'\n';
    }
    if (shown.size() < bytes.size()) text += u"… +%1"_s.arg(bytes.size() - shown.size());
    return text.toHtmlEscaped();
}

Translatable titleOf(BatchCopy::Where where) {
    switch (where) {
        case BatchCopy::Where::request: return msg("sent by {}");
        case BatchCopy::Where::segment: return msg("stored on {}");
        case BatchCopy::Where::response: return msg("received by {}");
    }
    return {};
}

}  // namespace

BytesPanel::BytesPanel(Workspace& workspace, QWidget* parent)
    : QWidget(parent), workspace_(workspace), page_(new QTextBrowser(this)) {
    page_->setObjectName(u"bytes"_s);
    page_->setOpenLinks(false);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->addWidget(page_);
    for (const auto signal :
         {&Workspace::opened, &Workspace::closed, &Workspace::moved, &Workspace::selectionChanged})
        connect(&workspace_, signal, this, &BytesPanel::refresh);
    connect(&workspace_, &Workspace::branchChanged, this, &BytesPanel::refresh);
    connect(&workspace_, &Workspace::playingChanged, this, &BytesPanel::refresh);
    connect(&workspace_, &Workspace::languageChanged, this, &BytesPanel::tell);
    connect(&workspace_, &Workspace::themeChanged, this, &BytesPanel::tell);
    tell();
}

void BytesPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

std::optional<BytesPanel::Asked> BytesPanel::wanted() const {
    if (!workspace_.isOpen()) return std::nullopt;
    const trace::NameTable& names = workspace_.recording().names();
    const auto ref = ui::parseEntity(workspace_.selected(), names);
    if (!ref || ref->kind != sim::scene::EntityKind::record) return std::nullopt;
    const sim::ReplicaView* replica =
        workspace_.playback()->view().log_at(ref->partition, ref->node);
    if (replica == nullptr) return std::nullopt;
    const std::size_t at = replica->log.lower_bound(ref->offset);
    if (at >= replica->log.size() || replica->log[at].base > ref->offset) return std::nullopt;
    const sim::LogBatch& batch = replica->log[at];
    return Asked{
        workspace_.sharedRecording(),
        {.node = std::string(names.text(replica->node)),
         .partition = {std::string(names.text(ref->partition.topic)), ref->partition.index},
         .base = batch.base,
         .content = batch.content},
        workspace_.playback()->position().event};
}

void BytesPanel::refresh() {
    if (!isVisible()) return;
    const std::optional<Asked> now = wanted();
    if (now == asked_ || (now && workspace_.playback()->playing())) return;
    if (job_ != 0) workspace_.engine().cancel(job_);
    job_ = 0;
    const bool same_batch = now && asked_ && now->batch == asked_->batch &&
                            now->recording == asked_->recording &&
                            now->until.value >= asked_->until.value;
    asked_ = now;
    // What was there a moment ago stays on the page until more is known.
    if (!same_batch) copies_.clear();
    if (!now) return tell();
    job_ = workspace_.engine().post(
        [asked = *now](const JobControl& control) {
            return sim::copies_of(*asked.recording, asked.batch, asked.until, control.asker());
        },
        [this](std::vector<BatchCopy> copies) {
            job_ = 0;
            copies_ = std::move(copies);
            tell();
        });
    tell();
}

void BytesPanel::tell() {
    page_->setAccessibleName(workspace_.say("Bytes"));
    if (!copies_.empty()) return page_->setHtml(table());
    page_->setHtml(u"<p style='color:%1'>%2</p>"_s.arg(
        colourOf(workspace_.theme().quiet).name(),
        workspace_.say(asked_ && job_ != 0 ? msg("Reading the batch…")
                       : asked_ ? msg("Trace files do not store batch bytes, and rerunning the "
                                      "scenario did not produce this batch.")
                                : msg("Click a record in a log to see the bytes of its batch."))));
}

QString BytesPanel::table() const {
    const QString mark =
        mixed(colourOf(workspace_.theme().out_of_sync), colourOf(workspace_.theme().panel), 0.35)
            .name();
    const auto part = [](const BatchCopy& copy, const BatchField& field) {
        return core::BytesView(copy.bytes).subspan(field.at, field.size);
    };
    const auto records_of = [&](const BatchCopy& copy) {
        return part(copy, sim::fields_of(copy.bytes).back());
    };
    const core::BytesView sent = records_of(copies_.front());
    const auto anew = std::ranges::find_if(copies_, [&](const BatchCopy& copy) {
        return !std::ranges::equal(records_of(copy), sent);
    });
    QString text =
        u"<p>%1</p><table cellspacing='0' cellpadding='3'><tr><td></td>"_s.arg(workspace_.say(
            anew != copies_.end()
                ? msg("The topic's compression.type differs from the producer's, so the "
                      "leader recompressed the records. The <b>highlighted</b> fields "
                      "changed.")
                : msg("The batch keeps one format from producer to consumer. The leader sets only "
                      "the <b>highlighted</b> fields, which the checksum does not cover.")));
    for (const BatchCopy& copy : copies_)
        text += u"<th align='left'>%1&nbsp;&nbsp;</th>"_s.arg(
            workspace_.say(titleOf(copy.where), toQt(copy.node).toHtmlEscaped()));
    text += u"<td></td></tr>"_s;
    const std::vector<BatchField> fields = sim::fields_of(copies_.front().bytes);
    for (std::size_t i = 0; i + 1 < fields.size(); ++i) {
        const BatchField& field = fields[i];
        text += u"<tr><td>%1&nbsp;&nbsp;</td>"_s.arg(toQt(field.name));
        for (const BatchCopy& copy : copies_) {
            const bool other = !std::ranges::equal(part(copy, field), part(copies_.front(), field));
            const QString value = toQt(sim::fields_of(copy.bytes)[i].value);
            text += u"<td%1><code>%2</code>&nbsp; <b>%3</b>&nbsp;&nbsp;</td>"_s.arg(
                other ? u" bgcolor='%1'"_s.arg(mark) : QString(), hex(part(copy, field)),
                other ? value + u" ◀"_s : value);
        }
        text += u"<td style='color:%1'>%2</td></tr>"_s.arg(
            colourOf(workspace_.theme().quiet).name(), workspace_.say(meanings[i].words));
    }
    text += u"</table>"_s;
    const auto add_records = [&](Translatable heading, core::BytesView records) {
        text +=
            u"<p>%1</p><pre>%2</pre>"_s.arg(workspace_.say(heading, records.size()), dump(records));
    };
    if (anew == copies_.end()) {
        add_records(msg("records: {} bytes, identical everywhere"), sent);
    } else {
        add_records(msg("records: {} bytes as sent"), sent);
        add_records(msg("records: {} bytes in the log"), records_of(*anew));
    }
    return text;
}

}  // namespace brokerscope::gui
