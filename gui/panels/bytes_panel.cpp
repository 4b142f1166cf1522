#include "gui/panels/bytes_panel.h"

#include "gui/engine/entity_ref.h"
#include "gui/widgets/style.h"

#include <QTextBrowser>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <cctype>

namespace brokerscope::gui {

using sim::BatchCopy;
using sim::BatchField;
using sim::scene::Bilingual;
using namespace Qt::StringLiterals;

namespace {

struct Meaning {
    std::string_view field;
    Bilingual words;
};
constexpr std::array<Meaning, 14> meanings{{
    {"baseOffset", {"offset of the first record", "第一条消息的偏移量"}},
    {"batchLength", {"number of bytes after this field", "此字段之后的字节数"}},
    {"partitionLeaderEpoch",
     {"leader epoch when the batch was appended", "写入时 Leader 的 epoch"}},
    {"magic", {"record format version", "格式版本"}},
    {"crc", {"checksum of the rest of the batch", "其后全部字节的校验和"}},
    {"attributes", {"compression codec and flags", "压缩方式与标志"}},
    {"lastOffsetDelta", {"last offset minus baseOffset", "最后一条的偏移量差"}},
    {"baseTimestamp", {"timestamp of the first record", "第一条消息的时间"}},
    {"maxTimestamp", {"largest timestamp in the batch", "其中最晚的时间"}},
    {"producerId", {"producer ID; -1 without idempotence", "发送者编号，-1 表示不编号"}},
    {"producerEpoch", {"epoch of the producer ID", "该生产者的第几代"}},
    {"baseSequence",
     {"first sequence number, used to detect duplicates", "批次序号，用来识别重复"}},
    {"recordsCount", {"number of records", "消息条数"}},
    {"records", {"keys, values, headers", "键、值和消息头"}},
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

Bilingual titleOf(BatchCopy::Where where) {
    switch (where) {
        case BatchCopy::Where::request: return {"sent by %1", "%1 发出时"};
        case BatchCopy::Where::segment: return {"stored on %1", "%1 的段文件中"};
        case BatchCopy::Where::response: return {"received by %1", "%1 收到时"};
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
    const auto ref = parseEntity(workspace_.selected(), names);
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
    page_->setAccessibleName(workspace_.say({"Bytes", "字节"}));
    if (!copies_.empty()) return page_->setHtml(table());
    page_->setHtml(u"<p style='color:%1'>%2</p>"_s.arg(
        colourOf(workspace_.theme().quiet).name(),
        workspace_.say(asked_ && job_ != 0 ? Bilingual{"Reading the batch…", "正在读取字节……"}
                       : asked_
                           ? Bilingual{"Trace files do not store batch bytes, and rerunning the "
                                       "scenario did not produce this batch.",
                                       "轨迹文件不含字节，而重新运行后没有这个批次。"}
                           : Bilingual{"Click a record in a log to see the bytes of its batch.",
                                       "点击日志中的一条消息，它所在批次的字节会显示在这里。"})));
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
                ? Bilingual{"The topic's compression.type differs from the producer's, so the "
                            "leader recompressed the records. The <b>highlighted</b> fields "
                            "changed.",
                            "Topic 要求的压缩方式（compression.type）与生产者所用的不同：leader "
                            "重新压缩了消息。<b>标出</b>的字段有变化。"}
                : Bilingual{
                      "The batch keeps one format from producer to consumer. The leader sets only "
                      "the <b>highlighted</b> fields, which the checksum does not cover.",
                      "从生产者到消费者，始终是同一种格式。Leader 只填写<b>标出</b>的字段，"
                      "校验和不包含它们。"}));
    for (const BatchCopy& copy : copies_)
        text += u"<th align='left'>%1&nbsp;&nbsp;</th>"_s.arg(
            workspace_.say(titleOf(copy.where)).arg(toQt(copy.node).toHtmlEscaped()));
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
    const auto add_records = [&](Bilingual heading, core::BytesView records) {
        text += u"<p>%1</p><pre>%2</pre>"_s.arg(workspace_.say(heading).arg(records.size()),
                                                dump(records));
    };
    if (anew == copies_.end()) {
        add_records({"records: %1 bytes, identical everywhere", "records：%1 字节，处处相同"},
                    sent);
    } else {
        add_records({"records: %1 bytes as sent", "records：发送时 %1 字节"}, sent);
        add_records({"records: %1 bytes in the log", "records：日志中 %1 字节"}, records_of(*anew));
    }
    return text;
}

}  // namespace brokerscope::gui
