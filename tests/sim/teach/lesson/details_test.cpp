// The picture of a custom lesson shows what its text speaks of.

#include "sim/teach/lesson/play/details.h"
#include "sim/tell/scene/recap.h"
#include "sim/tell/scene/stage.h"
#include "tests/sim/tell/scene/film.h"
#include "tests/sim/tell/scene/strict_eye.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::lesson {

namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::Not;

scene::Film film_of(const std::string& file, const std::string& variant = {}) {
    return scene::Film(source_path("scenarios/") + file + ".yaml", variant);
}

/// The texts of the stage and the strip at a stop whose text is `words`. What a node's card says is
/// also listed as `node:NAME|TEXT`.
std::vector<std::string> texts_at(const scene::Film& film, const scene::Moment& moment,
                                  std::string_view words = "") {
    const Recording& run = film.recording();
    const scene::RecordKeys keys{.details = details_for(run, words)};
    const auto draw = [&](std::string_view language, double width) {
        return scene::stage(moment, {.theme = scene::light_theme(),
                                     .language = language,
                                     .size = {width, 356},
                                     .keys = &keys});
    };
    for (const char* language : {"en", "zh"})
        for (const double width : {682, 1366})
            EXPECT_THAT(scene::faults_of(draw(language, width)), testing::IsEmpty());
    std::vector<std::string> texts;
    const scene::DrawList list = draw("en", 1366);
    for (const scene::Item& item : list.items) {
        if (item.text.empty()) continue;
        texts.push_back(item.text);
        for (const scene::Entity& node : list.entities)
            if (node.kind == scene::EntityKind::node && node.bounds.contains(item.rect.centre()))
                texts.push_back(node.id + "|" + item.text);
    }
    auto lines =
        scene::recap({run.scenario(), run.store(), run.index(), run.flights(), run.harms()},
                     {.until = moment.view.last_event(), .is_event = true}, "en");
    add_inconsistencies(lines, {run, moment.view}, keys.details, "en");
    for (const scene::Happening& line : lines) texts.push_back(line.text);
    Tags tags;
    add_producer_state(tags, {run, moment.view}, words, "en");
    add_background(tags, {}, run.scenario(), words, "en");
    add_value(tags, parse_value("offset(shop/2)").value(), {run, moment.view}, "en");
    for (const scene::NoteTag& tag : tags) texts.push_back(tag.name + "|" + tag.value);
    return texts;
}

TEST(Details, sequence_numbers_explain_a_duplicate_only_if_the_text_names_them) {
    scene::Film film = film_of("idempotence/idem-sequence-reset");
    const scene::Moment moment = film.behind("batch.deduplicated");
    EXPECT_THAT(
        texts_at(film, moment, "its sequence number"),
        IsSupersetOf({"node:broker-1|seq 2", "node:shop|producer ID 0, epoch 0",
                      "shop sent|#1–3 as seq 0–2, #4 as seq 0",
                      "broker-1 discards #4 as a duplicate: sequence 0 is already at offset 0"}));
    EXPECT_THAT(texts_at(film, moment, "orders stay in sequence"), Not(Contains("seq 2")));
    EXPECT_THAT(texts_at(film, film.behind("fault.ended")),
                Contains("requests get normal responses again"));
}

TEST(Details, a_rejection_names_both_sequence_numbers) {
    scene::Film film = film_of("idempotence/idem-first-batch-hole");
    EXPECT_THAT(
        texts_at(film, film.behind("batch.rejected")),
        IsSupersetOf({"broker-1 rejects #1 (sequence 0 after 4): OUT_OF_ORDER_SEQUENCE_NUMBER",
                      "offset of #2:|0"}));
    EXPECT_THAT(texts_at(film, film.at(film.end())), Not(Contains(HasSubstr("#1 … #1"))));
}

TEST(Details, the_buffer_is_full_when_send_fails_for_lack_of_space) {
    scene::Film film = film_of("patterns/flow-buffer-full");
    EXPECT_THAT(texts_at(film, film.behind("record.sent")), Contains("buffer 10%"));
    EXPECT_THAT(texts_at(film, film.behind("record.refused", 3)), Contains("buffer full"));
}

TEST(Details, a_setting_is_named_only_by_a_whole_word) {
    scene::Film film = film_of("patterns/flow-buffer-full");
    EXPECT_THAT(texts_at(film, film.at({}), "With acks=all"), Contains("acks=|all"));
    EXPECT_THAT(texts_at(film, film.at({}), "two racks"), Not(Contains("acks=|all")));
}

TEST(Details, divergent_replicas_are_marked) {
    scene::Film film = film_of("durability/repl-kip101-divergence");
    EXPECT_THAT(texts_at(film, film.at(film.end())),
                IsSupersetOf({"differs from the leader",
                              "replicas differ at offset 1: broker-1 has s2, broker-2 has k1"}));
    EXPECT_THAT(texts_at(film, film.behind("node.crashed")), Not(Contains(HasSubstr("differ"))));
}

TEST(Details, a_record_in_the_wrong_partition_is_marked_once_it_is_there) {
    scene::Film film = film_of("clients/client-wrong-topic");
    EXPECT_THAT(texts_at(film, film.at(film.end())),
                IsSupersetOf({"sent to another partition",
                              "#6 was sent to refunds/0, but is in orders/0 at offset 2"}));
    EXPECT_THAT(texts_at(film, film.behind("batch.failed")), Not(Contains(HasSubstr("sent to"))));
}

TEST(Details, the_coordinator_label_follows_a_failover) {
    scene::Film film = film_of("transactions/txn-coordinator-failover");
    EXPECT_THAT(texts_at(film, film.behind("node.crashed"), "the coordinator"),
                IsSupersetOf({"node:broker-3|transaction coordinator (bank-tx)",
                              "bank-tx at its coordinator:|PrepareCommit"}));
    const auto later = texts_at(film, film.at(core::Instant{} + core::seconds(15)), "coordinator");
    EXPECT_THAT(later, Contains("node:broker-1|transaction coordinator (bank-tx)"));
    EXPECT_THAT(later, Not(Contains(HasSubstr("broker-3|transaction coordinator"))));
    EXPECT_THAT(later, Contains("bank learns that transaction 3 is committed"));
}

TEST(Details, a_read_uncommitted_consumer_skips_only_markers) {
    scene::Film film = film_of("transactions/txn-read-uncommitted");
    EXPECT_THAT(texts_at(film, film.at(film.end())),
                Contains(HasSubstr("skips the transaction marker")));
}

TEST(Details, a_lookup_by_offset_has_no_line_of_harm) {
    scene::Film film = film_of("disk/log-find-offset");
    EXPECT_THAT(texts_at(film, film.at(film.end())), Not(Contains(HasSubstr("never processed"))));
}

TEST(Details, only_the_member_that_repeats_a_charge_counts_it_twice) {
    scene::Film film = film_of("groups/group-zombie-gc");
    const auto texts = texts_at(film, film.behind("node.resumed"));
    EXPECT_THAT(texts, Contains(testing::ContainsRegex("^node:billing-2.*×2")));
    EXPECT_THAT(texts, Not(Contains(testing::ContainsRegex("^node:billing-1.*×2"))));
}

}  // namespace

}  // namespace brokerscope::sim::lesson
