#include "sim/picture/scene/sentences/event_sentence.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/support/paths.h"

#include <utility>
#include <variant>

namespace brokerscope::sim::scene {
namespace {

const std::string lost_response = source_path("scenarios/duplicates/dup-lost-response.yaml");

TEST(EventSentence, each_event_has_one_in_both_languages) {
    const Film film(lost_response);
    TraceReader reader(film.recording().store());
    for (const std::string_view language : {"en", "zh"}) {
        const Teller teller{reader.names(), film.recording().index(), language};
        for (std::size_t place = 0; place < reader.size(); ++place) {
            const std::string sentence = sentence_of(reader.at(place), teller);
            EXPECT_FALSE(sentence.empty()) << place;
            EXPECT_EQ(sentence.find('{'), std::string::npos) << sentence;
        }
    }
}

/// Patterns are parsed at run time, and one scenario has only some kinds of event.
TEST(EventSentence, every_kind_has_patterns_that_fit_its_values) {
    const Film film(lost_response);
    TraceReader reader(film.recording().store());
    const auto expect_sentence = [&](const trace::Payload& payload) {
        trace::Event event;
        event.payload = payload;
        for (const std::string_view language : {"en", "zh"})
            EXPECT_NE(sentence_of(event, {reader.names(), film.recording().index(), language}), "");
    };
    [&]<std::size_t... Kind>(std::index_sequence<Kind...>) {
        (expect_sentence(trace::Payload(std::in_place_index<Kind>)), ...);
    }(std::make_index_sequence<std::variant_size_v<trace::Payload>>());
}

TEST(EventSentence, a_truncation_says_whether_it_removes_records_or_restarts_the_log) {
    const Film film(lost_response);
    TraceReader reader(film.recording().store());
    const auto sentence = [&](std::int64_t from, std::int64_t to) {
        trace::Event event;
        event.node = *reader.names().find("broker-2");
        event.payload = trace::LogTruncated{
            {*reader.names().find("orders"), 0}, core::Offset{to}, core::Offset{from}, {}};
        return sentence_of(event, {reader.names(), film.recording().index()});
    };
    EXPECT_EQ(sentence(5, 3), "broker-2 truncates its log of orders/0, removing offsets 3–4");
    EXPECT_EQ(sentence(5, 9), "broker-2 discards its log of orders/0 and restarts it at offset 9");
}

TEST(EventSentence, an_append_names_its_records) {
    const Film film(lost_response);
    TraceReader reader(film.recording().store());
    const Teller teller{reader.names(), film.recording().index()};
    int written = 0;
    for (std::size_t place = 0; place < reader.size(); ++place)
        written += sentence_of(reader.at(place), teller) ==
                   "broker-1 writes shop/3 to orders/0 at offset 3";
    EXPECT_EQ(written, 1);
}

}  // namespace
}  // namespace brokerscope::sim::scene
