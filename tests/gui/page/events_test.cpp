#include "core/base/random.h"
#include "gui/page/table_view.h"
#include "gui/panels/inspection_panel.h"
#include "tests/gui/page/open_workspace.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QLineEdit>

namespace brokerscope::gui {
namespace {

class Events : public tests::OpenWorkspace {
protected:
    static constexpr int type_column = 2;
    static constexpr int description_column = 3;

    Events() {
        panel_.show();
        table_ = panel_.findChild<TableView*>();
        tester_.emplace(table_->model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    }
    int rows() const { return table_->model()->rowCount(); }
    QString text(int row, int column = description_column) {
        return table_->model()->index(row, column).data().toString();
    }
    trace::EventId eventAt(int row) const {
        return trace::EventId{table_->table().row(static_cast<std::size_t>(row)).action.number()};
    }
    int rowsWith(const char* filter) {
        panel_.findChild<QLineEdit*>()->setText(QString::fromUtf8(filter));
        return rows();
    }
    void showIdle(bool shows) { panel_.findChild<QCheckBox*>()->setChecked(shows); }

    EventsPanel panel_{workspace_, nullptr};
    TableView* table_ = nullptr;
    std::optional<QAbstractItemModelTester> tester_;
};

TEST_F(Events, rows_are_what_was_visible_up_to_the_cursor) {
    EXPECT_EQ(rows(), 0);
    for (int i = 1; i <= 20; ++i) {
        playback().step_forward();
        EXPECT_EQ(rows(), i);
        EXPECT_EQ(eventAt(i - 1), playback().position().event);
    }
    playback().step_back();
    EXPECT_EQ(rows(), 19);
}

TEST_F(Events, wherever_the_cursor_goes_nothing_later_is_there) {
    core::RandomStream random(3);
    for (int i = 0; i < 100; ++i) {
        const auto end = static_cast<std::uint64_t>(playback().recording().end().ns);
        playback().seek(core::Instant{static_cast<std::int64_t>(random.next() % end)});
        if (i % 10 == 0) showIdle(i % 20 == 0);
        if (rows() == 0) continue;
        EXPECT_LE(eventAt(rows() - 1).value, playback().position().event.value);
    }
}

TEST_F(Events, filters_take_what_they_name) {
    playback().to_end();
    const int all = rows();
    const int of_record = rowsWith("shop/1");
    EXPECT_GT(of_record, 3);
    EXPECT_LT(of_record, all);
    EXPECT_EQ(rowsWith("m1"), of_record);
    const int of_broker = rowsWith("broker-1");
    EXPECT_GT(of_broker, 0);
    EXPECT_LT(of_broker, all);
    EXPECT_LT(rowsWith("broker-1 shop/1"), of_broker);
    EXPECT_EQ(rowsWith(" shop/1，broker-1, "), rowsWith("broker-1 shop/1"));
    EXPECT_EQ(rowsWith("kind:PRODUCE"), rowsWith("kind:produce"));
    EXPECT_GT(rowsWith("kind:produce"), 0);
    for (int row = 0; row < rows(); ++row)
        EXPECT_TRUE(text(row, type_column).contains(QStringLiteral("produce")) ||
                    text(row).contains(QStringLiteral("Produce")));
    EXPECT_EQ(rowsWith("kind:no-such-kind"), 0);
    EXPECT_GT(rowsWith("orders/0"), 0);
    EXPECT_GT(rowsWith("fault"), 0);
    EXPECT_EQ(rowsWith(""), all);
}

TEST_F(Events, every_row_has_a_sentence_in_both_languages) {
    for (const char* id : {"dup-lost-response", "loss-acks-1"}) {
        if (!sim::find_scenario(id)) continue;
        open(id);
        playback().to_end();
        for (const char* language : {"en", "zh"}) {
            workspace_.setLanguage(language);
            ASSERT_GT(rows(), 10);
            for (int row = 0; row < rows(); ++row) {
                EXPECT_FALSE(text(row).isEmpty());
                EXPECT_FALSE(text(row).contains(u'{')) << fromQt(text(row));
            }
        }
    }
}

TEST_F(Events, idle_traffic_is_there_when_asked_for) {
    playback().to_end();
    const int visible = rows();
    showIdle(true);
    EXPECT_EQ(rows(), static_cast<int>(playback().reader().size()));
    EXPECT_GT(rows(), visible);
}

}  // namespace
}  // namespace brokerscope::gui
